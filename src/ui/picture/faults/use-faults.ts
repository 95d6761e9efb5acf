import type { DiskChange } from '../../../playground/debug/debugger'
import { activeFaults, type ActiveFault } from '../../actions/active-faults'
import { usePicture, withLinkLabels } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useDataStore } from '../../parts/use-data-store'
import { useFrameStore } from '../../parts/use-frame-store'
import { logRestMs } from '../logs/log-view'

/** The faults of the moment that is shown. */
export function useFaults(): readonly ActiveFault[] {
  const disks = useDiskChanges()
  const spec = usePicture()
  return useDataStore(
    useStores().clusterStore,
    ({ world }) => (world === null ? [] : activeFaults(withLinkLabels(world, spec), disks)),
    logRestMs,
  )
}

/** The disks that were made slow or full in the branch that is shown. */
export function useDiskChanges(): readonly DiskChange[] {
  const { cluster, debugStore } = useStores()
  return useFrameStore(debugStore, ({ shown }) => cluster.diskChanges(shown))
}
