import { isInPast, waitsForReturn, type DebugState } from '../../../playground/debug/debugger'
import type { Stores } from '../../parts/stores'
import { backToPresent } from './use-move'

/** Whether *Live* has somewhere to go: from the past of the branch whose servers run to its present. A recording has none. */
export function canGoLive(state: DebugState): boolean {
  return isInPast(state) && state.shown === state.live
}

/** Shows the present. Time runs on if only looking back had paused it. */
export async function goLive({ cluster }: Stores): Promise<void> {
  const before = cluster.state()
  await backToPresent(cluster)
  if (waitsForReturn(before)) await cluster.request({ type: 'play' })
}
