import { isOwnWork, shareEvents } from '../../../playground/debug/branches/branch-relations'
import { isAtPause, type DebugState } from '../../../playground/debug/debugger'
import { leaveLink, leaveRun, type Stores } from '../../parts/stores'
import { backToPresent } from './use-move'

/**
 * Where *Live* leads. From the past it leads to the `present` of the servers that run, which after a breakpoint is its
 * hit. From the present of any other branch, and from a link's run, it leads to the user's `own` work: from a fork of the
 * own cluster to that cluster, else to where the user last worked. It is null in the present of the own cluster.
 */
export type WayToLive = 'present' | 'own' | null

export function wayToLive(state: DebugState): WayToLive {
  const { moment, shown, live, own } = state
  if (moment === null || isAtPause(state)) return shown === own ? null : 'own'
  return isOwnWork(state, live) && !isOwnWork(state) ? 'own' : 'present'
}

/** Goes the way to *Live*. Time runs on if only looking back had paused it. */
export async function goLive(stores: Stores): Promise<void> {
  const { cluster, viewStore } = stores
  const state = cluster.state()
  if (wayToLive(state) === 'own')
    await leaveRun(stores, isOwnWork(state) ? cluster.backToOwn : cluster.backToSandbox)
  else {
    if (!shareEvents(state, state.shown, state.live)) leaveLink(viewStore)
    await backToPresent(cluster)
  }
  if (state.isPausedByMove && state.pausedAt === null) await cluster.request({ type: 'play' })
}
