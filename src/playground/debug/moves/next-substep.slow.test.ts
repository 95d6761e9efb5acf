import { expect, it } from 'vitest'

import { searchSeeds } from '../../../core/lib/testing/search-size'
import { defaultRaftOptions, paperOptions, serverId } from '../../../core/raft/index'
import type { Request } from '../../../core/world/request'
import { plainHeader } from '../../../core/world/testing/header'
import type { World } from '../../../core/world/world'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { shownBranch } from '../../store/debug-store'
import { inDetail, storyOf } from '../../story/story'
import {
  crashLeader,
  cutOffTwo,
  heal,
  leader,
  put,
  randomActs,
  read,
  restart,
} from '../../testing/acted-run'
import { openDebugger } from '../open-debugger'

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)

/** A paused cluster with a leader, in which a user acts and presses Next in detail. */
async function pausedSandbox(seed: number) {
  const options = seed % 3 === 0 ? { ...paperOptions, sticky: true } : defaultRaftOptions
  const debug = openDebugger(openSimulatedCluster({ ...plainHeader, servers, seed, options }))
  const shown = () => debug.state().moment?.event ?? shownBranch(debug.state()).length
  const substepsSince = (start: number) =>
    inDetail(storyOf(shownBranch(debug.state()).timeline))
      .filter(({ event }) => start < event && event <= shown())
      .map(({ event, sentence }) => `${event} ${sentence}`)
  for (let i = 0; i < 80; i++) await debug.request({ type: 'step' })

  /** Returns what Next has told, and what Back would now tell of the same events. */
  return async (act: (world: World) => Request, presses: number) => {
    // A command resolves only when it is answered, and the simulated cluster does all else within this task.
    debug.request(act(await debug.worldAt(shown(), debug.state().live))).catch(() => {})
    await new Promise((resolve) => setTimeout(resolve))
    const start = shown()
    const byNext: string[] = []
    while (byNext.length < presses) {
      const before = shown()
      await debug.move('nextSubstep')
      const told = substepsSince(before).at(-1)
      if (told === undefined) break
      byNext.push(told)
    }
    return { byNext, byBack: substepsSince(start) }
  }
}

it.each([1, 2, 3])('tells a read that overlaps a write as Back will, seed %i', async (seed) => {
  const play = await pausedSandbox(seed)
  await play(put('1'), 10)
  await play(put('7'), 1)
  const { byNext, byBack } = await play(read, 12)
  expect(byNext).toEqual(byBack)
  expect(byNext).toMatchSnapshot()
})

it.each([1, 2, 3])('tells a retry after a partition as Back will, seed %i', async (seed) => {
  const play = await pausedSandbox(seed)
  await play(put('1'), 10)
  await play(cutOffTwo, 0)
  const waiting = await play(put('3'), 20)
  expect(waiting.byNext).toEqual(waiting.byBack)
  expect(waiting.byNext).toMatchSnapshot()
  const healed = await play(heal, 12)
  expect(healed.byNext).toEqual(healed.byBack)
})

it.each([1, 2, 3])('tells a write whose leader crashes as Back will, seed %i', async (seed) => {
  const play = await pausedSandbox(seed)
  await play(put('1'), 10)
  await play(put('2'), 1)
  const { byNext, byBack } = await play(crashLeader, 20)
  expect(byNext).toEqual(byBack)
  expect(byNext.filter((each) => each.includes('from an earlier term'))).toHaveLength(1)
})

it.each([2, 3])('tells how a retry finds the new leader, seed %i', async (seed) => {
  const play = await pausedSandbox(seed)
  await play(put('1'), 10)
  await play(put('2'), 1)
  const { byNext } = await play(crashLeader, 20)
  // Each server that the client turns to is the subject of the next substep.
  expect(byNext.join(' ')).toMatch(/to (S\d)\. \d+ \1 .* to (S\d)\. \d+ \2 /u)
  expect(byNext).toMatchSnapshot()
})

const crashAnother = (world: World): Request => {
  const server = servers.find((id) => world.servers[id]?.server) ?? expect.unreachable()
  return { type: 'crash', server, fault: null }
}

it.each([6, 21, 30, 2])('explains the terms after a majority was down, seed %i', async (seed) => {
  const play = await pausedSandbox(seed)
  await play(put('1'), 10)
  await play(crashLeader, 0)
  await play(crashAnother, 0)
  await play(crashAnother, 4)
  await play(restart, 0)
  await play(restart, 0)
  expect((await play(restart, 14)).byNext).toMatchSnapshot()
})

it('tells once that a leader without a majority appends a retry', async () => {
  const play = await pausedSandbox(3)
  await play(put('1'), 10)
  await play(cutOffTwo, 0)
  const { byNext, byBack } = await play(
    (world) => ({ type: 'put', key: 'x', value: '2', server: leader(world), mode: null, as: null }),
    20,
  )
  expect(byNext).toEqual(byBack)
  expect(byNext.filter((each) => each.includes('appends it again'))).toHaveLength(1)
})

// Back may tell less, because elections that fail alike become one step.
it.each([...searchSeeds({ usual: 2, nightly: 6 }), 10, 14])(
  'skips no substep among random acts, seed %i',
  async (seed) => {
    const play = await pausedSandbox(seed)
    for (const [i, act] of randomActs(seed).entries()) {
      const { byNext, byBack } = await play(act, i % 2 === 0 ? (seed + i) % 4 : 9)
      expect(byNext).toEqual(expect.arrayContaining(byBack))
    }
  },
)
