import { nextEvent } from '../../../core/world/next-events'
import type { World } from '../../../core/world/world'
import { afterMs, frameMs } from '../../../runtime/cluster/task-queue'
import { isAtPause } from '../debugger'
import type { DebuggerContext, ReportProgress } from '../debugger-context'
import { inDetail, stepAt, storyOf } from '../../story/story'
import type { StoryStep } from '../../story/story-step'
import { lastPlot } from '../../story/timeline/plot-versions'
import { eventTimeOf } from '../../story/timeline/timeline'
import { eventBetweenSteps } from './between-steps'
import { isCommitSpreading } from './commit-spreading'
import type { Travel } from './go-to'
import { hasForecast, knownRun, lookAhead } from './look-ahead'
import { hasGrown, hasNewStep, isWithinLimits, mayStillGrow, type KnownRun } from './next-stop'
import { shouldContinue, stepWhile } from './run-until'
import { paceOf } from './step-pace'

/** The playing of one step. Another move cuts it short: it jumps to the step, or leaves the view where it is. */
export interface Playing {
  cut: 'jump' | 'leave' | null
}

export interface NextOptions {
  readonly playing: Playing | null
  readonly finishesCommit: boolean | undefined
}

/** Only the last events before a step are played. */
const playedEvents = 300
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
  if (!canRunOn) return step && goToStep(context, travel, step, playing)
  if (step === undefined && !isDetailed) return runOn(context, finishesCommit)
  if (step === undefined) return runOnTo(context, travel, knownRun(context).world, true, playing)
  // A user who has gone back only returns. At a pause, what follows has not been shown yet.
  const isOpen = isDetailed && isAtPause(context.state()) && isGrowing(context, count)
  if (isOpen || step.event > presentOf(context).count)
    return runOnTo(context, travel, context.shownWorld(), isDetailed, playing)
  return goToStep(context, travel, step, playing)
}

/**
 * Goes to the first step or substep after `start`, which may not have happened yet. A substep is complete only once the
 * next one has begun, and those of a repair are known only with their step. So a simulated copy looks ahead, and the
 * servers follow only as far as the substep. If they do something else, the copy begins again from there.
 */
async function runOnTo(
  context: DebuggerContext,
  travel: Travel,
  start: World,
  isDetailed: boolean,
  playing: Playing | null,
): Promise<void> {
  const live = context.live
  const story = () => inGrain(knownRun(context).story, isDetailed)
  const told = () => story().filter(({ event }) => event <= start.count)
  let known = told()
  const upcoming = () => story().find(({ event }) => event > start.count)
  const isFound = (run: KnownRun) =>
    !isGrowing(context, start.count, run) && hasNewStep(known, inDetail(run.story), run.world)
  let view = context.state().moment?.event
  const goesOn = () => shouldContinue(context, live, view)
  try {
    await context.work('Running on', async (report) => {
      context.change({ stop: null })
      do {
        // A forecast that was dropped may have told the earlier substeps differently.
        known = told()
        const isHit =
          isDetailed &&
          (await lookAhead(context, (run) => !isFound(run) && isWithinLimits(start, run.world)))
        const target = () =>
          (isHit ? undefined : upcoming()?.event) ?? knownRun(context).world.count
        if (playing?.cut === null && goesOn()) view = await beginPlaying(context, travel, target())
        if (goesOn()) await followForecast(context, report, target)
      } while (isDetailed && goesOn() && !hasForecast(context))
    })
    const { moment, stop } = context.state()
    if (moment?.event !== view || live !== context.live || context.isRunning) return
    const event = presentOf(context).count
    const hasStep = hasNewStep(known, story(), knownRun(context).world) || hasGrown(known, story())
    if (stop === null && !context.isAborted()) context.change({ ranOn: { event, hasStep } })
    const reached = stop === null ? upcoming() : story().find((each) => each.event === stop.event)
    // The events after a violation are evidence, so no request may drop them.
    if (reached !== undefined && reached.event <= event && stop?.breakpoint.type !== 'violation')
      await arriveAt(context, travel, reached, playing)
    else if (playing?.cut !== 'leave') travel.backToPresent()
  } finally {
    context.change({ playingTo: null })
  }
}

function isGrowing(context: DebuggerContext, after: number, run = knownRun(context)): boolean {
  return mayStillGrow(run, after, context.breakpointState.isLooking())
}

/** Shows the first picture of a step's play while the servers go to the `target`, and returns its event. */
async function beginPlaying(
  context: DebuggerContext,
  travel: Travel,
  target: number,
): Promise<number> {
  const { count, at } = context.shownWorld()
  // The user has not seen these events yet, so they don't count as the past.
  context.change({ playingTo: target, pausedAt: count })
  await travel.goTo(count, context.live, at)
  return count
}

/** Steps the servers to a foreseen event. It ends earlier if they do something else. */
async function followForecast(
  context: DebuggerContext,
  report: ReportProgress,
  target: () => number,
): Promise<void> {
  const first = presentOf(context).count
  const goesOn = () => {
    const present = presentOf(context)
    return hasForecast(context) && present.count < target() && nextEvent(present) !== null
  }
  await stepWhile(context, goesOn, () => stepServers(context, report, first))
}

/**
 * A server's step brings the end of its write and its hash along, so the servers may be these few events past a step.
 * The step then counts as the present, as a breakpoint's hit does.
 */
async function arriveAt(
  context: DebuggerContext,
  travel: Travel,
  step: StoryStep,
  playing: Playing | null,
): Promise<void> {
  const isPassed = step.event < presentOf(context).count
  if (isPassed && context.state().pausedAt === null) context.change({ pausedAt: step.event })
  await goToStep(context, travel, step, playing)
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

/** The story of the shown branch. Where the servers can go on, it includes what is foreseen. */
function shownStory(context: DebuggerContext, isDetailed: boolean): readonly StoryStep[] {
  const { shown } = context.state()
  const { timeline } = context.tree.branch(shown)
  return inGrain(shown === context.live ? knownRun(context).story : storyOf(timeline), isDetailed)
}

function inGrain(story: readonly StoryStep[], isDetailed: boolean): readonly StoryStep[] {
  return isDetailed ? inDetail(story) : story
}

function presentOf({ tree, live }: DebuggerContext): World {
  return tree.last(live)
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
  const first = Math.max(context.shownWorld().count, step.from - 1, step.event - playedEvents)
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

/** Runs the servers on until the story has a new step. */
async function runOn(context: DebuggerContext, finishesCommit = false): Promise<void> {
  const live = context.live
  const first = presentOf(context).count
  // A forecast has no further step, so the search begins at its end.
  const { world: start, story: known } = knownRun(context)
  const story = () => knownRun(context).story
  const hasStep = () => hasNewStep(known, story(), presentOf(context))
  const isFinishing = () =>
    finishesCommit &&
    isCommitSpreading(presentOf(context), lastPlot(context.tree.branch(live).timeline.plot))
  const mayGoOn = () => isWithinLimits(start, presentOf(context))
  await context.work('Running on', async (report) => {
    context.change({ stop: null })
    await stepWhile(
      context,
      () => (!hasStep() || isFinishing()) && mayGoOn(),
      () => stepServers(context, report, first),
    )
    const { moment, stop } = context.state()
    if (moment !== null || stop !== null || live !== context.live) return
    // A step may have grown on the way and kept its stage.
    const hasNews = hasStep() || hasGrown(known, story())
    if (hasStep() || !mayGoOn())
      context.change({ ranOn: { event: presentOf(context).count, hasStep: hasNews } })
  })
}

async function stepServers(
  context: DebuggerContext,
  report: ReportProgress,
  first: number,
): Promise<void> {
  await context.cluster.request({ type: 'step' })
  report(presentOf(context).count - first, null)
}
