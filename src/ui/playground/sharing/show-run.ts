import { RequestError } from '../../../core/lib/request-error'
import type { Opened } from '../../../runtime/recording/shared-run'
import { addNotice } from '../../../playground/store/cluster-store'
import { navigate } from '../../../playground/store/navigate'
import { stopScenario } from '../../../playground/store/scenario-run-store'
import type { Stores } from '../../parts/stores'

/** Shows a run from a link or a file as it was shared. Rejects with the reason if it was refused. */
export async function showRun(
  opened: Opened,
  { cluster, clusterStore, viewStore }: Stores,
): Promise<void> {
  if (opened.type === 'refused') throw new RequestError(opened.refusal)
  const { run, complaints } = opened
  // Its next line would bring the present back.
  stopScenario()
  const { branch, beside } = await cluster.open(run)
  const compared = beside === null ? null : { a: branch, b: beside }
  // Compare needs a second branch, which this run doesn't have.
  const stage = run.stage === 'compare' && compared === null ? 'ring' : run.stage
  viewStore.setState({ selection: run.selection, selectionWithoutMenu: run.selection, stage })
  if (compared !== null) {
    viewStore.setState({
      compared: run.beside?.isFirst ? { a: compared.b, b: compared.a } : compared,
      comparedAtEnds: run.beside?.showsEnds ? [compared.a, compared.b] : [],
    })
  }
  for (const complaint of complaints.concat(run.failure ?? [])) addNotice(clusterStore, complaint)
}

/** Opens a file that holds a run, and shows it with its story. Rejects with the reason if it can't. */
export async function openRunFile(
  file: File,
  stores: Stores,
  onProgress: (done: number) => void,
): Promise<void> {
  const { viewStore } = stores
  const { openFile } = await import('../../../playground/sharing/share-run')
  const opened = await openFile(file, onProgress)
  const { route } = viewStore.getState()
  // The history entry that is left must keep the cluster that it showed. A link shows only progress meanwhile.
  if (opened.type !== 'refused' && route.page !== 'link') navigate(viewStore, { page: 'sandbox' })
  await showRun(opened, stores)
  if (route.page === 'link' && route.kind !== 'file') navigate(viewStore, { page: 'sandbox' })
}
