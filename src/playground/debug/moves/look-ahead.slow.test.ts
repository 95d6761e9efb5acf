import { expect, it, vi } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { plainHeader } from '../../../core/world/testing/header'
import type { Cluster } from '../../../runtime/cluster/cluster'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { shownBranch } from '../../store/debug-store'
import { inDetail, storyOf } from '../../story/story'
import type { StoryStep } from '../../story/story-step'
import { crashLeader, put, randomActs } from '../../testing/acted-run'
import type { Debugger } from '../debugger'
import { openDebugger } from '../open-debugger'

const wording = vi.hoisted(() => ({ isBlank: false }))

vi.mock(import('../../story/story'), async (importOriginal) => {
  const story = await importOriginal()
  const worded = (steps: readonly StoryStep[]) =>
    wording.isBlank ? steps.map((step) => ({ ...step, title: '', sentence: '' })) : steps
  return {
    ...story,
    storyOf: (timeline) => worded(story.storyOf(timeline)),
    inDetail: (steps) => worded(story.inDetail(steps)),
  }
})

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

it.each(['nextStep', 'nextSubstep'] as const)('%s needs no word of the story', async (move) => {
  async function stops(isBlank: boolean) {
    wording.isBlank = isBlank
    const debug = openDebugger(openCluster(1))
    const found = []
    await steps(debug, 80)
    for (const act of randomActs(1)) {
      await perform(debug, act)
      for (let presses = 0; presses < 2; presses++) {
        await debug.move(move)
        found.push([shown(debug), debug.state().ranOn?.hasStep])
      }
    }
    return found
  }
  expect(await stops(true)).toEqual(await stops(false))
})

it('looks ahead again if the servers do something else', async () => {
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
  await perform(debug, crashLeader)
  isDisturbing = true
  await debug.move('nextSubstep')
  const [stop, { length }] = [shown(debug), shownBranch(debug.state())]
  const crash = storyOf(shownBranch(debug.state()).timeline).find(({ kind }) => kind === 'fault')
  expect(await debug.events(stop + 1, length)).not.toContainEqual(
    expect.objectContaining({ record: expect.objectContaining({ type: 'advance' }) }),
  )
  isDisturbing = false
  await steps(debug, 80)
  const substeps = inDetail(storyOf(shownBranch(debug.state()).timeline))
  expect(substeps.find(({ event }) => event > (crash?.event ?? Infinity))?.event).toBe(stop)
})
