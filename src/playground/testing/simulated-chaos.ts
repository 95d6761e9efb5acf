import { newWorld } from '../../core/world/new-world'
import { nextEvents, type NextEvent } from '../../core/world/next-events'
import { plainHeader } from '../../core/world/testing/header'
import type { World } from '../../core/world/world'
import type { HistoryOperation } from '../../judge/linearizability/history'
import { findWrongAnswers } from '../../judge/linearizability/wrong-answers'
import type { ClusterEvent } from '../../runtime/cluster/cluster'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import type { ChaosProgress, ChaosState, ChaosStore } from '../chaos/report'
import { runChaos } from '../chaos/run-chaos'
import { chaosSettings, type ChaosSettings } from '../chaos/settings'
import type { Debugger } from '../debug/debugger'
import { openDebugger } from '../debug/open-debugger'

const empty = newWorld(plainHeader)
export const usualChaos: ChaosSettings = { ...chaosSettings(empty, { seed: 1 }), servers: 5 }

/** Chaos on a simulated cluster that seems to run at a tenth of real time. With `history`, that is judged instead of the run's own. */
export async function simulateChaos(
  change: Partial<ChaosSettings>,
  onTick?: (progress: ChaosProgress, cluster: Debugger, store: ChaosStore, world: World) => unknown,
  history?: readonly HistoryOperation[],
) {
  const simulated = openSimulatedCluster(plainHeader)
  const speeds: number[] = []
  let world = empty
  simulated.subscribe((event) => 'world' in event && (world = event.world))
  const running = (event: ClusterEvent): ClusterEvent =>
    'world' in event ? { ...event, world: { ...event.world, perMille: 100 } } : event
  const cluster = openDebugger({
    ...simulated,
    subscribe: (listener) => simulated.subscribe((event) => listener(running(event))),
    async request(request) {
      if (request.type === 'setSpeed') speeds.push(request.speed)
      return ['play', 'pause', 'setSpeed'].includes(request.type)
        ? { type: 'accepted' }
        : simulated.request(request)
    },
  })
  let state: ChaosState = { report: null }
  const store: ChaosStore = { getState: () => state, setState: (next) => (state = next) }
  const result = await runChaos(cluster, { ...usualChaos, ...change }, store, {
    page: () => '',
    check: async (operations) => findWrongAnswers(history ?? operations),
    async tick() {
      await simulated.request({ type: 'advance', ms: 15 })
      // All that is due at once, which is much faster than `step`. One event may make another impossible.
      for (const { id, kind, request } of dueIn(world)) {
        // A timer that an earlier event has restarted would be a timeout by hand.
        if (kind === 'timer' && !dueIn(world).some((each) => each.id === id)) continue
        await simulated.request(request).catch(() => null)
      }
      const { report } = state
      if (report !== null && 'phase' in report) await onTick?.(report, cluster, store, world)
    },
  })
  return { result, world, speeds, cluster }
}

function dueIn(world: World): readonly NextEvent[] {
  return nextEvents(world).filter(({ at, blocked }) => blocked === null && at <= world.at)
}
