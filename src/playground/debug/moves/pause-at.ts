import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import { validRequest } from '../../../runtime/cluster/dispatch'
import type { ClusterRuns } from '../branches/cluster-runs'
import { isAtPause } from '../debugger'
import type { DebuggerContext } from '../debugger-context'
import type { Travel } from './go-to'

/** Pauses, and takes an event of the live branch as the present. */
export async function pauseAt(
  context: DebuggerContext,
  travel: Travel,
  event: number,
): Promise<void> {
  if (context.isRunning) await context.cluster.request({ type: 'pause' })
  context.change({ pausedAt: event })
  await travel.goTo(event, context.live)
}

/**
 * Takes the servers back to `pausedAt`, if that moment is shown, so that a request goes on from there in the same
 * branch. Throws, and changes nothing, if the request is invalid there.
 */
export async function rewindIfAtPause(
  context: DebuggerContext,
  runs: ClusterRuns,
  asked: Request,
): Promise<void> {
  const state = context.state()
  if (!isAtPause(state)) return
  const { live, own, branches } = state
  const world = context.shownWorld()
  validRequest(asked, world)
  // In these cases the later events are needed, so the request forks.
  const isStarting = Object.values(world.servers).some(({ status }) => status === 'starting')
  const isEvidence = context.tree.branch(live).violations.some(({ event }) => event > world.count)
  const hasLaterFork = branches.some(
    ({ parent }) => parent?.branch === live && parent.event > world.count,
  )
  if (isStarting || isEvidence || hasLaterFork) return
  await continueInBranch(context, runs, world, live === own)
}

/** Lets the servers continue from a world in that world's own branch, instead of a new one. */
export async function continueInBranch(
  { cluster }: DebuggerContext,
  runs: ClusterRuns,
  world: World,
  isOwn = false,
): Promise<void> {
  runs.next = 'rewind'
  try {
    await cluster.load(world, isOwn)
  } finally {
    runs.next = 'fork'
  }
}
