import type { Conversation } from '../debugger'
import type { DebuggerContext, ReportProgress } from '../debugger-context'
import type { Travel } from './go-to'
import { isMessageStop } from './message-stops'
import { isWithinLimits } from './next-stop'
import { stepWhile } from './run-until'
import { stoppingPlaceAfter } from './stopping-places'

/** The number of events that are read at a time. The next stop is mostly among the first few. */
const slice = 200

/** Goes to the next stop of `isMessageStop`. After the last one, the live branch runs on until it has another. */
export async function nextMessage(
  context: DebuggerContext,
  travel: Travel,
  conversation: Conversation | null,
): Promise<void> {
  const { shown } = context.state()
  await context.work('Running on', async (report) => {
    context.change({ stop: null })
    const recorded = await stopAfter(context, shown, context.shownWorld().count, conversation)
    if (context.isAborted()) return
    if (recorded !== null) return travel.goTo(recorded, shown)
    if (shown !== context.live) return travel.goTo(context.tree.branch(shown).length, shown)
    // If time goes on, the user has only looked back.
    if (context.isRunning) return travel.backToPresent()
    await runOn(context, travel, conversation, report)
  })
}

/** Goes to the stop before the shown moment, and from the first one to the start. */
export async function previousMessage(
  context: DebuggerContext,
  travel: Travel,
  conversation: Conversation | null,
): Promise<void> {
  const { tree } = context
  const { id, earliest } = tree.branch(context.state().shown)
  const { count } = context.shownWorld()
  await context.work('Running back', async () => {
    for (let last = count - 1; last > earliest; last -= slice) {
      const steps = await tree.events(id, Math.max(earliest, last - slice) + 1, last)
      if (context.isAborted()) return
      for (const step of steps.filter((each) => isMessageStop(each, conversation)).toReversed()) {
        const place = await placeOf(context, id, step.event)
        if (place < count) return travel.goTo(place, id)
      }
    }
    await travel.goTo(earliest, id)
  })
}

/** Steps the servers until they reach a stop or a breakpoint, or give up. */
async function runOn(
  context: DebuggerContext,
  travel: Travel,
  conversation: Conversation | null,
  report: ReportProgress,
): Promise<void> {
  const { tree, live } = context
  const start = tree.last(live)
  if (context.state().moment === null) await holdPicture(context, travel)
  const view = context.state().moment?.event
  let reached: number | null = null
  await stepWhile(
    context,
    () => reached === null && isWithinLimits(start, tree.last(live)),
    async () => {
      const { count } = tree.last(live)
      await context.cluster.request({ type: 'step' })
      reached = await stopAfter(context, live, count, conversation)
      report(tree.last(live).count - start.count, null)
    },
  )
  const { moment, stop } = context.state()
  if (moment?.event !== view || live !== context.live) return
  if (reached !== null && stop === null) {
    // The servers may be a few events past the stop, which then counts as the present.
    context.change({ pausedAt: reached })
    return travel.goTo(reached, live)
  }
  if (stop === null && !context.isAborted())
    context.change({ ranOn: { event: tree.last(live).count, hasStep: false } })
  travel.backToPresent()
}

/** Keeps the present on the screen while the servers go on, so that the events on the way don't flash by. */
async function holdPicture(context: DebuggerContext, travel: Travel): Promise<void> {
  const { count, at } = context.shownWorld()
  // Only a step that is being played can show the last event as a moment.
  context.change({ playingTo: count, pausedAt: count })
  await travel.goTo(count, context.live, at).finally(() => context.change({ playingTo: null }))
}

/** The first recorded stop after an event of a branch; null if there is none. */
async function stopAfter(
  context: DebuggerContext,
  branch: string,
  event: number,
  conversation: Conversation | null,
): Promise<number | null> {
  const { length } = context.tree.branch(branch)
  for (let first = event + 1; first <= length && !context.isAborted(); first += slice) {
    const steps = await context.tree.events(branch, first, first + slice - 1)
    const found = steps.find((step) => isMessageStop(step, conversation))
    if (found !== undefined) return placeOf(context, branch, found.event)
  }
  return null
}

/** An event is shown with the write and the hash that follow it at once. */
async function placeOf({ tree }: DebuggerContext, branch: string, event: number): Promise<number> {
  return (await stoppingPlaceAfter(tree, branch, event - 1)) ?? event
}
