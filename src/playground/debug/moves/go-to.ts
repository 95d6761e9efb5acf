import { RequestError } from '../../../core/lib/request-error'
import { worldAfter } from '../branches/branch-log'
import type { DebuggerContext } from '../debugger-context'

/** Shows the past. It never affects a server. */
export interface Travel {
  /** `now` is a world time between this event and the next. */
  goTo(event: number, branch?: string, now?: number): Promise<void>
  backToPresent(): void
  /** From here on, world time is paused in the view. */
  ensurePaused(): Promise<void>
}

/** The number of earlier events shown with a moment, if there are as many. */
const recentEvents = 400
/** A move by one event may pass over this many of the page's own. */
const nearEvents = 8

export function createTravel(context: DebuggerContext): Travel {
  const { cluster, tree } = context
  /** Incremented by each move, so that a slower earlier one does not replace a later one. */
  let going = 0

  function liveRun(): string {
    return tree.last(context.live).header.run
  }

  function backToPresent(): void {
    going++
    const { moment, stop } = context.state()
    // The user leaves the breakpoint's hit, so it is cleared. The stop of a requested step stays, because such a step always ends a few events later.
    const isLeft = moment !== null && stop !== null && stop.interruptsPlay !== false
    if (isLeft && stop.event < tree.last(context.live).count) context.change({ stop: null })
    context.show(null)
  }

  async function goTo(event: number, branch = context.state().shown, now?: number): Promise<void> {
    if (Number.isNaN(event)) throw new RequestError('Enter the number of an event.')
    const mine = ++going
    const live = context.live
    const run = liveRun()
    // If another run begins in the meantime, the view stays there. That may be in the same branch.
    const isOver = () => mine !== going || run !== liveRun()
    try {
      const found = await lookUp(event, branch)
      if (isOver()) return
      const isLast = branch === live && found.event === tree.last(live).count
      // A step may be played from the present on.
      const isPlayed = now !== undefined && context.state().playingTo !== null
      if (isLast && !context.isRunning && !isPlayed) return backToPresent()
      const isEnd = found.event === tree.branch(branch).length
      const ahead = found.event - context.shownWorld().count
      const isJump = context.state().playingTo === null && (ahead < 0 || ahead > nearEvents)
      context.show({ branch, ...found, isEnd, isJump, ...(now !== undefined && { now }) })
    } catch (error) {
      if (!isOver()) throw error
    }
  }

  /** The event of a branch that is nearest to the requested one, and the steps before it. */
  async function lookUp(event: number, branch: string) {
    const { earliest, length } = tree.branch(branch)
    const wanted = Math.min(Math.max(earliest, Math.round(event)), length)
    const segment = await tree.segmentOf(branch, wanted)
    const world = worldAfter(segment, wanted)
    if (world === null) throw new RequestError(`Event ${wanted} is no longer stored.`)
    const near = segment.steps.slice(0, wanted - segment.before.count)
    const isEnough = near.length >= recentEvents || segment.before.count === earliest
    const recent = isEnough ? near : await tree.events(branch, wanted - recentEvents + 1, wanted)
    return { event: wanted, world, recent }
  }

  return {
    goTo,
    backToPresent,
    async ensurePaused() {
      if (context.state().moment === null && context.isRunning)
        await cluster.request({ type: 'pause' })
    },
  }
}
