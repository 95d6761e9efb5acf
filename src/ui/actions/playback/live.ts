import { lineOf } from '../../../playground/debug/branches/branch-relations'
import { isAtPause, type DebugState } from '../../../playground/debug/debugger'
import { backToOwn, leaveLink, type Stores } from '../../parts/stores'
import { backToPresent } from './use-move'

/**
 * Where *Live* leads. `present` is that of the servers that run, which after a breakpoint is its hit. `own` leaves a
 * run that the user didn't make, such as a link's or that of chaos, for the user's own cluster. A branch of the own
 * cluster is the user's work, so its present is as live as it gets: null.
 */
export type WayToLive = 'present' | 'own' | null

export function wayToLive(state: DebugState): WayToLive {
  const { moment, shown, live, own } = state
  const isOwnWork = rootOf(state, shown) === rootOf(state, own)
  if (moment === null || isAtPause(state)) return isOwnWork ? null : 'own'
  return live === own && !isOwnWork ? 'own' : 'present'
}

/** Goes the way to *Live*. Time runs on if only looking back had paused it. */
export async function goLive(stores: Stores): Promise<void> {
  const { cluster, viewStore } = stores
  const state = cluster.state()
  if (wayToLive(state) === 'own') await backToOwn(stores)
  else {
    if (rootOf(state, state.shown) !== rootOf(state, state.live)) leaveLink(viewStore)
    await backToPresent(cluster)
  }
  if (state.isPausedByMove && state.pausedAt === null) await cluster.request({ type: 'play' })
}

/** The oldest branch with which a branch shares events. A scenario or a lesson begins anew, and shares none. */
function rootOf({ branches }: DebugState, id: string): string {
  return lineOf(branches, id).findLast(({ until }) => until > 0)?.branch ?? id
}
