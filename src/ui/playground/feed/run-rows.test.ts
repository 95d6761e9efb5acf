import { beforeAll, describe, expect, it } from 'vitest'

import { simulatedSteps } from '../../../runtime/sim/testing/simulated-steps'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import type { Debugger } from '../../../playground/debug/debugger'
import { openDebugger } from '../../../playground/debug/open-debugger'
import type { TimelineMark } from '../../../playground/debug/timeline/mark'
import { append, emptyList } from '../../../core/lib/persistent-list'
import { s1, s2, s3 } from '../../../core/server/testing/servers'
import { shownBranch } from '../../../playground/store/debug-store'
import { plainHeader } from '../../../core/world/testing/header'
import type { ServerId } from '../../../core/raft/index'
import { readDetails, summaryOf } from './row-sentences'
import { runRows, type RowSource, type RunRow } from './run-rows'

const whole = { last: Infinity, cursor: Infinity, later: 200, older: 40, unfolded: new Map() }

describe('the rows of a partition with writes on both sides', () => {
  let debug: Debugger
  const rowsAt = (cursor: number) =>
    runRows(shownBranch(debug.state()).timeline, { ...whole, cursor }).rows

  async function linesOf(row: RunRow, isOpen = false): Promise<string[]> {
    const isRead = isOpen || row.type === 'mark'
    const lines = isRead ? await readDetails(debug, debug.state().shown, row) : [summaryOf(row)]
    return lines.map(({ sentence }) => `${sentence.subject} ${sentence.text}`)
  }

  async function steps(count: number): Promise<void> {
    for (let i = 0; i < count; i++) await debug.request({ type: 'step' })
  }

  function put(value: string, server: ServerId) {
    const as = { client: 'A', serial: Number(value) }
    return debug.request({ type: 'put', key: 'x', value, server, mode: null, as })
  }

  beforeAll(async () => {
    debug = openDebugger(openSimulatedCluster(plainHeader))
    await debug.request({ type: 'timeout', server: s1, timer: 'election' })
    await steps(20)
    await debug.request({ type: 'partition', groups: [[s1], [s2, s3]] })
    await put('1', s1)
    await debug.request({ type: 'timeout', server: s2, timer: 'election' })
    await steps(30)
    await debug.request({ type: 'heal', from: null, to: null })
    await steps(450)
  })

  it('tell the story, with one row for an election and one for the replaced entry', async () => {
    const lines = await Promise.all(rowsAt(Infinity).map((row) => linesOf(row)))
    expect(lines.flat().toReversed()).toEqual([
      'Election: S1 becomes the leader of term 1',
      'S1 commits index 1: stored on 2 of 3',
      'The network is partitioned: S1 | S2 S3',
      'S1 adds index 2 to its log in term 1: put x=1',
      'Election: S2 becomes the leader of term 2',
      'S2 commits index 2: stored on 2 of 3',
      'The network is whole again: every link is healed',
      'S1 steps down as leader: S2 is in term 2',
      'S1 replaces index 2: it had term 1 there, the leader has term 2',
    ])
  })

  it('are the same at every moment', () => {
    for (const cursor of [0, 30, 400]) expect(rowsAt(cursor)).toEqual(rowsAt(Infinity))
  })

  it('open an election to its votes', async () => {
    const [election] = rowsAt(Infinity).filter(({ type }) => type === 'election')
    expect(election && (await linesOf(election, true))).toEqual([
      'S2 leads term 2 with 2 of 3 votes',
      'S3 votes for S2 in term 2: both logs end at (1, t1)',
      'S2 becomes a candidate in term 2 and votes for itself',
    ])
  })
})

describe('the rows of a long run under load', () => {
  const listOf = <T>(length: number, itemAt: (i: number) => T) =>
    append(
      emptyList<T>(),
      Array.from({ length }, (_, i) => itemAt(i)),
    )
  /** A cut every 10,000 events; a command and a commit every 100. */
  const source: RowSource = {
    marks: listOf(100, (i): TimelineMark => ({ type: 'cut', event: i * 10_000 + 1 })),
    asked: listOf(10_000, (i) => i * 100 + 10),
    commits: listOf(10_000, (i) => i * 100 + 20),
    violations: [],
  }

  it('fold older commands and commits, so that the last fault stays near the top', () => {
    const { rows, hasOlder } = runRows(source, whole)
    expect(rows.slice(7, 10)).toMatchObject([
      { type: 'mark', event: 999_610 },
      { type: 'fold', from: 990_001, commands: 96, commits: 96 },
      { type: 'mark', mark: { type: 'cut' } },
    ])
    expect([rows.length, hasOlder]).toEqual([40, true])
    const unfolded = new Map([[990_001, 40]])
    const opened = runRows(source, { ...whole, older: 100, unfolded }).rows
    expect(opened[48]).toMatchObject({ type: 'fold', commands: 76, commits: 76 })
  })

  it('are a bounded number around the cursor', () => {
    const { rows, hasLater, hasOlder } = runRows(source, { ...whole, cursor: 500_001 })
    expect([rows.length, hasLater, hasOlder]).toEqual([240, true, true])
    expect(rows[200]).toMatchObject({ event: 500_001 })
  })
})

it('counts the commands of a step that it does not list', async () => {
  const [step] = simulatedSteps(1, 400).flatMap(({ record, ...rest }) => {
    const submit =
      record.type === 'clientStep' && record.inputs.find(({ type }) => type === 'submit')
    return submit
      ? { ...rest, record: { ...record, inputs: Array.from({ length: 8 }, () => submit) } }
      : []
  })
  const row = { type: 'mark', event: 1, mark: { type: 'asked', event: 1 } } as RunRow
  const rows = await readDetails({ events: async () => (step ? [step] : []) }, 'main', row)
  expect(rows.map(({ sentence }) => sentence.text).slice(3)).toEqual([
    'sends 5 more commands in this step',
  ])
})
