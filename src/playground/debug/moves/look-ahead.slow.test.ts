import { expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { plainHeader } from '../../../core/world/testing/header'
import type { Cluster } from '../../../runtime/cluster/cluster'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { shownBranch } from '../../store/debug-store'
import { inDetail, storyOf } from '../../story/story'
import { crashLeader, put, randomActs } from '../../testing/acted-run'
import type { Debugger, DebugState } from '../debugger'
import { openDebugger } from '../open-debugger'

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)
const openCluster = (seed: number) => openSimulatedCluster({ ...plainHeader, servers, seed })
const shown = (debug: Debugger) => debug.state().moment?.event ?? shownBranch(debug.state()).length

async function steps(debug: Debugger, count: number): Promise<void> {
  for (let i = 0; i < count; i++) await debug.request({ type: 'step' })
}

async function perform(debug: Debugger, act: typeof crashLeader): Promise<void> {
  // A command resolves only when it is answered, and the simulated cluster does all else within this task.
  debug.request(act(await debug.worldAt(shown(debug), debug.state().live))).catch(() => {})
  await new Promise((resolve) => setTimeout(resolve))
}

/** The story caches its steps, so a move gets these same objects. */
function eraseWords(state: DebugState): void {
  for (const step of storyOf(shownBranch(state).timeline))
    Object.assign(step, { title: '', sentence: '' })
}

it('Next needs no word of the story', async () => {
  async function stops(isBlank: boolean) {
    const debug = openDebugger(openCluster(1))
    if (isBlank) debug.watch(eraseWords)
    const found = []
    await steps(debug, 80)
    for (const act of randomActs(1)) {
      await perform(debug, act)
      for (let presses = 0; presses < 2; presses++) {
        await debug.move('nextStep')
        found.push([shown(debug), debug.state().ranOn?.hasStep])
      }
    }
    return found
  }
  expect(await stops(true)).toEqual(await stops(false))
})

it.each([
  { name: 'a write', act: put('2') },
  { name: 'an election', act: crashLeader },
])('looks ahead again if the servers do something else in $name', async ({ act }) => {
  const cluster = openCluster(1)
  let isDisturbing = false
  /** Each step also reports the servers' hashes, which no copy foresees. */
  const disturbed: Cluster = {
    ...cluster,
    async request(asked) {
      const result = await cluster.request(asked)
      if (isDisturbing) await cluster.verify()
      return result
    },
  }
  const debug = openDebugger(disturbed)
  await steps(debug, 80)
  await perform(debug, put('1'))
  await steps(debug, 80)
  await perform(debug, act)
  const start = shown(debug)
  isDisturbing = true
  const stops = []
  while (stops.length < 4) {
    await debug.move('nextSubstep')
    stops.push(shown(debug))
    const later = await debug.events(shown(debug) + 1, Infinity)
    expect(later.map(({ record }) => record.type)).not.toContain('advance')
  }
  isDisturbing = false
  await steps(debug, 80)
  const substeps = inDetail(storyOf(shownBranch(debug.state()).timeline)).map(({ event }) => event)
  expect(stops).toEqual(substeps.filter((event) => event > start).slice(0, stops.length))
})
