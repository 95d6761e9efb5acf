import { EditorView } from '@codemirror/view'
import { createElement } from 'react'
import { assert, describe, expect, it } from 'vitest'

import { correctRaft, raftUpTo } from '../../workshop/stages'
import { savedBy } from '../../../ui/app/testing/browser-outputs'
import { controls, openApp, sees, textOf, type OpenedApp } from '../../../ui/app/testing/open-app'
import {
  all,
  attributesOf,
  becomes,
  one,
  rowsOf,
  seesTexts,
  textsOf,
} from '../../../ui/app/testing/read-page'
import { lineMarks } from '../../../ui/parts/editor/editor-marks'
import { ResultPane } from './ResultPane'
import { packCode, unpackCode } from './code-transfer'
import { drafts, tasks } from './tasks'

const headline = '[data-testid=workshop-verdict]'
const verdict = '[aria-label=Verdict] > p'
const lineLinks = '#code-state button'
const currentMove = '[aria-label=Moves] > [aria-current=true]'
const fileItems = '[aria-label=File] button'

function editor(): EditorView {
  const host = all('[aria-label=Editor] > div')[0]
  const element = host?.shadowRoot?.querySelector<HTMLElement>('.cm-editor')
  const view = element && EditorView.findFromDOM(element)
  assert(view)
  return view
}

const code = () => editor().state.doc.toString()
const caretLine = () => editor().state.doc.lineAt(editor().state.selection.main.head).number
const doneIn = ({ viewStore }: OpenedApp) => viewStore.getState().lessonsDone

function markedLines(mark: 'next' | 'ran'): readonly number[] {
  const { state } = editor()
  const lines: number[] = []
  state.field(lineMarks).next.between(0, state.doc.length, (from, _, { spec }) => {
    if (spec.class === mark) lines.push(state.doc.lineAt(from).number)
  })
  return lines
}

function type(text: string): void {
  // happy-dom reports a new selection at once, which a focused editor can't take during an update.
  editor().contentDOM.blur()
  document.getSelection()?.removeAllRanges()
  editor().dispatch({ changes: { from: 0, to: code().length, insert: text } })
}

async function openTask(name: string, options?: Parameters<typeof openApp>[1]) {
  const app = await openApp(`#/learn/workshop/${name}`, options)
  await becomes(() => code().length > 0, true)
  return app
}

function seesMove(text: string): Promise<void> {
  return seesTexts(`${currentMove} > button`, [text])
}

describe('the list of tasks', () => {
  const view = { lessonsDone: ['workshop/nobody-wins', 'workshop/replication'] }
  const marked = () => textsOf('main li').filter((card) => card.includes(' done '))
  const doneCards = ['Repair 1 done Nobody wins', 'Stage 2 done Replication']

  it('has each task in its part, and marks those that are done', async () => {
    await openApp('#/learn/workshop', { view })
    await seesTexts('main h2', ['Fix this Raft', 'Write your own', 'What if?'])
    expect(marked()).toEqual(doneCards)
    expect(attributesOf('[aria-label="Write your own"] a', 'href')).toEqual(
      ['election', 'replication', 'commit', 'persistence'].map((it) => `#/learn/workshop/${it}`),
    )
    expect(textsOf('main [role=alert]')).toEqual([])
  })

  it.each([
    ['nothing', 'There is no task at this address.'],
    [
      'election/abc',
      'This draft is stored in another browser. To pass code on, use “Copy link” under “File”.',
    ],

    ['election?code=abc', 'This link is damaged or cut off. Ask for the whole link, or the file.'],
  ])('is shown with its marks instead of %s, and says why', async (address, reason) => {
    await openApp(`#/learn/workshop/${address}`, { view })
    await seesTexts('main [role=alert]', [reason])
    expect(marked()).toEqual(doneCards)
  })
})

describe('a repair', () => {
  it('opens at its failure, is not done, and can be stepped through', async () => {
    const app = await openTask('a-generous-voter')
    await seesMove('4 S2 gets RequestVote from S3 mistake')
    expect(textsOf('h1')).toEqual(['Repair 2: A generous voter'])
    expect(rowsOf(headline, 'data-state')).toEqual(['failed'])
    expect(textsOf('[aria-label=Verdict]')).toMatchInlineSnapshot(`
      [
        "Forbidden Move 4 : S2 votes for S3 in term 1, after voting for S1 in move 3. line 62 Later, in move 6 : Term 1 gets a second leader: first S1, and now S3. Why this is wrong A server votes for at most one candidate in a term. (§5.2) See the lesson on this rule",
      ]
    `)
    expect(textsOf('[aria-label=Moves] > li')).toMatchInlineSnapshot(`
      [
        "0 The servers start",
        "1 S3's election timer fires",
        "2 S1's election timer fires",
        "3 S2 gets RequestVote from S1",
        "4 S2 gets RequestVote from S3 mistake term: 1, lastLogIndex: 0, lastLogTerm: 0, candidateId: "S3" S2 sends RequestVoteReply to S3 line 62 term: 1, voteGranted: true",
        "5 S1 gets RequestVoteReply from S2",
        "6 S3 gets RequestVoteReply from S2 harm",
      ]
    `)
    expect(textsOf('[aria-label=Moves] > [data-mark=forbidden] > button b')).toEqual(['4', '6'])
    expect(attributesOf('[aria-label=Servers] [role=img]', 'aria-label')).toEqual([
      'S1, candidate, term 1, voted for S1',
      'S2, follower, term 1, voted for S3',
      'S3, candidate, term 1, voted for S3',
    ])
    expect(textsOf('#code-state')).toEqual([
      'Grey lines ran in move 4. Look at › line 62 line 57 line 55 line 56',
    ])
    expect(editor().contentDOM.getAttribute('aria-invalid')).toBe('false')
    await becomes(() => markedLines('next'), [55, 56, 57, 62])
    expect(markedLines('ran')).toEqual([26, 31, 32, 33, 41, 58, 59, 60])
    expect(textsOf('[aria-label=Variables] :is(h2, li)').slice(0, 4)).toMatchInlineSnapshot(`
      [
        "S2 in move 4",
        "votedFor 'S1' → 'S3'",
        "election timer in 210 ms → in 156 ms",
        "majority 2",
      ]
    `)
    expect(all('[aria-label=Logs]')).toEqual([])
    expect(doneIn(app)).toEqual([])

    await app.press('Later, in move 6')
    await seesMove('6 S3 gets RequestVoteReply from S2 harm')
    await becomes(() => markedLines('next'), [])
    await app.press('Move 4')
    await app.press('Previous step')
    await seesMove('3 S2 gets RequestVote from S1')
    await app.user.keyboard('{ArrowLeft}')
    await seesMove("2 S1's election timer fires")
    await app.user.keyboard('{End}')
    await seesMove('6 S3 gets RequestVoteReply from S2 harm')
    // At the end, Play begins again. It goes on until the user chooses a move.
    await app.press('Play')
    await becomes(() => /^[1-5]$/u.test(all('#go-to-event')[0]?.getAttribute('value') ?? ''), true)
    await app.user.click(await one('[aria-label=Moves] > li > button'))
    await becomes(() => attributesOf('footer [title$="(Space)"]', 'aria-label'), ['Play'])
    await seesMove('0 The servers start')
    await app.press('Move 4')
    await app.user.keyboard('{Home}')
    await seesMove('0 The servers start')
    await app.press('Next step')
    await seesMove("1 S3's election timer fires")
    expect(attributesOf('[aria-label=Servers] [role=img]', 'aria-label')).toEqual([
      'S1, follower, term 0',
      'S2, follower, term 0',
      'S3, candidate, term 1, voted for S3',
    ])
    await app.press('Present')
    await seesTexts('[data-presenting=true] [data-testid=sentence]', ["S3's election timer fires"])
    await app.press('Go to 4')
    await seesTexts('[data-presenting=true] [data-testid=sentence]', [
      expect.stringMatching(/^S2 votes for S3/u),
    ])
    await app.user.keyboard('p')
    await seesMove('4 S2 gets RequestVote from S3 mistake')
    await app.user.clear(await one('#go-to-event'))
    await app.user.keyboard('2{Enter}')
    await seesMove("2 S1's election timer fires")
    await app.press('3 S2 gets RequestVote from S1')
    await seesMove('3 S2 gets RequestVote from S1')
    await app.press('Space-time')
    await seesTexts('[aria-label="Space-time diagram"] > div > p', ['Moves 1 to 6'])

    await app.press('line 62', await one('[aria-label=Verdict]'))
    expect(caretLine()).toBe(62)
    type(`// A new line\n${code()}`)
    await app.press('Move 4')
    await seesTexts(lineLinks, ['line 63', 'line 58', 'line 56', 'line 57'])
    expect(textsOf(headline)).toEqual(['Forbidden Before your last edit. Run it again.'])
    expect(rowsOf(headline, 'data-state')).toEqual(['stale'])
    expect(doneIn(app)).toEqual([])

    type(code().replace('voteGranted })', 'voteGranted }) // edited'))
    await seesTexts(lineLinks, ['line 58', 'line 56', 'line 57'])
    // The new first line has moved the lines of move 4 down, and the edited one is no longer marked.
    await becomes(() => markedLines('next'), [56, 57, 58])
    await app.press('Task')
    expect(textsOf('#pane-panel > div > p')).toEqual([
      'This Raft must follow these lines of Figure 2.',
    ])
    expect(all('#pane-panel li')).toHaveLength(15)

    type(raftUpTo(1))
    await app.press('Run')
    await seesTexts(headline, ['No failure in 3 runs'])
    expect(rowsOf(headline, 'data-state')).toEqual(['passed'])
    expect(doneIn(app)).toEqual(['workshop/a-generous-voter'])
    expect(controls('Next: An easy victory').map((link) => link.getAttribute('href'))).toEqual([
      '#/learn/workshop/an-easy-victory',
    ])
    type(`${code()}\n`)
    await becomes(() => controls(/^Next: /u), [])
  })

  it('tags no move as the mistake if the guilty move is not known', async () => {
    const app = await openTask('a-generous-voter')
    await seesMove('4 S2 gets RequestVote from S3 mistake')
    const noise = "for (let i = 0; i < 900; i++) send(peers[0], { type: 'Noise' })"
    type(raftUpTo(1).replace("setTimer('heartbeat', 50)", `$&\n${noise}`))
    await app.press('Run')
    await becomes(() => textsOf(verdict).join().includes("can't tell which move"), true)
    expect(textsOf(`${currentMove} > button`)).toEqual([expect.not.stringContaining('mistake')])
  })

  it('shows a wrong answer at its move, with the logs of that moment', async () => {
    await openTask('a-broken-promise')
    await seesMove('13 S1 gets AppendEntries from S3 mistake')
    expect(textsOf(headline)).toEqual(['Wrong answer'])
    expect(textsOf('[data-message]')).toContain('an answer 13')
    expect(textsOf(`${currentMove} li`)).toMatchInlineSnapshot(`
      [
        "term: 2, prevLogIndex: 0, prevLogTerm: 0, entries: [term 2], leaderCommit: 1, leaderId: "S3"",
        "S1 applies 1",
        "S1 sends an answer to c1 line 160 id: 93",
        "S1 sends AppendEntriesReply to S3 line 112 term: 2, success: true",
      ]
    `)
    expect(attributesOf('td[data-server=S1]', 'aria-label')).toEqual([
      'S1, index 1, term 2, x=80, from move 13, announced as committed',
      'S1, index 2, no entry',
    ])
    expect(controls(/^Go to \d/u)).toEqual([])
  })
})

describe('a stage', () => {
  it('opens at its task, starts from the stage before, and keeps code that it replaces', async () => {
    drafts.save({ task: 'election', id: null, origin: 'own', text: '// stage 1' })
    const view = { lessonsDone: ['workshop/election'] }
    const app = await openTask('write', { view })
    expect(location.hash).toBe('#/learn/workshop/replication')
    expect(textsOf('[role=tab][aria-selected=true]')).toEqual(['Task'])
    expect(textsOf('#pane-panel > div > p, #pane-panel h2')).toMatchInlineSnapshot(`
      [
        "Clients send commands. Get each into every log, repair logs that differ, and vote only for a log that is up to date.",
        "To do",
        "State · On every server, saved to disk before it replies",
        "State · On a leader, for each follower, new after every election",
        "RequestVote RPC · A candidate sends",
        "RequestVote RPC · The receiver",
        "AppendEntries RPC · A leader sends",
        "AppendEntries RPC · The receiver",
        "Rules for servers · A leader",
      ]
    `)
    await sees('This is your code from stage 1.')
    expect(code()).toBe('// stage 1')
    expect(textsOf(fileItems)).toEqual(['Download', 'Open a file…', 'Reset to our code'])

    type('// stage 2')
    await seesTexts('#code-state', ['Ctrl Enter runs the code. Tab leaves the editor. Saved'])
    const file = await savedBy(() => app.press('Download'))
    expect([file.name, await file.text()]).toEqual(['replication.js', '// stage 2'])
    await app.press('Reset to our code')
    await becomes(code, raftUpTo(1, { marksNext: true }))
    await app.press('Start from my stage 1')
    await becomes(code, '// stage 1')
    expect(controls(/^Your earlier code, /u)).toHaveLength(2)

    await app.press('API')
    expect(textsOf('#pane-panel h2').slice(0, 2)).toEqual(['You are given', 'You define'])
    await app.press('Result')
    expect(textsOf('#pane-panel')).toEqual([
      'Press Run to try this code on up to 500 clusters that lose and delay messages.',
    ])
  })

  it('does not pin code that was only run, and offers newer code beside its own', async () => {
    const own = { task: 'election', id: null, origin: 'own' } as const
    drafts.save({ ...own, text: '// first' })
    const app = await openTask('commit')
    await app.press('Run')
    await one(headline)
    drafts.save({ ...own, text: '// second' })
    await becomes(code, '// second')

    type('// stage 3')
    const newer = { ...own, text: '// third', savedAt: Date.now() + 1, isSaved: true }
    drafts.store.setState({ election: newer })
    await sees('Your code of stage 1 is newer than this.')
    await app.press('Use the newer code')
    await becomes(code, '// third')
    await app.press(/^Your earlier code, /u)
    await becomes(code, '// stage 3')
  })

  it('runs on Ctrl Enter, underlines an error, and is not done', async () => {
    const app = await openTask('election', { isPhone: true })
    expect(textsOf('[role=tab]')).toEqual(['Code', 'Result', 'Task', 'API'])
    type('// Two\n// comments\n  missing()\n')
    await sees('Saved')
    await app.user.keyboard('{Control>}{Enter}{/Control}')
    await seesTexts(headline, ['The code can’t be run'])
    expect(textsOf(verdict)).toMatchInlineSnapshot(`
      [
        "ReferenceError: missing is not defined. line 3",
      ]
    `)
    expect(rowsOf('[aria-label=Editor]', 'hidden')).toEqual([''])
    await becomes(() => editor().contentDOM.getAttribute('aria-invalid'), 'true')
    await app.press('line 3')
    expect([caretLine(), ...rowsOf('[aria-label=Editor]', 'hidden')]).toEqual([3, '-'])
    expect(doneIn(app)).toEqual([])
  })

  it('shows what the code printed, and a search can be stopped', async () => {
    const app = await openTask('election')
    const starter = code()
    type('for (;;);')
    await app.press('Run')
    await seesTexts('#pane-panel', ['Searching: 0 of 500 runs without a failure'])
    await app.press('Stop')
    await sees('Press Run to try this code')

    type(`console.log('I am', me)\n${starter}`)
    await app.press('Run')
    await seesTexts(headline, ['Stuck'])
    expect(textsOf('[aria-label=Moves] samp')).toEqual(['› I am S1', '› I am S2', '› I am S3'])
    expect(textOf(await one('[aria-label=Verdict]'))).toContain('Usual cause')
    expect(doneIn(app)).toEqual([])
  })
})

it.each([
  ['searching', false, 'Searching: 12 of 500 runs without a failure', '12'],
  ['searching', true, 'Replaying the last failure…', '12'],
  ['shrinking', false, 'A run has failed. Making it shorter…', null],
] as const)('%s, replay: %s, says “%s”', async (phase, isReplay, text, value) => {
  const [task] = tasks
  assert(task)
  const only = createElement(ResultPane, {
    task,
    id: null,
    origin: 'own',
    text: '',
    progress: { phase, isReplay, passed: 12 },
    result: null,
    cursor: null,
  })
  await openApp('#/learn/workshop', { only })
  await seesTexts('label', [text])
  expect(attributesOf('progress', 'value')).toEqual([value])
})

it('a pass shows its notes, and what it never reached', async () => {
  const app = await openTask('what-if')
  type(correctRaft.replace('const isFree', 'resetElectionTimer()\nconst isFree'))
  await app.press('Run')
  await seesTexts(headline, ['No failure in 3 runs'])
  expect(textsOf('[aria-label=Notes] li')).toEqual([
    expect.stringMatching(/refuses a vote.* line 73$/u),
  ])
  expect(textsOf('[aria-label="Never reached"] li')).toContain(
    'a client sends a command twice (the clients here never do)',
  )
})

it('an exception is said once, and without a rule of Raft', async () => {
  const app = await openTask('election')
  type(raftUpTo(1).replace('currentTerm += 1', 'missing()'))
  await app.press('Run')
  await one(currentMove)
  const shown = textOf(await one('#pane-panel'))
  expect(shown.match(/missing is not defined/gu)).toHaveLength(1)
  expect(shown).not.toContain('Why this is wrong')
})

it('code that could not be saved is not called saved', async () => {
  const draft = { task: 'what-if', id: null, origin: 'own', text: '// mine', savedAt: 0 } as const
  drafts.store.setState({ 'what-if': { ...draft, isSaved: false } })
  await openTask('what-if')
  expect(textsOf('#code-state > :not(:first-child)')).toEqual([])
})

describe('code of other people', () => {
  it('a link opens as a separate draft, and its pass completes nothing', async () => {
    drafts.save({ task: 'election', id: null, origin: 'own', text: '// mine' })
    const app = await openTask(`election?code=${await packCode(raftUpTo(1))}`)
    await sees('Code from a link. It is a separate draft, and runs only when you press Run.')
    await app.press('Run')
    await seesTexts(headline, ['No failure in 3 runs'])
    expect(doneIn(app)).toEqual([])

    await app.press('Make this my code')
    await becomes(() => location.hash, '#/learn/workshop/election')
    await sees('Write what the task asks for.')
    expect(code()).toBe(raftUpTo(1))
    await app.press(/^Your earlier code, /u)
    await becomes(code, '// mine')
  })

  it('a file opens as a separate draft, and Copy link passes it on', async () => {
    const app = await openTask('what-if')
    expect(code()).toBe(correctRaft)
    await app.user.upload(await one('[aria-label="Code to open"]'), new File(['// file'], 'a.js'))
    await sees('Code from a file.')
    await becomes(code, '// file')
    const menu = await one('[aria-label=File]')
    menu.dispatchEvent(Object.assign(new Event('toggle'), { newState: 'open' }))
    await app.press('Copy link')
    await sees('Link copied', menu)
    const [address, field = ''] = (await navigator.clipboard.readText()).split('?code=')
    expect(address).toBe(`${location.origin}/#/learn/workshop/what-if`)
    expect(await unpackCode(field)).toBe('// file')
  })
})
