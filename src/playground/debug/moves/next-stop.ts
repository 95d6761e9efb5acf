import { obeysAll } from '../../../core/raft/index'
import { nextEvent } from '../../../core/world/next-events'
import type { World } from '../../../core/world/world'
import { queueOf } from '../../../runtime/cluster/paused'
import { inDetail, isPartOf } from '../../story/story'
import type { StoryStep, Subject } from '../../story/story-step'
import type { PlotVersions } from '../../story/timeline/plot-data'
import { lastPlot } from '../../story/timeline/plot-versions'

/** A run up to its last known event, which may be a foreseen one. */
export interface KnownRun {
  readonly world: World
  readonly plot: PlotVersions
  readonly story: readonly StoryStep[]
}

const limits = {
  /** Running on gives up after this many of the longest election timeout, or this many events. */
  timeouts: 4,
  events: 5000,
  /** About two rounds of heartbeats. */
  quietEventsPerServer: 8,
  /** Enough for the leader to reach another follower with the same entries. */
  repairEventsPerServer: 16,
}

/** Whether a story has a step that is not `known`. One that only grows is not new until it reaches another stage. */
export function hasNewStep(
  known: readonly StoryStep[],
  story: readonly StoryStep[],
  world: World,
): boolean {
  const last = story.at(-1)
  if (last === undefined) return false
  const told = known.find(({ key }) => key === last.key)
  if (told === undefined || told.stage !== last.stage) return true
  // A write that has to wait keeps its stage. It is told again once its copies are answered.
  if (told.subject !== undefined || last.subject?.type !== 'entry') return false
  return last.isUnderWay === false && !isCopying(world, last.subject)
}

/** Whether the last step is another one, or has more to tell. */
export function hasGrown(known: readonly StoryStep[], story: readonly StoryStep[]): boolean {
  const [before, last] = [known.at(-1), story.at(-1)]
  return before?.key !== last?.key || before?.extent !== last?.extent
}

/**
 * Whether the first substep after an event may still grow: more voters may answer, or the next heartbeat may bring the
 * commit to the followers. That of a command is complete once the command has a later one.
 */
export function mayStillGrow(run: KnownRun, after: number, hasBreakpoints: boolean): boolean {
  const [next, ...later] = inDetail(run.story).filter(({ event }) => event > after)
  const step = next && run.story.findLast((each) => isPartOf(next, each))
  if (next === undefined || step === undefined) return false
  const { count, servers, rules } = run.world
  // A breakpoint's hit or a violation on the way would skip the substeps before it.
  const mayStop = hasBreakpoints || !obeysAll(rules)
  if (mayStop && later.length > 0) return false
  const isCommand = step.kind === 'command' || step.kind === 'outcome'
  const hasRepairBegun = lastPlot(run.plot).loose.some(
    ({ event }) => after < event && event < next.event,
  )
  // A command may go on in another step, whose subject has the same start.
  const isOwn = (each: StoryStep) =>
    isPartOf(each, step) || each.subject?.from === (next.subject ?? step).from
  if (isCommand && !hasRepairBegun && later.some(isOwn)) return false
  const perServer =
    step.kind === 'replacement' ? limits.repairEventsPerServer : limits.quietEventsPerServer
  const isRecent = count - next.event < perServer * Object.keys(servers).length
  return isRecent || (later.length === 0 && step.isUnderWay === true)
}

/** Whether a search for a step that began at `start` may go on from this world. */
export function isWithinLimits(start: World, world: World): boolean {
  const isLate = world.at - start.at > limits.timeouts * longestTimeout(start)
  return !isLate && world.count - start.count < limits.events && nextEvent(world) !== null
}

/** Whether entries are in flight, or a follower has some that its leader has not counted yet. */
function isCopying(world: World, { leader, index }: Extract<Subject, { type: 'entry' }>): boolean {
  const role = world.servers[leader]?.server?.raft.role
  const isInFlight = queueOf(world).some(({ message }) => {
    if ('entries' in message) return message.entries.length > 0
    if (!('matchIndex' in message) || role?.type !== 'leader') return false
    const counted = role.progress[message.from]?.matchIndex ?? 0
    return counted < index && index <= (message.matchIndex ?? 0)
  })
  return isInFlight || Object.values(world.servers).some(({ writing }) => writing !== null)
}

/** In microseconds. */
function longestTimeout({ servers, header }: World): number {
  const running = Object.values(servers).flatMap(({ server }) => server?.raft.options ?? [])
  return Math.max(...[header.options, ...running].map((options) => options.electionTimeoutMax))
}
