import { runChaos } from '../../../playground/chaos/run-chaos'
import { parseChaosLink } from '../../../playground/chaos/settings'
import { pagePorts } from '../../../runtime/cluster/page-ports'
import { chaosStoreOf, showFailure } from '../../../playground/store/chaos-store'
import { until } from '../../../playground/store/until'
import type { Stores } from '../../parts/stores'

/** Runs the chaos of a link. What the link doesn't say is as in the sandbox. Resolves once its cluster is shown. */
export async function openChaosLink(
  fragment: string,
  { cluster, clusterStore, place }: Stores,
): Promise<void> {
  await cluster.caughtUp()
  const { world } = (place?.sandbox().clusterStore ?? clusterStore).getState()
  if (world === null) return
  const store = chaosStoreOf(cluster)
  const run = runChaos(cluster, parseChaosLink(fragment, world), store, pagePorts).then((result) =>
    showFailure(cluster, result),
  )
  await Promise.race([run, until(store, ({ report }) => report !== null && report.branch !== '')])
}
