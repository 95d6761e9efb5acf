import { digestText } from '../../core/lib/digest'
import { isTooLong } from '../../runtime/scenario/language/words'
import { storageKeys } from '../../runtime/storage/keys'
import { openStored, prefixOf, type Stored } from '../../runtime/storage/stored'
import { saveWork, watchForClearing, withdrawWork } from '../../runtime/storage/work-writer'
import { blank, draftsNow, scenarioStore, type Draft, type ScenarioText } from './scenario-store'

/** The most characters that a cluster's earlier drafts take in the storage, so that other work has room. */
const maxCharacters = 1_000_000
const tooManyDrafts = 'Only a million characters of earlier drafts are stored.'

type StoredScenarios = Stored<Parameters<typeof storageKeys.scenarioDrafts.merge>[0]>

/**
 * Restores what was typed on an earlier visit, and stores everything typed from now on. If there is a new text already,
 * it stays, and the earlier one becomes a draft. Each cluster has its own key, so tabs never overwrite each other.
 */
export function keepScenario(site: string, cluster: string): void {
  const stored = openStored(storageKeys.scenarioDrafts, site)

  function loadOtherDrafts(): void {
    const otherDrafts = stored
      .names()
      .flatMap((name) => (name === cluster ? [] : (load(stored, name) ?? [])))
      .toSorted((a, b) => b.savedAt - a.savedAt)
      .flatMap(({ scenario }) => typedIn(scenario))
    scenarioStore.setState({ otherDrafts })
  }

  const earlier = load(stored, cluster)
  const now = scenarioStore.getState()
  const isChanged = now !== scenarioStore.getInitialState()
  if (earlier !== null) scenarioStore.setState(earlier.scenario)
  const save = openSaver(stored, site, cluster)
  if (isChanged) {
    const drafts = earlier === null ? now.drafts : [...now.drafts, ...draftsNow()]
    scenarioStore.setState({ ...now, drafts })
    save()
  }
  scenarioStore.subscribe(({ otherDrafts }, before) => {
    if (otherDrafts === before.otherDrafts) save()
  })
  watchForClearing(() => {
    const hasWork = typedIn(scenarioStore.getState()).length > 0
    if (hasWork && !stored.names().includes(cluster)) save()
  })
  loadOtherDrafts()
  stored.subscribe(loadOtherDrafts)
}

/**
 * Returns a function that stores the editor's text and its drafts. They are one value in the storage, but each goes
 * through `saveWork` separately. So each unsaved draft is offered as its own file, which the editor can open.
 */
function openSaver(stored: StoredScenarios, site: string, cluster: string): () => void {
  const editorId = prefixOf(storageKeys.scenarioDrafts, site) + cluster
  const idOf = ({ text }: Draft): string => `${editorId}/${digestText(text)}`
  const textsIn = (scenario: OwnScenario) => new Set(typedIn(scenario).map(({ text }) => text))
  let savedTexts = textsIn(load(stored, cluster)?.scenario ?? { ...blank, drafts: [] })
  let unsavedDrafts: readonly Draft[] = []

  function write(): void {
    const { name, text, isTyped, drafts } = scenarioStore.getState()
    const fitting = { name, text, isTyped, drafts: newestThatFit(drafts) }
    const isSaved = stored.write(cluster, { ...fitting, savedAt: Date.now() })
    if (isSaved) savedTexts = textsIn(fitting)
    else if (!stored.names().includes(cluster)) savedTexts = new Set()
  }

  function saveDraft(id: string, { name, text }: Draft, what: string, why?: string): void {
    void saveWork({
      id,
      what,
      why,
      write() {
        write()
        if (!savedTexts.has(text)) throw new Error('The storage has no room for the draft.')
      },
      file: () => new File([text], `${name}.raft`),
    })
  }

  return function save(): void {
    const state = scenarioStore.getState()
    if (state.isTyped) saveDraft(editorId, state, `your draft of “${state.name}”`)
    else {
      withdrawWork(editorId)
      write()
    }
    const before = unsavedDrafts
    unsavedDrafts = state.drafts.filter(({ text }) => !savedTexts.has(text))
    for (const draft of before) if (!unsavedDrafts.includes(draft)) withdrawWork(idOf(draft))
    const fitting = newestThatFit(state.drafts)
    for (const draft of unsavedDrafts.filter((each) => !before.includes(each))) {
      const why = fitting.includes(draft) ? undefined : tooManyDrafts
      saveDraft(idOf(draft), draft, `an earlier draft of “${draft.name}”`, why)
    }
  }
}

/** The newest draft is stored whatever its length. */
function newestThatFit(drafts: readonly Draft[]): readonly Draft[] {
  let characters = 0
  return drafts.filter(({ text }, i) => (characters += text.length) <= maxCharacters || i === 0)
}

type OwnScenario = Omit<ScenarioText, 'otherDrafts' | 'playedTexts'>

/** All that the user has typed, newest first. */
function typedIn({ name, text, isTyped, drafts }: OwnScenario): readonly Draft[] {
  return isTyped ? [{ name, text }, ...drafts] : drafts
}

interface SavedScenario {
  readonly scenario: OwnScenario
  /** In milliseconds since 1970. */
  readonly savedAt: number
}

function load(stored: StoredScenarios, cluster: string): SavedScenario | null {
  const found = stored.read(cluster)
  if (found === null) return null
  const { name, text, isTyped, savedAt } = found
  const drafts = found.drafts.filter((each) => !isTooLong(each.text))
  if (text === null || isTooLong(text)) return { scenario: { ...blank, drafts }, savedAt }
  return { scenario: { name, text, isTyped, drafts }, savedAt }
}
