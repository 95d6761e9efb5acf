import { createStore } from 'zustand/vanilla'

import { count, shortened } from '../../core/explain/words'
import { RequestError } from '../../core/lib/request-error'
import { isTooLong, limits, linesOf } from '../../runtime/scenario/language/words'

/** A scenario's text, and the name of its file without `.raft`. */
export interface Draft {
  readonly name: string
  readonly text: string
}

/** The scenario in the page's editor. It is kept while its panel is closed. */
export interface ScenarioText extends Draft {
  /** Whether the user has typed in it. */
  readonly isTyped: boolean
  /** The texts that the user had typed before another one replaced them, newest first. */
  readonly drafts: readonly Draft[]
  /** What was typed in the tabs of other clusters, newest first. Only those tabs write it. */
  readonly otherDrafts: readonly Draft[]
  /**
   * The versions of this text that were played as a lesson. The browser's Back leads to them, and their Edit should open
   * the latest version. They are not stored.
   */
  readonly playedTexts: readonly string[]
}

/** It has a `say` line, so that it is also a lesson for the lesson editor. */
const empty = `cluster S1 S2 S3
ready
timeout S1
settle
expect leader=S1
say "S1 has won the election."
`
export const blank = { name: 'scenario', text: empty, isTyped: false }

export const scenarioStore = createStore<ScenarioText>(() => ({
  ...blank,
  drafts: [],
  otherDrafts: [],
  playedTexts: [],
}))

/** The drafts that the user can open, each text once: those of this tab, then those of the others. */
export function allDrafts({ text, drafts, otherDrafts }: ScenarioText): readonly Draft[] {
  const all = [...drafts, ...otherDrafts.filter((each) => each.text !== text)]
  return all.filter((each, i) => all.findIndex((other) => other.text === each.text) === i)
}

/** The typed texts that have a step, beginning with the one in the editor. */
export function lessonDrafts(state: ScenarioText): readonly Draft[] {
  const { name, text, isTyped } = state
  const typed = allDrafts(isTyped ? { ...state, drafts: [{ name, text }, ...state.drafts] } : state)
  return typed.filter((draft) => /^[ \t]*say\s/mu.test(draft.text))
}

/**
 * A scenario's title, or else its name. The text isn't parsed, because a draft may have errors, and a menu of the whole
 * course would wait for all of its lessons.
 */
export function scenarioTitle({ name, text }: Draft): string {
  return /^[ \t]*title[ \t]+"([^"\n]+)"/mu.exec(text)?.[1] ?? name
}

/** A draft's label in a list. If other drafts have the same title, the label quotes words that only this one has. */
export function draftLabel(draft: Draft, listed: readonly Draft[]): string {
  const title = scenarioTitle(draft)
  const label = `${title}, ${count(linesOf(draft.text).length, 'line')}`
  const namesakes = listed.filter((each) => each !== draft && scenarioTitle(each) === title)
  const own = namesakes.length === 0 ? null : ownWords(draft, namesakes)
  return own === null ? label : `${label}, with “${shortened(own)}”`
}

/** How many characters a quote may show before the first one that differs. */
const leadLength = 12

/** A draft's first line that none of the others has, from shortly before the first character that differs. */
function ownWords(draft: Draft, others: readonly Draft[]): string | null {
  const trimmedLines = ({ text }: Draft) => linesOf(text).map((line) => line.trim())
  const theirs = others.flatMap(trimmedLines)
  const own = trimmedLines(draft).find((line) => line !== '' && !theirs.includes(line))
  if (own === undefined) return null
  let sameLength = 0
  for (const line of theirs) sameLength = Math.max(sameLength, commonPrefixLength(own, line))
  const start = sameLength - leadLength
  if (start <= 0) return own
  const space = own.slice(0, sameLength).indexOf(' ', start)
  return space === -1 ? `…${own.slice(start)}` : own.slice(space + 1)
}

function commonPrefixLength(a: string, b: string): number {
  let length = 0
  while (length < a.length && a[length] === b[length]) length++
  return length
}

/**
 * Puts a scenario into the editor: a file that was opened or dropped, or one written from a run.
 */
export function openScenario(text: string, name: string): void {
  const drafts = draftsNow()
  scenarioStore.setState({ text, name: nameOf(name), isTyped: false, drafts, playedTexts: [] })
}

/** The name of a text that a link has put into the editor. */
export const linkedName = 'linked'

/** Puts back the text that a link's has replaced, unless the user has typed in that one. */
export function replaceLinked({ text, name, isTyped }: ScenarioText): void {
  const now = scenarioStore.getState()
  if (now.name !== nameOf(linkedName) || now.isTyped || now.text === text) return
  const drafts = now.drafts.filter((each) => each.text !== text)
  scenarioStore.setState({ text, name, isTyped, drafts })
}

/** The error for a text that is longer than a scenario may be. */
export const tooLong = 'This text is too long: a scenario has at most 256 KiB and 5,000 lines.'

/**
 * The same for a file from outside. Rejects one that is too long, because the editor would take
 * seconds to show it.
 */
export async function openScenarioFile(
  file: Pick<File, 'name' | 'size' | 'arrayBuffer'>,
): Promise<void> {
  const { readTextStart } = await import('../../runtime/adapters/decode-text')
  const text = await readTextStart(file, limits.bytes + 1)
  if (isTooLong(text)) throw new RequestError(tooLong)
  openScenario(text, file.name)
}

/**
 * Keeps what the user typed. If the edit replaces most of a typed text, that text becomes a draft, and the new one is
 * called `newName`. A text that is pasted over becomes a draft however little the two differ. Undo can bring a draft
 * back, which then has its name again.
 */
export function editScenario(text: string, isPastedOver = false, newName?: string): void {
  const before = scenarioStore.getState()
  const isNew = replacesMost(before.text, text)
  const drafts = isNew || isPastedOver ? draftsNow() : before.drafts
  const name = isNew ? (newName ?? before.name) : before.name
  const draft = drafts.find((each) => each.text === text)
  scenarioStore.setState({
    text,
    isTyped: true,
    name: draft?.name ?? name,
    drafts: draft === undefined ? drafts : drafts.filter((each) => each !== draft),
    playedTexts: isNew ? [] : before.playedTexts,
  })
}

/** One keystroke changes at most two lines, unless more are selected. */
const mostLinesOfKeystroke = 2

/** Whether an edit removed most lines at once, as typing after "select all" does. */
function replacesMost(before: string, after: string): boolean {
  const kept = new Set(after.split('\n').map((line) => line.trim()))
  const lines = before.split('\n').filter((line) => line.trim() !== '')
  const lost = lines.filter((line) => !kept.has(line.trim())).length
  return lost > mostLinesOfKeystroke && lost > lines.length / 2
}

/** Puts a draft back into the editor. If the user typed the current text, that becomes a draft. */
export function openDraft(draft: Draft): void {
  const drafts = draftsNow().filter((each) => each !== draft)
  scenarioStore.setState({ ...draft, isTyped: true, drafts, playedTexts: [] })
}

/** Notes that the editor's text is played as a lesson. */
export function markPlayed(): void {
  scenarioStore.setState(({ text, playedTexts }) => ({ playedTexts: [...playedTexts, text] }))
}

/** Whether the editor has a lesson's own text, or what the user has made of it by typing. */
export function isVersionOf(original: Draft, now: ScenarioText): boolean {
  if (now.text === original.text) return true
  return now.isTyped && (now.name === original.name || now.playedTexts.includes(original.text))
}

/** Opens a lesson for editing: the user's draft of it if there is one, else the original. */
export function resumeDraft(original: Draft): void {
  const now = scenarioStore.getState()
  if (now.isTyped && isVersionOf(original, now)) return
  const found = [...now.drafts, ...now.otherDrafts].find((each) => each.name === original.name)
  if (found === undefined) openScenario(original.text, original.name)
  else openDraft(found)
}

/** The drafts after another text replaces the one in the editor. */
export function draftsNow(): readonly Draft[] {
  const { name, text, isTyped, drafts } = scenarioStore.getState()
  if (!isTyped) return drafts
  return [{ name, text }, ...drafts.filter((each) => each.text !== text)]
}

/** The name of a file or path without folders and `.raft`. */
function nameOf(file: string): string {
  const name = file.replace(/^.*[/\\]/, '').replace(/\.raft$/, '')
  return name === '' ? 'scenario' : name
}
