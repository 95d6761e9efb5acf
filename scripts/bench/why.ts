import { paperOptions } from '../../src/core/raft/index'
import { chainOf } from '../../src/playground/debug/why/chain'
import { storyOf } from '../../src/playground/story/story'
import { extendTimeline, newTimeline } from '../../src/playground/story/timeline/timeline'
import {
  crashLeader,
  cutOffTwo,
  heal,
  playActs,
  put,
  restart,
} from '../../src/playground/testing/acted-run'
import { atMost, type Result } from './runner'

/** At a twentieth of real speed, this many rounds of six acts take 45 minutes. */
const rounds = 28

/** Asks Why of every step of a lecture's run, and measures the slowest chain and the longest time without a pause. */
export async function why(): Promise<Result[]> {
  const round = [crashLeader, put('1'), restart, cutOffTwo, put('2'), heal]
  const acts = Array.from({ length: rounds }, () => round).flat()
  const { first, steps } = await playActs(acts, 1, paperOptions)
  const timeline = steps.reduce(extendTimeline, newTimeline(first))
  const source = {
    events: async (from: number, to: number) =>
      steps.slice(from - first.count - 1, to - first.count),
    worldAt: async (event: number) => steps[event - first.count - 1]?.applied.world ?? first,
  }
  const story = storyOf(timeline)
  let [slowestMs, longestSliceMs] = [0, 0]
  for (const { event, whyEvent = event } of story) {
    const began = performance.now()
    let sliceBegan = began
    const onSlice = () => {
      longestSliceMs = Math.max(longestSliceMs, performance.now() - sliceBegan)
      sliceBegan = performance.now()
    }
    await chainOf(source, { id: 'main', timeline, earliest: first.count }, whyEvent, null, {
      onSlice,
    })
    onSlice()
    slowestMs = Math.max(slowestMs, performance.now() - began)
  }
  return [
    `${story.length} steps in ${steps.length} events`,
    atMost('the slowest chain', slowestMs, 1000, 'ms'),
    atMost('the longest time without a pause', longestSliceMs, 100, 'ms'),
  ]
}
