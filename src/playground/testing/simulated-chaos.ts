import { fromMs } from '../../core/raft/index'
import { newWorld } from '../../core/world/new-world'
import { plainHeader } from '../../core/world/testing/header'
import type { World } from '../../core/world/world'
import type { HistoryOperation } from '../../linearizability/history'
import { findWrongAnswers } from '../../linearizability/wrong-answers'
import { openRunningCluster } from '../../runtime/cluster/simulated/running-cluster'
import type { ChaosProgress, ChaosState, ChaosStore } from '../chaos/report'
import { runChaos } from '../chaos/run-chaos'
import { chaosSettings, type ChaosSettings } from '../chaos/settings'
import type { Debugger } from '../debug/debugger'
import { openDebugger } from '../debug/open-debugger'

const empty = newWorld(plainHeader)
export const usualChaos: ChaosSettings = { ...chaosSettings(empty, { seed: 1 }), servers: 5 }

/** Chaos on a simulated cluster whose speed is a tenth of real time. With `history`, that is judged instead of the run's own. */
export async function simulateChaos(
  change: Partial<ChaosSettings>,
  onTick?: (progress: ChaosProgress, cluster: Debugger, store: ChaosStore, world: World) => unknown,
  history?: readonly HistoryOperation[],
) {
  const simulated = openRunningCluster({ ...plainHeader, servers: plainHeader.servers.length })
  await simulated.request({ type: 'setSpeed', speed: 0.1 })
  const speeds: number[] = []
  let world = empty
  simulated.subscribe((event) => 'world' in event && (world = event.world))
  const cluster = openDebugger({
    ...simulated,
    request(request) {
      if (request.type === 'setSpeed') speeds.push(request.speed)
      return simulated.request(request)
    },
  })
  let state: ChaosState = { report: null }
  const store: ChaosStore = { getState: () => state, setState: (next) => (state = next) }
  const result = await runChaos(cluster, { ...usualChaos, ...change }, store, {
    page: () => '',
    check: async (operations) => findWrongAnswers(history ?? operations),
    async tick() {
      simulated.runFor(fromMs(15))
      const { report } = state
      if (report !== null && 'phase' in report) await onTick?.(report, cluster, store, world)
    },
  })
  return { result, world, speeds, cluster }
}
