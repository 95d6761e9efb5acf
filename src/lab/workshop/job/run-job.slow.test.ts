import { describe, expect, it } from 'vitest'

import { searchSize } from '../../../core/lib/testing/search-size'
import { judgeTrace } from '../../judge/traces/judge'
import { figure2Lines } from '../../../course/lesson/figure-2'
import { codeLinesOf } from '../server/code-line'
import { edited } from '../exercise-rafts'
import { type Exercise, exercises } from '../exercises'
import { limits } from '../limits'
import type { Stage } from '../protocol'
import type { Progress } from '../reports'
import { runSeed } from '../search/schedule'
import { runJob } from './run-job'
import { correctRaft, raftUpTo, stages } from '../stages'
import { compile, runCode } from '../testing/run-code'
import { correctRafts } from '../testing/variations'
import { wrongRepairs } from '../testing/wrong-repairs'
import { verdictOf } from '../verdict'

const verdict = (code: string, stage: Stage, seeds = 10) => verdictOf(runCode(code, stage, seeds))
const election = raftUpTo(1)
const lineOf = (code: string, text: string): number =>
  code.split('\n').findIndex((line) => line.includes(text)) + 1

it.each(correctRafts)('accepts a correct Raft: $name', ({ code }) => {
  // The seeds up to 100 have random faults, and most later ones have aimed faults.
  const each = searchSize({ usual: 3, nightly: 10 })
  const outcome = runCode(code, 4, 0, { seeds: { from: 101 - each, to: 100 + 3 * each } })
  expect(verdictOf(outcome).text).toMatch(/^They had/)
})

it.each(stages)(
  'stage $stage: the solution passes, and the starter fails',
  ({ stage, starter, figure2 }) => {
    expect(verdict(raftUpTo(stage), stage).result).toBe('passed')
    expect(verdict(starter, stage).result).toBe('failed')
    expect(figure2Lines.map(({ id }) => id)).toEqual(expect.arrayContaining([...figure2]))
  },
)

const wrongLineOf = ({ code, solution }: Exercise): number =>
  code.split('\n').findIndex((line, at) => line !== solution.split('\n')[at]) + 1

it.each(exercises)(
  'exercise $name fails in a short run near its wrong line, and passes when repaired',
  (exercise) => {
    const { code, solution, stage, seed } = exercise
    const outcome = runCode(code, stage, 0, { seeds: { from: seed, to: seed } })
    const found = verdictOf(outcome)
    if (outcome.type !== 'failed' || found.result !== 'failed') throw new Error(found.title)
    expect(found.moves).toBeLessThanOrEqual(30)
    const distances = found.codeLines.map((line) => Math.abs(line - wrongLineOf(exercise)))
    expect(Math.min(...distances)).toBeLessThanOrEqual(2)
    expect(judgeTrace(outcome.trace).finding?.rule).toBe(found.rule)
    expect(runCode(solution, stage, 0, { replay: outcome.schedule }).type).toBe('passed')
  },
)

it.each(exercises)('exercise $name refuses the tempting wrong answers', (exercise) => {
  const { name, code, solution, stage } = exercise
  const fails = (text: string, seeds: number) => {
    const setting = { program: compile(text), stage }
    return Array.from({ length: seeds }).some((_, at) => runSeed(setting, at + 1).failure !== null)
  }
  const passing = wrongRepairs[name]?.filter(
    (answer) =>
      !fails(
        code
          .split('\n')
          .with(wrongLineOf(exercise) - 1, answer)
          .join('\n'),
        500,
      ),
  )
  expect(passing).toEqual([])
  expect(fails(solution, searchSize({ usual: 15, nightly: 120 }))).toBe(false)
})

it('gives the same outcome again, and replays the last failure before any seed', () => {
  const code = edited(election, [' && isFree', ''])
  const outcome = runCode(code, 1, 10)
  if (outcome.type !== 'failed') throw new Error(outcome.type)
  expect(runCode(code, 1, 10)).toEqual(outcome)
  expect(runCode(code, 1, 0, { replay: outcome.schedule })).toEqual({
    ...outcome,
    isReplay: true,
    passed: 0,
  })
})

describe('a stuck run names the duty', () => {
  const ticking = correctRafts.find(({ name }) => name === 'ticking.js')?.code ?? ''
  it.each<[string, string, Stage, string, string]>([
    [
      'leads with no timer|sends S\\d no AppendEntries',
      election,
      1,
      "  setTimer('heartbeat', 50)\n",
      '',
    ],
    [
      'does not restart its election timer',
      election,
      1,
      "'follower'\n  resetElectionTimer()",
      "'follower'",
    ],
    ['2 of 3 votes', election, 1, 'becomeLeader()\n}', ';\n}'],
    ['still has votedFor', election, 1, '    votedFor = null\n', ''],
    [
      'does not store entry 1',
      raftUpTo(2),
      2,
      'if (index === log.length) log.push(entry)',
      'return',
    ],
    ['does not send \\{ id, result', raftUpTo(3), 3, 'asked?.id === command.id', 'false'],
    // It has no election timer, sends commands late and steps down by itself, and none of that is the cause.
    [
      'leaves commitIndex at 0',
      ticking,
      3,
      'commitThrough(Math.min(message.leaderCommit, matched));',
      '',
    ],
  ])('%s', (duty, code, stage, from, to) => {
    expect(verdict(edited(code, [from, to]), stage)).toMatchObject({
      title: 'Stuck',
      text: expect.stringMatching(duty),
    })
  })
})

describe('mistakes in using the interface', () => {
  it.each([
    ['votes.add(from)', 'votes.push(from)', 'throws: TypeError'],
    [
      'candidateId: me, ...last',
      'candidateId: me',
      'lastLogIndex in RequestVote must be a whole number from 0, but is undefined',
    ],
    ["setTimer('heartbeat', 50)", 'setTimeout(sendHeartbeats, 50)', 'Use setTimer(name, ms)'],
    ["setTimer('heartbeat', 50)", "for (;;) setTimer('heartbeat', 50)", 'Is this an endless loop?'],
    ["setTimer('heartbeat', 50)", "setTimer('heartBeat', 50)", "waits for 'heartbeat'"],
    ["type: 'RequestVoteReply'", "type: 'RequestVoteResponse'", "must be 'RequestVoteReply'"],
    ["  role = 'leader'", "  role = 'Leader'", "role must be 'follower'"],
    ['votes.add(from)', '(async () => vote.add(from))()', 'ReferenceError: vote is not defined'],
  ])('%s as %s', (from, to, text) => {
    const code = edited(election, [from, to])
    expect(verdict(code, 1)).toMatchObject({
      title: 'Exception',
      text: expect.stringContaining(text),
      codeLine: lineOf(election, from),
      why: null,
    })
  })

  it('a file without a name, or that throws at once, cannot be run', () => {
    expect(runCode('let role', 1, 1)).toMatchObject({
      type: 'error',
      message: expect.stringContaining('must define currentTerm'),
    })
    expect(runCode(`\nnothing()\n${election}`, 1, 1)).toMatchObject({ type: 'error', line: 2 })
  })

  it('messages without end are a failure', () => {
    const code = edited(
      election,
      ['  reply(true)', '  for (const _ of peers) reply(true)'],
      [
        "  if (message.type === 'RequestVote')",
        "  if (message.success && role === 'leader') sendAppendEntries(from)\n  if (message.type === 'RequestVote')",
      ],
    )
    expect(verdict(code, 1).title).toBe('Too many messages')
  })
})

it('shows console.log with its line, up to the limit', () => {
  const code = `for (let i = 0; i < 300; i++) console.log(me, new Set([i]))\n${edited(election, [' && isFree', ''])}`
  const found = verdict(code, 1)
  const printed =
    found.result === 'failed' ? found.run.steps.filter(({ type }) => type === 'console') : []
  expect(printed[0]).toMatchObject({ note: 'S1 [0]', codeLine: 1, move: 0 })
  expect(printed).toHaveLength(limits.consoleLines + 1)
})

it('reports each handler before it runs, if asked', () => {
  const reports: Progress[] = []
  runJob(
    compile(correctRaft),
    { stage: 1, seeds: { from: 3, to: 3 }, reportsMoves: true },
    (each) => reports.push(each),
  )
  expect(new Set(reports.map(({ move }) => move?.handler))).toEqual(
    new Set([undefined, 'the top-level code', 'onTimeout', 'onMessage']),
  )
})

it.each([
  ['V8', (file: string, line: number) => `    at send (${file}:${line}:7)`],
  ['Firefox', (file: string, line: number) => `boot/<@${file}:${line}:7`],
  ['WebKit', (file: string, line: number) => `global code@${file}:${line}:7`],
])("finds the learner's line in a stack of %s", (_, frame) => {
  const errorAt = (...lines: number[]): Error =>
    Object.assign(new Error(), {
      stack: lines.map((line) => frame('blob:null/1f', line)).join('\n'),
    })
  const program = { ...compile(''), first: errorAt(3), last: errorAt(50) }
  expect(codeLinesOf(errorAt(900, 12, 30), program)).toEqual([10, 28])
  expect(codeLinesOf(errorAt(900, 50), program)).toEqual([])
})
