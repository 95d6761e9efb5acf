import { obeysAll } from '../../../core/raft/index'
import { nextEvent } from '../../../core/world/next-events'
import type { World } from '../../../core/world/world'
import { queueOf } from '../../../runtime/cluster/paused'
import { afterMs, frameMs } from '../../../runtime/cluster/task-queue'
import { isAtPause } from '../debugger'
import type { DebuggerContext } from '../debugger-context'
import { inDetail, isPartOf, stepAt, storyOf } from '../../story/story'
import type { StoryStep, Subject } from '../../story/story-step'
import { lastPlot } from '../../story/timeline/plot-versions'
import { eventTimeOf } from '../../story/timeline/timeline'
import { eventBetweenSteps } from './between-steps'
import { isCommitSpreading } from './commit-spreading'
import type { Travel } from './go-to'
import { stepWhile } from './run-until'
import { paceOf } from './step-pace'

/** The playing of one step. Another move cuts it short: it jumps to the step, or leaves the view where it is. */
export interface Playing {
  cut: 'jump' | 'leave' | null
}

export interface NextOptions {
  readonly playing: Playing | null
  readonly finishesCommit: boolean | undefined
}

const limits = {
  /** Only the last events before a step are played. */
  playedEvents: 300,
  /** Running on gives up after this many of the longest election timeout, or this many events. */
  timeouts: 4,
  events: 5000,
  /** About two rounds of heartbeats. */
  quietEventsPerServer: 8,
  /** Enough for the leader to reach another follower with the same entries. */
  repairEventsPerServer: 16,
}
/** Enough events to hold a change of links, and nine servers and their clients that apply it. */
const recentEvents = 32

/** Goes to the next step or substep of the story. After the last one, the live branch runs on until it has a new step. */
export async function nextStep(
  context: DebuggerContext,
  travel: Travel,
  isDetailed: boolean,
  { playing, finishesCommit }: NextOptions,
): Promise<void> {
  const { count } = context.shownWorld()
  const step = shownStory(context, isDetailed).find(({ event }) => event > count)
  const isLive = context.state().shown === context.live
  if (step === undefined && isLive) travel.backToPresent()
  // If time goes on, the user has only looked back.
  const canRunOn = isLive && !context.isRunning
  // A user who has gone back only returns. At a pause, what follows has not been shown yet.
  const isOpen = step === undefined || (isAtPause(context.state()) && mayStillGrow(context, count))
  if (canRunOn && isDetailed && isOpen) await runOnToSubstep(context, travel, playing)
  else if (step !== undefined) await goToStep(context, travel, step, playing)
  else if (canRunOn) await runOn(context, false, finishesCommit)
}

/**
 * Whether the first substep after an event may still grow: more voters may answer, or the next heartbeat may bring the
 * commit to the followers. That of a command is complete once the command has a later one. The servers stop there,
 * because a script might otherwise get a reply whose events the next request drops.
 */
function mayStillGrow(context: DebuggerContext, after: number): boolean {
  const [next, ...later] = shownStory(context, true).filter(({ event }) => event > after)
  const step = next && shownStory(context, false).findLast((each) => isPartOf(next, each))
  if (next === undefined || step === undefined) return false
  const { count, servers, rules } = context.tree.last(context.live)
  // A breakpoint's hit or a violation on the way would skip the substeps before it.
  const mayStop = context.breakpointState.isLooking() || !obeysAll(rules)
  if (mayStop && later.length > 0) return false
  const isCommand = step.kind === 'command' || step.kind === 'outcome'
  const { loose } = lastPlot(context.tree.branch(context.live).timeline.plot)
  const hasRepairBegun = loose.some(({ event }) => after < event && event < next.event)
  // A command may go on in another step, whose subject has the same start.
  const isOwn = (each: StoryStep) =>
    isPartOf(each, step) || each.subject?.from === (next.subject ?? step).from
  if (isCommand && !hasRepairBegun && later.some(isOwn)) return false
  const perServer =
    step.kind === 'replacement' ? limits.repairEventsPerServer : limits.quietEventsPerServer
  const isRecent = count - next.event < perServer * Object.keys(servers).length
  return isRecent || (later.length === 0 && step.isUnderWay === true)
}

/**
 * A substep is complete only once the next one has begun, and those of a repair are known only with their step. So the
 * view stays while the servers run on, and then goes to the first new one. A request there drops the events after it.
 */
async function runOnToSubstep(
  context: DebuggerContext,
  travel: Travel,
  playing: Playing | null,
): Promise<void> {
  if (context.state().moment === null) await travel.hold()
  const { count } = context.shownWorld()
  await runOn(context, true)
  const { moment, stop } = context.state()
  if (moment?.event !== count) return
  const next = shownStory(context, true).find(({ event }) =>
    stop === null ? event > count : event === stop.event,
  )
  // The events after a violation are evidence, so no request may drop them.
  if (next !== undefined && stop?.breakpoint.type !== 'violation')
    await goToStep(context, travel, next, playing)
  else if (playing?.cut !== 'leave') travel.backToPresent()
}

/** Goes to the step before the one that is told, and from the first step to the start. */
export async function previousStep(
  context: DebuggerContext,
  travel: Travel,
  isDetailed: boolean,
): Promise<void> {
  const state = context.state()
  const story = shownStory(context, isDetailed)
  const { count } = context.shownWorld()
  const { earliest } = context.tree.branch(state.shown)
  const current = stepAt(story, count)
  const first = Math.max(earliest + 1, count - recentEvents)
  const recent = await context.tree.events(state.shown, first, count)
  const isBetween = eventBetweenSteps(state, story[current], recent) !== null
  // Next has run past the last step, and has found no other.
  const isQuiet = state.moment === null && state.ranOn?.event === count && !state.ranOn.hasStep
  const isPastLast = isQuiet && story[current]?.event !== count
  await travel.goTo(story[isBetween || isPastLast ? current : current - 1]?.event ?? earliest)
}

function shownStory({ tree, state }: DebuggerContext, isDetailed: boolean): readonly StoryStep[] {
  const story = storyOf(tree.branch(state().shown).timeline)
  return isDetailed ? inDetail(story) : story
}

async function goToStep(
  context: DebuggerContext,
  travel: Travel,
  step: StoryStep,
  playing: Playing | null,
): Promise<void> {
  if (playing === null) return travel.goTo(step.event)
  const { shown } = context.state()
  const live = context.live
  const first = Math.max(
    context.shownWorld().count,
    step.from - 1,
    step.event - limits.playedEvents,
  )
  context.change({ playingTo: step.event })
  try {
    const events = await context.tree.events(shown, Math.max(1, first), step.event)
    const times = events.map(({ applied }) => eventTimeOf(applied.world))
    const pace = paceOf(times, context.state().speed || undefined)
    const began = performance.now()
    while (playing.cut === null && live === context.live) {
      const place = pace(performance.now() - began)
      if (place === null) break
      await travel.goTo(place.event, shown, place.at)
      await afterMs(frameMs)
    }
    if (playing.cut !== 'leave' && live === context.live) await travel.goTo(step.event, shown)
  } finally {
    context.change({ playingTo: null })
  }
}

async function runOn(
  context: DebuggerContext,
  isDetailed: boolean,
  finishesCommit = false,
): Promise<void> {
  const start = context.shownWorld()
  const live = context.live
  const view = context.state().moment?.event
  const present = () => context.tree.last(context.live)
  const known = shownStory(context, isDetailed).filter(({ event }) => event <= start.count)
  // A step that only grows, such as an election with one more vote, is not new until it says something else.
  const hasStep = () => {
    if (isDetailed && mayStillGrow(context, start.count)) return false
    const last = shownStory(context, isDetailed).at(-1)
    const told = known.find(({ key }) => key === last?.key)
    if (last?.title !== told?.title) return true
    // A write that has to wait keeps its title. It is told again once its copies are answered.
    if (told?.subject !== undefined || last?.subject?.type !== 'entry') return false
    return last.isUnderWay === false && !isCopying(present(), last.subject)
  }
  const isFinishing = () =>
    finishesCommit &&
    isCommitSpreading(present(), lastPlot(context.tree.branch(live).timeline.plot))
  const isWithinLimits = () => {
    const world = present()
    const isLate = world.at - start.at > limits.timeouts * longestTimeout(start)
    return !isLate && world.count - start.count < limits.events && nextEvent(world) !== null
  }
  await context.work('Running on', async (report) => {
    context.change({ stop: null })
    await stepWhile(
      context,
      () => (!hasStep() || isFinishing()) && isWithinLimits(),
      () => report(present().count - start.count, null),
    )
    const { moment, stop } = context.state()
    if (moment?.event !== view || stop !== null || live !== context.live) return
    // A step may have grown on the way and kept its title.
    const hasNews =
      hasStep() || shownStory(context, isDetailed).at(-1)?.sentence !== known.at(-1)?.sentence
    if (hasStep() || !isWithinLimits())
      context.change({ ranOn: { event: present().count, hasStep: hasNews } })
  })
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
