import { RequestError } from '../../cluster/cluster'
import type { Opened } from '../../debug/recording/shared-run'
import { addNotice } from '../../store/cluster-store'
import type { Stores } from '../parts/stores'

/** Shows a run from a link or a file as it was shared. Rejects with the reason if it was refused. */
export async function showRun(
  opened: Opened,
  { cluster, clusterStore, viewStore }: Stores,
): Promise<void> {
  if (opened.type === 'refused') throw new RequestError(opened.refusal)
  const { run, complaints } = opened
  const { branch, beside } = await cluster.open(run)
  const compared = beside === null ? null : { a: branch, b: beside }
  // Compare needs a second branch, which this run doesn't have.
  const stage = run.stage === 'compare' && compared === null ? 'ring' : run.stage
  viewStore.setState({ selection: run.selection, stage })
  if (compared !== null)
    viewStore.setState({ compared: run.beside?.isFirst ? swapped(compared) : compared })
  for (const complaint of complaints.concat(run.failure ?? [])) addNotice(clusterStore, complaint)
}

function swapped({ a, b }: { readonly a: string; readonly b: string }) {
  return { a: b, b: a }
}
