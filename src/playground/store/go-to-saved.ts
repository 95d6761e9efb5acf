import type { Debugger } from '../debug/debugger'
import { eventAt } from '../story/timeline/milestones'

/** A saved moment. Without its world time, the number is taken as it is. */
export interface SavedEvent {
  readonly event: number
  readonly at?: number | undefined
  /** Whether it counted as the present, as a breakpoint's hit does. */
  readonly isAtPause?: boolean | undefined
}

/** Shows a saved moment. If the branch has lost its quiet stretches since, its events have other numbers, and the time decides. */
export async function goToSaved(
  cluster: Debugger,
  id: string,
  { event, at, isAtPause = false }: SavedEvent,
): Promise<void> {
  const branch = cluster.state().branches.find((each) => each.id === id)
  if (branch === undefined) return
  const isThere = branch.earliest <= event && event <= branch.length
  const isSame = at === undefined || (isThere && (await cluster.worldAt(event, id)).at === at)
  if (isAtPause && isSame && id === cluster.state().live) return cluster.pauseAt(event)
  await cluster.goTo(isSame ? event : eventAt(branch.timeline, at), id)
}

/**
 * Lets time run again after a reload: at once in the present, or when the user is back from the live branch's past. It
 * does nothing while another branch is shown.
 */
export async function playInPresent(cluster: Debugger): Promise<void> {
  const { moment, live } = cluster.state()
  if (moment === null) await cluster.requestLive({ type: 'play' })
  else if (moment.branch === live) cluster.markPausedByMove()
}
