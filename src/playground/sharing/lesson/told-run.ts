import { shownName } from '../../../core/invariants/shown-name'
import { lastIndex, serverId, type ServerId } from '../../../core/raft/index'
import { logOf } from '../../../core/world/queries'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { InFlight, World } from '../../../core/world/world'
import { queueOf } from '../../../runtime/cluster/paused'
import { withLandedWrites } from '../../../runtime/scenario/from-run/failed-writes'
import { bootedSlot } from '../../../runtime/scenario/from-run/from-run-head'
import { byKind } from '../../../runtime/scenario/from-run/surplus'
import type { Branch } from '../../debug/debugger'
import { changeOf } from '../../story/plot/faults'
import { storyOf } from '../../story/story'
import type { StoryStep } from '../../story/story-step'
import { extendTimeline, newTimeline, withViolation } from '../../story/timeline/timeline'
import { withRepliesInOrder } from './client-replies'
import { retryDetector, serverStates } from './server-state'

/** The events of a run, and the steps of its story. */
export interface ToldRun {
  readonly first: World
  readonly steps: readonly RecordedStep[]
  readonly scenes: readonly Scene[]
}

/** One step of a story, with the world and the whole story as they were at its moment. */
export interface Scene {
  readonly step: StoryStep
  readonly world: World
  readonly story: readonly StoryStep[]
  /** Whether the step only changes how links lose, copy or delay messages. A lesson only labels them. */
  readonly isLinkRule: boolean
  /**
   * The first event, up to the next step, at which a command of this moment's logs is appended again in a higher term.
   * From there on, the logs are no longer those that the sentence counts. Infinity if there is none.
   */
  readonly retriedAt: number
  /** The servers of a lesson whose role, term, log or commit index the run doesn't have from that moment until that event or its next step. */
  differing(lesson: World): readonly ServerId[]
  /** The messages of a lesson beyond those that the run has in flight during that time. */
  readonly surplus: (lesson: World) => readonly InFlight[]
}

export function tellRun(
  first: World,
  steps: readonly RecordedStep[],
  violations: Branch['violations'],
): ToldRun {
  let timeline = newTimeline(first)
  const timelines = withRepliesInOrder(steps).map((step) => {
    timeline = extendTimeline(timeline, step)
    for (const violation of violations)
      if (violation.event === step.event)
        timeline = withViolation(timeline, step.event, shownName(violation), violation.detail)
    return timeline
  })
  const story = storyOf(timeline)
  const placeOf = (event: number) => event - first.count - 1
  const declared = declaredEntries(first, steps)
  const scenes = story.flatMap((step, i) => {
    const place = placeOf(step.event)
    const [then, world] = [timelines[place], steps[place]?.applied.world]
    if (then === undefined || world === undefined) return []
    const next = story[i + 1]
    const hasRetry = retryDetector(world)
    const upToNext = steps.slice(place, placeOf(next?.event ?? Infinity) + 1)
    const retriedAt = upToNext.find(({ applied }) => hasRetry(applied.world))?.event ?? Infinity
    const during = steps.slice(place, placeOf(Math.min(retriedAt, next?.from ?? Infinity)))
    const worlds = during.map(({ applied }) => applied.world)
    const landed = withLandedWrites(world, steps.slice(place + 1))
    const states = new Set([landed, ...worlds].flatMap((each) => serverStates(each, declared)))
    // A lesson's servers all run from its start. Real ones take a while on a busy machine.
    const isBooting = (id: ServerId) => world.servers[id]?.status === 'starting'
    const differing = (lesson: World) => {
      const shown = serverStates(lesson, declared)
      return Object.values(lesson.servers).flatMap(({ id }, n) =>
        states.has(shown[n] ?? '') || isBooting(id) ? [] : [id],
      )
    }
    const surplus = surplusOver([world, ...worlds])
    const before = steps[place - 1]?.applied.world ?? first
    const isLinkRule = changeOf(before.links, world.links) === 'rule'
    return [{ step, world, story: storyOf(then), isLinkRule, retriedAt, differing, surplus }]
  })
  return { first, steps, scenes }
}

/** Returns a function that finds the oldest messages of each kind of which a lesson has more than any of these worlds. */
function surplusOver(worlds: readonly World[]): Scene['surplus'] {
  const most = new Map<string, number>()
  for (const world of worlds)
    for (const [kind, { length }] of byKind(drawnMessages(world)))
      most.set(kind, Math.max(length, most.get(kind) ?? 0))
  return (lesson) =>
    [...byKind(drawnMessages(lesson))].flatMap(([kind, messages]) =>
      messages.slice(0, Math.max(0, messages.length - (most.get(kind) ?? 0))),
    )
}

/** The picture leaves out the messages that wait for a server which is down. */
function drawnMessages(world: World): readonly InFlight[] {
  return queueOf(world).filter(
    ({ to, isStray }) => !isStray && world.servers[serverId(to)]?.server != null,
  )
}

/** The length of the longest log that a server begins with. */
function declaredEntries(first: World, steps: readonly RecordedStep[]): number {
  const slots = Object.values(first.servers).map((slot) => bootedSlot(slot, steps))
  return Math.max(0, ...slots.map((slot) => lastIndex(logOf(slot))))
}
