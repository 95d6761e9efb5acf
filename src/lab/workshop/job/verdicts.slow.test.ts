import { describe, expect, it } from 'vitest'

import { judgeTrace } from '../../judge/traces/judge'
import { type Edit, edited, readIndexRaft } from '../exercise-rafts'
import type { Stage } from '../protocol'
import { runSeed } from '../search/schedule'
import { correctRaft, raftUpTo, stages } from '../stages'
import textbook from '../testing/rafts/textbook.js?raw'
import { compile, runCode } from '../testing/run-code'
import { correctRafts, mistakes } from '../testing/variations'
import { verdictLines, verdictOf } from '../verdict'

const variation = (name: string) => correctRafts.find((each) => each.name === name)?.code ?? ''
const lineAt = (code: string, line: number | null) => code.split('\n')[(line ?? 0) - 1]

function failureOf(code: string, stage: Stage) {
  const verdict = verdictOf(runCode(code, stage, 500))
  if (verdict.result !== 'failed') throw new Error(`${verdict.title}: ${verdict.text}`)
  return verdict
}

describe('a slip is told at its move and its line', () => {
  // prettier-ignore
  it.each<[RegExp, Stage, ...Edit]>([
    [/says yes to S\d, but has not stored entry 1/, 2, 'log.push(entry)', 'log.concat([entry])'],
    [/lastLogIndex 1, but the last index of its log is 0/, 2, 'lastLogIndex: log.length - 1', 'lastLogIndex: log.length'],
    [/lastLogTerm 1, but log\[0\] has term 0/, 2, 'lastLogTerm: log.at(-1).term', 'lastLogTerm: currentTerm'],
    [/prevLogTerm 1, but log\[0\] has term 0/, 2, 'prevLogTerm: log[prevLogIndex].term', 'prevLogTerm: currentTerm'],
    [/entries\[0\] must be log\[1\]/, 2, 'log.slice(prevLogIndex + 1,', 'log.slice(prevLogIndex,'],
    [/leaderCommit 1, but its commitIndex is 0/, 3, 'leaderCommit: commitIndex', 'leaderCommit: log.length - 1'],
    [/stores an entry of term 1 with no command at index 1/, 2, 'log.push(entry)', 'log.push({ term: entry.term })'],
    [/gives its new entry 1 the term 0/, 2, '{ term: currentTerm, command }', '{ term: 0, command }'],
    [/calls apply with index 0 and x=\d+, but log\[0\] has no command/, 3, 'apply(lastApplied,', 'apply(lastApplied - 1,'],
    [/grants S\d its vote in term 1, but its votedFor is null/, 1, 'votedFor = from\n', 'votedFor = votedFor\n'],
    [/replies with term 1, but its currentTerm is 2/, 1, 'term: currentTerm, success }', 'term: 1, success, hint: 0 }'],
    [/replies with term 3, but its currentTerm is 2/, 1, 'term: currentTerm, success }', 'term: currentTerm + !success, success }'],
    [/saves votedFor S\d with term \d, in which it has voted for/, 4, '    currentTerm = message.term', '    votedFor = from; save(); currentTerm = message.term'],
    [/leaves commitIndex at 0/, 3, '  commitUpTo(Math.min(', '  if (entries.length > 0) commitUpTo(Math.min('],
    [/steps down when its 'election' timer fires/, 1, "!== 'leader') startElection()", "!== 'leader') startElection(); else if (name === 'election') role = 'follower'"],
    [/sets its election timer to 0\.\d+ ms/, 1, '150 + Math.random() * 150', '0.15 + Math.random() * 0.15'],
    [/leads, but does not append/, 2, "!== 'leader') return false", "!== 'Leader') return false"],
    [/saves a log without entry \d+, which it has acknowledged/, 4, 'if (entries.length > 0) save()', 'persist({ currentTerm, votedFor, log: log.slice(0, prevLogIndex + 1) }); save()'],
    [/answers a read with 'ok', which no client has written/, 3, 'id: asked.id, result', "id: asked.id, result: 'ok'"],
    [/applies a read, but never sends its result/, 3, 'asked?.id === command.id', "asked?.id === command.id && command.type === 'write'"],
  ])('%s', (text, stage, from, to) => {
    const code = edited(raftUpTo(stage), [from, to])
    const verdict = failureOf(code, stage)
    expect(verdict.text).toMatch(text)
    expect(lineAt(code, verdict.codeLine)).toContain(to.trim())
  })
})

describe('the line that last set the wrong value', () => {
  // prettier-ignore
  it.each<[RegExp, Stage, after: string, wrong: string]>([
    [/steps down, but becomes the leader again/, 1, "onAppendEntries(from, message)\n", "if (role !== 'leader' && votes.size >= majority) role = 'leader'"],
    [/does not become a candidate/, 1, 'votes = new Set([me])\n', "role = 'follower'"],
    [/sends AppendEntries in term 1, although it is a candidate/, 1, "role = 'leader'\n", "role = 'candidate'"],
    [/becomes the leader of term 2 with 1 of the 2 votes/, 1, "role = 'leader'\n", 'currentTerm++'],
    [/moves to term 2, although the message has term 1/, 1, 'currentTerm = message.term\n', 'currentTerm++'],
    [/gets a vote, but becomes a follower/, 1, 'votes.add(from)\n', "if (votes.size < majority) role = 'follower'"],
    [/becomes the leader of term 1 with 1 of the 2 votes/, 1, "role = 'candidate'\n", "role = 'leader' // too early"],
    [/starts again with votedFor null/, 4, '= saved)\n', 'votedFor = null'],
    [/sets nextIndex for S\d to 0, but its own log ends at index \d, so nextIndex must be at least 1/, 2, 'matchIndex[peer] = 0\n', 'nextIndex[peer]--'],
  ])('is marked first: %s', (text, stage, after, wrong) => {
    const code = edited(raftUpTo(stage), [after, `${after}${wrong}\n`])
    const verdict = failureOf(code, stage)
    expect(verdict.text).toMatch(text)
    expect(lineAt(code, verdict.codeLine)).toBe(wrong)
  })

  it.each([
    ['currentTerm', '0'],
    ['votedFor', 'null'],
    ['log', '[{ term: 0 }]'],
  ])('is the declaration of %s, if that is not restored', (name, first) => {
    const wrong = `let ${name} = ${first}`
    const code = textbook.replace(new RegExp(`var ${name} = saved.*`, 'u'), wrong)
    expect(lineAt(code, failureOf(code, 4).codeLine)).toBe(wrong)
  })

  // prettier-ignore
  it.each<[wrong: string, Stage, after: string]>([
    ['lastApplied = 0', 3, "role = 'leader'\n"],
    ['votes = new Set(peers)', 1, 'votes = new Set([me])\n'],
  ])('is marked although it ran in an earlier move: %s', (wrong, stage, after) => {
    const code = edited(raftUpTo(stage), [after, `${after}${wrong}\n`])
    expect(failureOf(code, stage).codeLines.map((line) => lineAt(code, line))).toContain(wrong)
  })

  it.each<[wrong: string, Stage, right: string]>([
    ['votes = new Set()', 1, 'votes = new Set([me])'],
    ['votedFor = null // not me', 4, 'votedFor = me'],
  ])('is marked although the variable had that value already: %s', (wrong, stage, right) => {
    const code = edited(raftUpTo(stage), [right, wrong])
    const marked = failureOf(code, stage).codeLines.map((line) => lineAt(code, line)?.trim())
    expect(marked).toContain(wrong)
  })

  // prettier-ignore
  it.each<[right: string, wrong: string]>([
    ["    role = 'follower'\n", "role = role === 'candidate' ? 'follower' : role\n"],
    ["=== 'leader') sendHeartbeats()", "=== 'leader') { currentTerm += 1; sendHeartbeats() }"],
  ])('does not say that a leader which never left has stepped down: %s', (right, wrong) => {
    const verdict = failureOf(edited(raftUpTo(1), [right, wrong]), 1)
    expect(verdict.text).toContain('but stays the leader')
    expect(verdict.codeLine).not.toBeNull()
  })

  it('is the one that appends an entry which is not saved', () => {
    const { code = '' } = mistakes.find(({ name }) => name === 'entries not saved') ?? {}
    expect(lineAt(code, failureOf(code, 4).codeLine)).toContain('log.push(entry)')
  })

  it('is not a later assignment that changes nothing', () => {
    const wrong = 'currentTerm = message.term + 1'
    const harmless = 'currentTerm = Math.max(currentTerm, message.term)'
    const code = edited(raftUpTo(1), ['currentTerm = message.term\n', `${wrong}\n${harmless}\n`])
    expect(lineAt(code, failureOf(code, 1).codeLine)).toContain(wrong)
  })

  it('has the mistake in its move, if a later move throws because of it', () => {
    const wrong = 'nextIndex[from]--'
    const code = edited(
      raftUpTo(2),
      [
        'nextIndex[from] = Math.max(matchIndex[from] + 1, Math.min(before, request.prevLogIndex))',
        wrong,
      ],
      [
        '  if (nextIndex[from] !== before && nextIndex[from] < log.length) sendAppendEntries(from)\n',
        '',
      ],
    )
    const { text, codeLine, moves, harm, run } = failureOf(code, 2)
    expect(text).toMatch(/sets nextIndex for S\d to 0/)
    expect(lineAt(code, codeLine)).toContain(wrong)
    expect(run.moves[moves]?.text).toContain('gets AppendEntriesReply')
    expect(harm?.text).toContain('throws: TypeError')
    expect(harm?.move).toBeGreaterThan(moves)
  })

  it('is not a harmless matchIndex of -1 in the line of a typing error', () => {
    const code = edited(
      raftUpTo(2),
      ['matchIndex[peer] = 0', 'matchIndex[peer] = -1'],
      ['request.entries.length', 'request.entires.length'],
    )
    expect(failureOf(code, 2).text).toContain('throws: TypeError')
  })

  it('is not blamed for an error that has nothing to do with it', () => {
    const code = edited(
      raftUpTo(2),
      ['matchIndex[peer] = 0', 'matchIndex[peer] = -1'],
      ['log.push({ term: currentTerm, command })', 'log.put(command)'],
    )
    expect(failureOf(code, 2).text).toContain('log.put is not a function')
  })
})

it('says what is missing next after each step through the first starter', () => {
  const timer = "setTimer('election', 150 + Math.random() * 150)"
  // prettier-ignore
  const steps: readonly (readonly [missing: RegExp, toDo: number, answer: string])[] = [
    [/has no timer set/, 1, timer],
    [/timer fires, but does not become a candidate/, 2, "role = 'candidate'; currentTerm++; votedFor = me; votes = new Set([me])"],
    [/does not set its election timer again/, 2, timer],
    [/does not ask S\d for its vote/, 2, "for (const peer of peers) send(peer, { type: 'RequestVote', term: currentTerm, lastLogIndex: 0, lastLogTerm: 0 })"],
    [/stays in term 0/, 3, `if (message.term > currentTerm) { currentTerm = message.term; role = 'follower'; votedFor = null; ${timer} }`],
    [/does not answer S\d/, 4, "if (message.term === currentTerm) votedFor ??= from; send(from, { type: 'RequestVoteReply', term: currentTerm, voteGranted: message.term === currentTerm && votedFor === from })"],
    [/does not become the leader/, 5, "if (role === 'candidate' && message.term === currentTerm && message.voteGranted && votes.add(from).size > (peers.length + 1) / 2) { role = 'leader'; sendHeartbeats() }"],
    [/sends S\d no AppendEntries/, 6, "setTimer('heartbeat', 50); for (const peer of peers) send(peer, { type: 'AppendEntries', term: currentTerm, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 })"],
    [/does not restart its election timer/, 7, `if (message.term === currentTerm) { role = 'follower'; ${timer} }`],
  ]
  let code = stages[0]?.starter ?? ''
  for (const [missing, toDo, answer] of steps) {
    expect(failureOf(code, 1).text).toMatch(missing)
    code = edited(code, [`// TO DO ${toDo}:`, `${answer}\n// TO DO ${toDo}:`])
  }
  expect(runCode(code, 1, 20).type).toBe('passed')
})

const harmless = ['commit past last new entry', 'refused vote resets timer']

it.each(mistakes.filter(({ name }) => !harmless.includes(name)))(
  'the verdict on “$name” names nothing that its stage lacks',
  ({ code, stage }) => {
    const text = verdictLines(failureOf(code, stage))
      .filter((line) => !line.startsWith('Rule'))
      .join('\n')
    expect(text).not.toMatch(/snapshot|thread|\block\b|\(line/)
    if (stage < 4) expect(text).not.toMatch(/save|disk|crash/)
  },
)

it('shows the variables around the guilty move', () => {
  const { moves, details } = failureOf(edited(raftUpTo(1), ['new Set([me])', 'new Set(me)']), 1)
  expect(details.find(({ move }) => move === moves)?.variables).toEqual(
    expect.arrayContaining([
      { name: 'role', before: "'candidate'", after: "'leader'" },
      { name: 'heartbeat timer', before: null, after: 'in 50 ms' },
      expect.objectContaining({
        name: 'votes',
        before: expect.stringMatching(/^Set \{'S', '\d'\}$/),
      }),
    ]),
  )
})

it('shows the part of a long value that has changed', () => {
  const code = edited(
    raftUpTo(1),
    ['let role', 'const long = Array(150).fill(0)\nlet role'],
    ['votes.add(from)', '{ long.push(7); throw 0 }'],
  )
  const { moves, details } = failureOf(code, 1)
  expect(details.find(({ move }) => move === moves)?.variables).toContainEqual({
    name: 'long',
    before: expect.stringMatching(/^….*0, 0\]$/),
    after: expect.stringMatching(/^….*0, 7\]$/),
  })
})

it('goes on to the harm', () => {
  const { moves, harm, run } = failureOf(edited(raftUpTo(1), [' && isFree', '']), 1)
  expect(harm).toEqual({
    move: run.moves.length - 1,
    text: expect.stringContaining('second leader'),
  })
  expect(harm?.move).toBeGreaterThan(moves)
})

it('blames a yes with a field of the learner’s own only once the leader relies on it', () => {
  const code = edited(variation('a partial yes with a field of its own'), [
    'log.push(entry)',
    'log.concat(entry)',
  ])
  expect(failureOf(code, 2).text).toMatch(
    /has not stored entry 1.* If your field upTo should prevent that/,
  )
})

describe('a field of the learner’s own in a reply does not hide', () => {
  it('a yes that comes before its save', () => {
    const late = mistakes.find(({ name }) => name === 'replies, then saves')?.code ?? ''
    const code = edited(late, [
      'currentTerm, success }',
      'currentTerm, success, conflictIndex: 1 }',
    ])
    expect(verdictOf(runCode(code, 4, 3)).text).toMatch(/says yes to S\d before it has saved entry/)
  })

  it('a vote in an older term', () => {
    const code = edited(
      raftUpTo(1),
      ['term === currentTerm && ', ''],
      ['voteGranted })', 'voteGranted, why: 1 })'],
    )
    expect(failureOf(code, 1).rule).toBe('accepts-older-term')
  })
})

it('a promise that does no work of Raft neither fails a run nor hides a mistake', () => {
  const aside = 'async function debug() { throw 1 }\ndebug().catch(() => {}).then(() => {})\n'
  expect(failureOf(aside + edited(raftUpTo(1), [' && isFree', '']), 1).rule).toBe('two-votes')
})

it('the judge agrees about the trace of a Raft whose messages it would misread', () => {
  const code = edited(variation('Pre-Vote with a field of its own'), [
    'apply(lastApplied,',
    'apply(0,',
  ])
  const outcome = runCode(code, 4, 20)
  const trace = outcome.type === 'failed' ? outcome.trace : ''
  expect(judgeTrace(trace).finding?.rule).toBe('applies-wrong-entry')
  const withoutFinding = trace.replace(/^\{"ev":"finding".*\n/m, '')
  expect(judgeTrace(withoutFinding).finding?.rule).toBe('unsaved')
})

it('aims at a new leader that reads before it has committed an entry', () => {
  const code = edited(readIndexRaft, [' && log[commitIndex].term === currentTerm', ''])
  expect(failureOf(code, 3).text).toMatch(
    /answers a read with .* in move \d+, before that read began/,
  )
})

it('aims at a replaced leader that still has a follower', () => {
  const code = edited(readIndexRaft, ['size >= majority) send', 'size >= 2) send'])
  expect(failureOf(code, 3).rule).toBe('not-linearizable')
  // About 20 of these seeds find it, but only 3 if the follower gets no time to confirm the read.
  const setting = { program: compile(code), stage: 3 } as const
  const seeds = Array.from({ length: 400 }, (_, i) => 101 + i)
  expect(seeds.filter((seed) => runSeed(setting, seed).failure !== null).length).toBeGreaterThan(10)
})

it('blames the leader that takes a partial yes for a whole one', () => {
  const code = edited(variation('a partial yes with a field of its own'), [
    'reply.upTo',
    'request.prevLogIndex + request.entries.length',
  ])
  expect(lineAt(code, failureOf(code, 2).codeLine)).toContain('matchIndex[from] =')
})

it('finds a forwarded write that is executed twice', () => {
  const code = edited(
    raftUpTo(3),
    [
      "!== 'leader') return false",
      "!== 'leader') return send(peers[0], { type: 'Forward', command })",
    ],
    [
      '  if (message.term > currentTerm)',
      "  if (message.type === 'Forward' && role === 'leader') onCommand(message.command)\n  if (message.term > currentTerm)",
    ],
  )
  expect(failureOf(code, 3).text).toMatch(/applies x=\d+ a second time/)
})

it('accepts a matchIndex that is kept from an earlier term, as far as it is committed', () => {
  const kept =
    "    if (role === 'leader') for (const peer of peers) matchIndex[peer] = Math.min(matchIndex[peer], commitIndex)\n"
  const code = edited(
    correctRaft,
    ['    votedFor = null\n', `    votedFor = null\n${kept}`],
    ['matchIndex[peer] = 0', 'matchIndex[peer] ??= 0'],
  )
  expect(verdictOf(runCode(code, 4, 200)).text).toMatch(/^They had/)
})

it('does not blame a Raft for a flood that repeated messages have caused', () => {
  const code = edited(
    correctRaft,
    ['maxEntries = 3', 'maxEntries = 1'],
    ['Math.max(matchIndex[from], request', 'Math.max(0, request'],
    ['nextIndex[from] !== before && ', ''],
  )
  expect(runCode(code, 4, 0, { seeds: { from: 3468, to: 3468 } }).type).toBe('passed')
})

it('blames the move in which a leader steps down without its election timer', () => {
  const code = edited(raftUpTo(2), [
    "=== 'election') reset",
    "=== 'election' && role !== 'leader') reset",
  ])
  expect(failureOf(code, 2).text).toMatch(/steps down without setting its election timer/)
})

// prettier-ignore
it.each<[string, RegExp, Stage, ...Edit[]]>([
  ['a message', /does not send entry 1/, 2, ['maxEntries = 3', 'maxEntries = 0'], ['  const prevLogIndex', "  send(peer, { type: 'Stats' })\n  const prevLogIndex"]],
  ['a timer', /no AppendEntries in the next/, 1, ["'heartbeat', 50)", "'heartbeat', 500); setTimer('stats', 20)"]],
  ['a catch', /vote is not defined/, 1, ['votes.add(from)', '(async () => vote.add(from))()'], ['let role', 'const quiet = (p) => p.catch(() => {})\nlet role']],
  ['a catch beside a wrong call', /votes.put is not a function/, 1, ['votes.add(from)', '(async () => votes.put(from))()'], ['let role', 'const quiet = (p) => p.catch(() => {})\nlet role']],
  ['a handled error', /^They had/, 1, ['let role', 'const p = (async () => { throw 1 })()\np.catch(() => {})\nlet role']],
  ['an error that then handles', /^They had/, 1, ['let role', 'const p = (async () => { throw 1 })()\np.then(null, () => {})\nlet role']],
  ['a second timer', /^They had/, 1, ["'heartbeat', 50)", "'heartbeatB', 50)"], ["name === 'heartbeat'", "(name === 'heartbeat' || name.startsWith('heartbeat'))"]],
  ['a saved commitIndex', /stops: The argument of persist must be/, 4, ['persist({ currentTerm, votedFor,', 'persist({ currentTerm, commitIndex,']],
  ['a comment', /^They had/, 1, ["'heartbeat', 50)", "'heartbeats', 50) /* one heartbeat each */"], ["=== 'heartbeat'", "!== 'election'"]],
])('%s that has nothing to do with it does not change the verdict', (_, text, stage, ...edits) => {
  expect(verdictOf(runCode(edited(raftUpTo(stage), ...edits), stage, 10)).text).toMatch(text)
})

it('a log that is saved too short is a mistake, and no limit', () => {
  const code = edited(correctRaft, ['votedFor, log })', 'votedFor, log: log.slice(0, -1) })'])
  expect(runCode(code, 4, 10).type).toBe('failed')
})

it('names the entries that a server skips after a restart', () => {
  const code = edited(correctRaft, ['let lastApplied = 0', 'let lastApplied = log.length - 1'])
  expect(failureOf(code, 4).text).toMatch(/has skipped index 1 since it started again/)
})

it('says that pre-votes are always refused', () => {
  const code = edited(variation('Pre-Vote with preVote'), ['!heardLeader', 'heardLeader'])
  expect(failureOf(code, 1).text).toMatch(/refuses S\d a pre-vote/)
})

describe('a pass', () => {
  // prettier-ignore
  it.each<[string, ...Edit]>([
    ['when it refuses a vote', '  if (voteGranted) {', '  resetElectionTimer(); if (voteGranted) {'],
    ['AppendEntries of an older term', '  if (term < currentTerm)', '  resetElectionTimer(); if (term < currentTerm)'],
    ['lowers a matchIndex', 'Math.max(matchIndex[from], request', 'Math.max(0, request'],
    ['lowers its commitIndex', '  commitUpTo(Math.min(', '  commitIndex = 0; commitUpTo(Math.min('],
  ])('has the note “%s” with its line', (text, from, to) => {
    const code = edited(correctRaft, [from, to])
    const codeLine = code.split('\n').findIndex((line) => line.includes(to)) + 1
    expect(verdictOf(runCode(code, 4, 40))).toMatchObject({
      result: 'passed',
      notes: [{ text: expect.stringContaining(text), codeLine }],
    })
  })

  it('of our Raft has no note, and names what it has reached', () => {
    const rare = 'a second candidate asks a voter after its crash'
    const inOneRun = verdictOf(runCode(correctRaft, 4, 0, { seeds: { from: 2, to: 2 } }))
    expect(inOneRun).toMatchObject({ missed: expect.arrayContaining([rare]) })
    expect(verdictOf(runCode(correctRaft, 4, 130))).toMatchObject({
      notes: [],
      reached: expect.arrayContaining([rare]),
    })
  })

  it('keeps the counts of lost and repeated messages out of its sentence', () => {
    const outcome = runCode(correctRaft, 4, 10)
    expect(outcome.type === 'passed' && outcome.coverage.lost).toBeGreaterThan(0)
    expect(verdictOf(outcome).text).not.toContain('message')
  })

  it('may use all of console', () => {
    const names =
      'assert clear count countReset debug dir dirxml error group groupCollapsed groupEnd info log table time timeEnd timeLog trace warn'
    const calls = names.split(' ').map((name) => `console.${name}(false)\n`)
    expect(runCode(calls.join('') + correctRaft, 4, 1).type).toBe('passed')
  })
})

// prettier-ignore
it.each<[string, ...Edit]>([
  ['which is the limit', 'candidateId: me,', "note: 'x'.repeat(2e5),"],
  ['one command as onCommand got it', 'term: currentTerm, command }', 'term: currentTerm, command: [command] }'],
  ['reads what is saved only as', 'persist({ currentTerm, votedFor, log })', 'persist({ all: [currentTerm, votedFor, log] })'],
  ['reads what is saved only as', 'persist({ currentTerm,', 'persist({ term: currentTerm,'],
  ['no snapshots', 'waiting.delete(lastApplied)', 'log = log.slice(1)'],
  ['not to itself', "send(peer, { type: 'RequestVote'", "send(me, { type: 'RequestVote'"],
  ['no clock', 'votes.add(from)', 'votes.add(from, Date.now())'],
  ['waits for a promise', '>= majority) becomeLeader()', '>= majority) new Promise(() => {}).then(becomeLeader)'],
])('calls it a limit of the workshop: %s', (text, from, to) => {
  const code = edited(correctRaft, [from, to])
  const verdict = verdictOf(runCode(code, 4, 20))
  expect(verdict).toMatchObject({ title: 'A limit of the workshop', text: expect.stringContaining(text) })
  expect(verdict.result === 'error' && lineAt(code, verdict.codeLine)).toContain(to)
})

it('calls it a limit if the log is saved without its placeholder', () => {
  const code = edited(
    correctRaft,
    ['votedFor, log })', 'votedFor, log: log.slice(1).map((entry) => ({ ...entry })) })'],
    ['let role', 'if (saved) log.unshift({ term: 0 })\nlet role'],
  )
  expect(runCode(code, 4, 10).type).toBe('limit')
})

// prettier-ignore
it.each<[string, ...Edit]>([
  ['left without any timer', "=== 'election') reset", "=== 'election' && role !== 'leader') reset"],
  ['ignores a higher term in a reply', 'message.term > currentTerm', 'message.term > currentTerm && !request'],
  ['follower becomes the leader', "  if (reply.voteGranted) votes", "  if (!reply.voteGranted) role = 'follower'\n  else votes"],
])('a pass of stage 1 has the note “%s”', (text, from, to) => {
  const counting: Edit = ["role !== 'candidate' ||", "role === 'leader' ||"]
  expect(runCode(edited(raftUpTo(1), counting, [from, to]), 1, 100)).toMatchObject({
    notes: [{ text: expect.stringContaining(text) }],
  })
})

it('keeps the output from the start of a long run', () => {
  const counting = "console.log('up')\nlet beats = 0\nlet role"
  const code = edited(
    raftUpTo(1),
    ['let role', counting],
    ["setTimer('heartbeat', 50)", "if (++beats > 210) throw 0\n  setTimer('heartbeat', 2)"],
  )
  const { moves, run } = failureOf(code, 1)
  expect(moves).toBeGreaterThan(200)
  expect(run.steps.find(({ type }) => type === 'console')).toMatchObject({ note: 'up', move: 0 })
})

it('keeps the output of the failing move after much other output', () => {
  const code = edited(
    raftUpTo(1),
    ['let role', 'for (let i = 0; i < 600; i++) console.log(i)\nlet role'],
    ["setTimer('heartbeat', 50)", "console.log('last'); throw 0"],
  )
  expect(failureOf(code, 1).run.steps.findLast(({ type }) => type === 'console')?.note).toBe('last')
})

describe('an endless run', () => {
  it('is blamed on a restart that sets no timer', () => {
    const code = edited(correctRaft, [
      '\nresetElectionTimer()',
      '\nif (!saved) resetElectionTimer()',
    ])
    const { text, codeLine } = failureOf(code, 4)
    expect(text).toContain('sets no timer when it restarts')
    expect(lineAt(code, codeLine)).toContain('if (!saved)')
  })

  it('is blamed on the first needless refusal, and not on the retries', () => {
    const code = edited(
      raftUpTo(2),
      ['term < currentTerm) return reply', 'term <= currentTerm) return reply'],
      ['nextIndex[from] !== before && nextIndex[from] < log.length', '!reply.success'],
    )
    const { text, moves, codeLines } = failureOf(code, 2)
    expect(text).toMatch(/refuses S\d's AppendEntries/)
    expect(moves).toBeLessThan(10)
    expect(codeLines.map((line) => lineAt(code, line)).join()).toContain('term <= currentTerm')
  })

  it('marks no move if its cause is unknown', () => {
    const noise = "for (let i = 0; i < 900; i++) send(peers[0], { type: 'Noise' })"
    const beat = "setTimer('heartbeat', 50)"
    const lines = verdictLines(failureOf(edited(raftUpTo(1), [beat, `${beat}\n${noise}`]), 1))
    expect(lines[0]).toContain("can't tell which move")
    expect(lines.join()).not.toContain('← here')
  })
})

it('calls a reply from a later handler a limit', () => {
  const code = edited(
    raftUpTo(1),
    ['let role', 'let later\nlet role'],
    ['const reply = (success) => send(', 'const reply = (success) => later = () => send('],
    ["  if (name === 'election') reset", "  later?.()\n  if (name === 'election') reset"],
  )
  expect(runCode(code, 1, 20)).toMatchObject({
    type: 'limit',
    message: expect.stringContaining('only while onMessage handles its request'),
  })
})
