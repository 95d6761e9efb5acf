import { readFileSync } from 'node:fs'

import { describe, expect, it } from 'vitest'

import { plainHeader } from '../../core/world/testing/header'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import type { Debugger } from '../debug/debugger'
import { openDebugger } from '../debug/open-debugger'
import { createClusterStore } from '../store/cluster-store'
import { raftDebug, type RaftDebug } from './raft-debug'
import { createRaftApi, type RaftApi } from './window-raft'

/** Every function of `raft.debug` in release 4637d8b6, with its number of parameters. This list never changes. */
const parameterCounts = {
  addFork: 3,
  backToOwn: 0,
  backToPresent: 0,
  backToSandbox: 0,
  byLesson: 1,
  caughtUp: 0,
  close: 0,
  diskChanges: 1,
  events: 3,
  foresee: 1,
  fork: 0,
  forkAsOwn: 0,
  goTo: 3,
  load: 2,
  markMistake: 2,
  markOwnWork: 1,
  move: 2,
  open: 1,
  pauseAt: 1,
  playNextStep: 2,
  readDisk: 1,
  readRecords: 3,
  recording: 3,
  rename: 2,
  replayWithout: 2,
  request: 1,
  requestLive: 1,
  resume: 0,
  runBackUntil: 1,
  runUntil: 1,
  setBreakpoints: 1,
  settled: 0,
  state: 0,
  stopRunning: 0,
  subscribe: 1,
  verify: 0,
  watch: 1,
  worldAt: 2,
  worldNow: 0,
} satisfies Record<keyof RaftDebug, number>

function openRaft(): { raft: RaftApi; cluster: Debugger } {
  const cluster = openDebugger(openSimulatedCluster(plainHeader))
  return { raft: createRaftApi(cluster, createClusterStore(cluster)), cluster }
}

describe('raft.debug', () => {
  it('has the released names and no others, whatever the debugger gains', () => {
    const { cluster } = openRaft()
    const grown = { ...cluster, internal: () => {} }
    const { debug } = createRaftApi(grown, createClusterStore(cluster))
    expect(Object.keys(debug).toSorted()).toEqual(Object.keys(parameterCounts))
  })

  // The debugger has no counterpart of these two.
  const ownFunctions = ['backToSandbox', 'markOwnWork']
  it.each(Object.entries(parameterCounts).filter(([name]) => !ownFunctions.includes(name)))(
    '%s forwards its %i parameters and its result',
    (name, count) => {
      const echo = { watch() {}, [name]: (...given: unknown[]) => given } as unknown as Debugger
      const forward: (...given: unknown[]) => unknown = Reflect.get(raftDebug(echo), name)
      const given = [{ type: 'pause' }, 'second', 'third', 'fourth']
      const added = name === 'move' ? ['script'] : []
      expect(forward(...given)).toEqual([...given.slice(0, count), ...added])
    },
  )

  it('backToSandbox continues the latest fork of the own cluster, past a scenario', async () => {
    const { raft } = openRaft()
    await raft.debug.request({ type: 'step' })
    await raft.debug.fork()
    const { live } = raft.debug.state()
    await raft.scenario('cluster S1')
    await raft.debug.backToSandbox()
    expect(raft.debug.state()).toMatchObject({ live, shown: live, moment: null })
  })

  it.each([true, false])(
    'backToSandbox goes to a fork of another run only after markOwnWork: %s',
    async (isMarked) => {
      const { raft } = openRaft()
      await raft.scenario('cluster S1\ntimeout S1\nsettle')
      if (isMarked) raft.debug.markOwnWork(raft.debug.state().live)
      await raft.debug.fork()
      const { live, own } = raft.debug.state()
      await raft.debug.backToSandbox()
      expect(raft.debug.state().live).toBe(isMarked ? live : own)
    },
  )

  it('works through functions that were taken before a scenario began', async () => {
    const { raft } = openRaft()
    const { state, rename } = raft.debug
    await raft.scenario('cluster S1')
    rename(state().shown, 'mine')
    expect(raft.where().branches.map(({ name }) => name)).toEqual(['main', 'mine'])
  })
})

describe('moves through a run of real servers', () => {
  const link = readFileSync('src/playground/testing/partition-demo.link.txt', 'utf8')

  // The scripts' events are those of release 4acd1c23, and the screen's those of 4637d8b6.
  it.each([
    { to: 'next', times: 40, from: 0, script: 46, screen: 53 },
    { to: 'previous', times: 10, from: 53, script: 43, screen: 38 },
    { to: 'nextMilestone', times: 1, from: 0, script: 13, screen: 14 },
  ] as const)(
    '$to × $times leads to $script for raft.move, and to $screen on the screen',
    async ({ to, times, from, script, screen }) => {
      const { raft, cluster } = openRaft()
      await raft.open(link)
      const ends: number[] = []
      for (const move of [raft.move, raft.debug.move, cluster.move]) {
        await raft.goTo(from)
        for (let i = 0; i < times; i++) await move(to)
        ends.push(raft.where().event)
      }
      expect(ends).toEqual([script, script, screen])
    },
  )
})
