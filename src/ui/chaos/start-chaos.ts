import { runChaos } from '../../debug/chaos/run-chaos'
import { chaosSettings, parseChaosLink } from '../../debug/chaos/settings'
import { saveInEntry } from '../../store/address'
import { chaosStoreOf } from '../../store/chaos-store'
import type { Stores } from '../parts/stores'

/** Runs chaos on a cluster like the one that is shown, with a new seed. */
export async function startChaos({ cluster, clusterStore }: Stores): Promise<void> {
  const { world } = clusterStore.getState()
  if (world !== null) await runChaos(cluster, chaosSettings(world), chaosStoreOf(cluster))
}

/** Runs the chaos of a link in the sandbox. */
export async function openChaosLink(
  fragment: string,
  { cluster, clusterStore, viewStore }: Stores,
): Promise<void> {
  // A reload or the Back button must not start it again.
  saveInEntry({}, '#/sandbox')
  viewStore.setState({ mode: 'sandbox', phoneTab: 'control', hasStarted: true, isTouring: false })
  await cluster.caughtUp()
  const { world } = clusterStore.getState()
  if (world !== null)
    await runChaos(cluster, parseChaosLink(fragment, world), chaosStoreOf(cluster))
}
