import { startKeepingBranches } from './kept-branches-store'
import type { Stores } from './new-branch'
import { keepOpenBranch } from './open-branch'
import { keepAcrossReload } from './keep-across-reload'
import { reloadStore } from './reload-store'
import { modeOf } from '../../route'

/**
 * Stores the branches of the cluster with this name from now on. If `isRestored`, the page also shows or offers what was
 * on the screen before a reload.
 */
export async function keepRuns(
  { cluster, clusterStore, viewStore }: Stores,
  name: string,
  isRestored: boolean,
): Promise<void> {
  reloadStore.setState({ isRestoring: true })
  const reload = isRestored ? keepAcrossReload(cluster, viewStore, name) : null
  const isLesson = () => modeOf(viewStore.getState().route) === 'learn'
  // Back and Forward also work without a database.
  const flush = await startKeepingBranches(cluster, name, isLesson, reload).catch(
    () => async () => {},
  )
  await keepOpenBranch(cluster, viewStore, clusterStore, flush, isRestored).finally(() =>
    reloadStore.setState({ isRestoring: false }),
  )
}
