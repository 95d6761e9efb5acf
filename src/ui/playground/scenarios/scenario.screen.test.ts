import { currentCompletions, startCompletion } from '@codemirror/autocomplete'
import { undo } from '@codemirror/commands'
import { forEachDiagnostic } from '@codemirror/lint'
import { EditorView } from '@codemirror/view'
import { createElement, Fragment, useState } from 'react'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { lessonOf } from '../../../playground/sharing/lesson/run-lesson'
import { pagePorts } from '../../../runtime/cluster/page-ports'
import { shownBranch } from '../../../playground/store/debug-store'
import { storyOf } from '../../../playground/story/story'
import { linkedRun } from '../../../playground/testing/linked-run'
import { openWhole, storedLink } from '../../../playground/testing/stored-runs'
import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { language } from '../../../runtime/scenario/language/language'
import { scenarioRunStore } from '../../../playground/store/scenario-run-store'
import {
  editScenario,
  openScenario,
  resumeDraft,
  scenarioStore,
} from '../../../playground/store/scenario-store'
import { plainHeader } from '../../../core/world/testing/header'
import { MoveButton } from '../../controls/time/TimeBar'
import { useMoves } from '../../controls/time/TimeButtons'
import { lineMarks } from '../../parts/editor/editor-marks'
import { createRaftApi } from '../../../playground/api/window-raft'
import { openRuleRun } from '../../app/sharing/open-rule-run'
import { showRun } from '../sharing/show-run'
import { ScenarioPanel } from './ScenarioPanel'
import { clearScenarioRun } from './scenario-run'
import { openApp, waitFor, type OpenedApp } from '../../app/testing/open-app'
import { all, becomes, find, one, seesTexts, textsOf } from '../../app/testing/read-page'

const text = `cluster S1 S2 S3
ready
timeout S1
expect S1.term=9
settle
expect leader=S1
`

let stores: OpenedApp

beforeEach(async () => {
  openScenario(text, 'test.raft')
  stores = await openApp('#/debug', { header: plainHeader, only: createElement(Page) })
  onTestFinished(clearScenarioRun)
  await waitFor(() => expect(written()).toBe(text))
})

/** The panel, a button that closes and opens it, and the page's button for the next event. */
function Page() {
  const [isOpen, setOpen] = useState(true)
  return createElement(
    Fragment,
    null,
    isOpen && createElement(ScenarioPanel),
    createElement('button', { onClick: () => setOpen(!isOpen) }, 'Panel'),
    createElement(MoveButton, { player: useMoves(), to: 'next' }),
  )
}

/** The editor, which is in a shadow root. */
function editor(): EditorView {
  const [content] = inEditor('.cm-content')
  const view = content === undefined ? null : EditorView.findFromDOM(content)
  if (view === null) throw new Error('no editor')
  return view
}

const inEditor = (selector: string) =>
  all('*').flatMap(({ shadowRoot }) => [
    ...(shadowRoot?.querySelectorAll<HTMLElement>(selector) ?? []),
  ])
const written = () => editor().state.doc.toString()
const state = () => all('#scenario-state')[0]?.textContent
const until = (words: string) => waitFor(() => expect(state()).toBe(words))

/** The marked line numbers. They are read from the editor's state, because a gutter needs a layout. */
function numbers(what: string): readonly unknown[] {
  const { state: shown } = editor()
  const found = []
  for (const mark = shown.field(lineMarks).numbers.iter(); mark.value !== null; mark.next())
    if (mark.value.elementClass.includes(what)) found.push(mark.value.toDOM?.(editor()).textContent)
  return found
}

const complaints = (label: string) =>
  all(`section[aria-label="${label}"] li`).map(({ textContent }) => textContent)

function press(name: string): void {
  const found = all('button').find(({ textContent }) => textContent === name)
  if (!(found instanceof HTMLButtonElement) || found.disabled) throw new Error(`no ${name}`)
  found.click()
}

describe('the scenario in the page', () => {
  it('keeps a typed text as a draft when a similar one is pasted over all of it', async () => {
    const typed = `${text}# An hour of work\n`
    function paste(anchor: number, head: number, insert: string): void {
      editor().dispatch({ selection: { anchor, head } })
      editor().dispatch(editor().state.replaceSelection(insert), { userEvent: 'input.paste' })
    }
    scenarioStore.setState({ drafts: [] })
    paste(text.length, text.length, typed.slice(text.length))
    expect(scenarioStore.getState()).toMatchObject({ text: typed, drafts: [] })
    paste(0, typed.length, text)
    const drafts = [{ name: 'test', text: typed }]
    expect(scenarioStore.getState()).toMatchObject({ name: 'test', text, drafts })
  })

  it('goes on in the live run if the user looks back in the middle of a line', async () => {
    const { cluster } = stores
    const stop = cluster.watch(({ live, own, moment }) => {
      const isSettling = scenarioRunStore.getState().run?.next === 5
      if (isSettling && live !== own && moment === null) void cluster.goTo(1).then(stop)
    })
    press('Run')
    await becomes(() => scenarioRunStore.getState().run?.status, 'done')
    expect(cluster.state().branches).toHaveLength(2)
    expect(scenarioRunStore.getState().run?.failures).toHaveLength(1)
  })

  it('says by line what is wrong with its text, and leads there', async () => {
    editScenario(text.replace('settle', 'setle'))
    await until('The text has 1 error.')
    expect(numbers('wrong')).toEqual(['× 5'])
    expect(complaints('Errors in the text')[0]).toMatch(
      /^Line 5Unknown word .*Did you mean .?settle/,
    )
    press('Line 5')
    expect(editor().hasFocus).toBe(true)
    expect(editor().state.selection.main.head).toBe(text.indexOf('settle'))
    expect(() => press('Run')).toThrow('no Run')
  })

  it('underlines the wrong word, colours the others, and completes a word', async () => {
    editScenario('cluster S1 S2\ntimeout S7 # who?\ncrash S')
    await until('The text has 2 errors.')
    const underlined: string[] = []
    forEachDiagnostic(editor().state, (_, from, to) => underlined.push(written().slice(from, to)))
    expect(underlined).toEqual(['S7', 'S'])
    expect(
      inEditor('.cm-line:first-child span').map((word) => `${word.className} ${word.textContent}`),
    ).toEqual(['keyword cluster', 'server S1', 'server S2'])
    editor().dispatch({ selection: { anchor: written().length } })
    startCompletion(editor())
    await becomes(() => currentCompletions(editor().state).map(({ label }) => label), ['S1', 'S2'])
  })

  it('opens a file, and saves the text under its name', async () => {
    const file = new File(['cluster S1\n'], 'alone.raft')
    await stores.user.upload((await one('[type=file]')) as HTMLInputElement, file)
    await until('alone: starts a new branch, paused.')
    const saved = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => {})
    const stored = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:saved')
    onTestFinished(() => {
      saved.mockRestore()
      stored.mockRestore()
    })
    press('Save')
    expect(saved.mock.contexts).toMatchObject([{ download: 'alone.raft', href: 'blob:saved' }])
    const texts = stored.mock.calls.map(([blob]) => (blob as Blob).text())
    expect(await Promise.all(texts)).toEqual(['cluster S1\n'])
  })

  it('runs on the page’s cluster, and says what did not hold', async () => {
    press('Run')
    await until('Done. 1 expectation failed.')
    expect(complaints('Failed expectations')).toEqual(['Line 4Expected 9, saw 1.'])
    expect(numbers('wrong')).toEqual(['× 4'])
    const transcript = all('ol[aria-label^=Results] li').map(({ textContent }) => textContent)
    expect(transcript).toHaveLength(5)
    expect(textsOf('ol code')).toEqual([
      'expect leader=S1',
      'settle',
      'expect S1.term=9',
      'timeout S1',
      'ready',
    ])
    expect(all('#scenario-state')[0]?.dataset['state']).toBe('failed')
    expect(transcript.join()).toContain('S1 leads term 1')
    const raft = stores.clusterStore.getState().world?.servers
    expect(Object.values(raft ?? {}).map(({ server }) => server?.raft.role.type)).toEqual([
      'leader',
      'follower',
      'follower',
    ])
  })

  it('shows an event of its recording with the story up to there', async () => {
    const run = await linkedRun('partition-demo')
    const made = (await lessonOf(run)).text
    openScenario(made, 'made.raft')
    await waitFor(() => expect(written()).toBe(made))
    press('Run')
    await waitFor(() => expect(state()).toMatch(/^Done/))
    const shown = stores.cluster.state()
    expect(shown.moment?.event).toBe(run.story.at(-1)?.event)
    expect(storyOf(shownBranch(shown).timeline).map(({ sentence }) => sentence)).toEqual(
      run.story.map(({ sentence }) => sentence),
    )
  })

  it('goes line by line, the next one lit, and on to the end', async () => {
    press('Step')
    await until('Line 3 is next.')
    expect(numbers('next')).toEqual(['› 3'])
    press('Step')
    await until('Line 4 is next.')
    press('Continue')
    await until('Done. 1 expectation failed.')
    expect(numbers('next')).toEqual([])
  })

  it('goes on by its next line where the page goes on by one event', async () => {
    press('Step')
    await until('Line 3 is next.')
    all('[aria-label="Next event"]')[0]?.click()
    await until('Line 4 is next.')
    expect(complaints('Failed expectations')).toEqual([])
    press('Continue')
    await until('Done. 1 expectation failed.')
    const count = () => stores.clusterStore.getState().world?.count ?? 0
    const before = count()
    all('[aria-label="Next event"]')[0]?.click()
    await waitFor(() => expect(count()).toBeGreaterThan(before))
  })

  it('undoes what was typed before its panel was closed', async () => {
    editor().dispatch({ changes: { from: 0, insert: '# mine\n' } })
    press('Panel')
    await waitFor(() => expect(inEditor('.cm-content')).toEqual([]))
    press('Panel')
    await waitFor(() => expect(written()).toBe(`# mine\n${text}`))
    undo(editor())
    expect(written()).toBe(text)
    await waitFor(() => expect(scenarioStore.getState().text).toBe(text))
  })

  it('is stopped by hand, and by an edit', async () => {
    press('Step')
    await until('Line 3 is next.')
    press('Stop')
    await until('Stopped.')
    press('Step')
    await until('Line 3 is next.')
    editor().dispatch({ changes: { from: text.length, insert: '# more\n' } })
    await until('test: starts a new branch, paused.')
    expect(scenarioStore.getState().text).toBe(`${text}# more\n`)
  })

  it.each<[string, () => Promise<unknown>]>([
    [
      'a file',
      async () => {
        const run = await openWhole(storedLink('stale-read'))
        await showRun({ type: 'opened', run, complaints: [] }, stores)
      },
    ],
    [
      'a script',
      () =>
        createRaftApi(stores.cluster, stores.clusterStore, pagePorts).open(
          storedLink('stale-read'),
        ),
    ],
    ['a rule’s link', () => openRuleRun('voteOnlyForUpToDateLog', stores)],
  ])('is stopped by a run that %s opens', async (_, open) => {
    press('Step')
    await until('Line 3 is next.')
    await open()
    await becomes(() => scenarioRunStore.getState().run?.status, 'stopped')
  })

  it('writes down what was done in the run that is shown, and what it replaced comes back', async () => {
    press('Run')
    await until('Done. 1 expectation failed.')
    scenarioStore.setState({ drafts: [] })
    editScenario(`${text}# mine\n`)
    await waitFor(() => press('From this run'))
    await waitFor(() => expect(written()).toContain('# What was done in a run'))
    expect(written()).toContain('timeout S1')
    expect(written()).toContain('expect leader=S1')
    press('Run')
    await until('Done: all expectations are met.')
    press('Your drafts (1)')
    await waitFor(() => press('test, 7 lines'))
    await waitFor(() => expect(written()).toBe(`${text}# mine\n`))
    await becomes(() => document.activeElement?.textContent, 'Your drafts')
  })

  it('lists all drafts in one menu, newest first, and loses none when an older one is opened', async () => {
    scenarioStore.setState({ drafts: [] })
    for (const title of ['Old', 'New', 'Open']) {
      openScenario(text, 'test')
      editScenario(`title "${title}"`)
    }
    await waitFor(() => press('Your drafts (2)'))
    await seesTexts('[role=menuitem]', ['New, 1 line', 'Old, 1 line'])
    press('Old, 1 line')
    await becomes(written, 'title "Old"')
    press('Your drafts (2)')
    await seesTexts('[role=menuitem]', ['Open, 1 line', 'New, 1 line'])
  })

  it('becomes a lesson, is played as one, and is edited from there in its latest version', async () => {
    press('Make it a lesson')
    await waitFor(() =>
      expect(written()).toMatch(/say "The run begins with 3 servers."[^]*say "S1 /),
    )
    await waitFor(() => press('Play as a lesson'))
    expect(stores.viewStore.getState().route).toMatchObject({
      page: 'lesson',
      name: scenarioLink(written()),
    })
    const played = { name: 'lesson-1', text: written() }
    const later = `${played.text}say "More."\n`
    editScenario(later)
    resumeDraft(played)
    expect(scenarioStore.getState().text).toBe(later)
  })

  it('tells the language, once that is asked for', async () => {
    const titles = () => all('details h3').map(({ textContent }) => textContent)
    expect(titles()).toEqual([])
    all('summary')[0]?.click()
    await waitFor(() => expect(titles()).toEqual(language.map(({ title }) => title)))
    const told = all('details')[0]?.textContent
    for (const { line } of language.flatMap(({ lines }) => lines)) expect(told).toContain(line)
  })

  it('opens the example that is chosen, and none that the keys pass', async () => {
    await stores.user.click(find('[aria-haspopup=menu]'))
    await one('[role=menu]')
    await stores.user.keyboard('{ArrowDown}')
    expect(document.activeElement).toBe(all('[role=menuitem]')[1])
    expect(written()).toBe(text)
    press('Figure 8: when is a write done?')
    await waitFor(() => expect(written()).toContain('Figure 8: when is a write done?'))
    press('Run')
    await until('Done: all expectations are met.')
  })
})
