import type { DiskChange } from '../../../playground/debug/debugger'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

/** The disks that were made slow or full in the branch that is shown. */
export function useDiskChanges(): readonly DiskChange[] {
  const { cluster, debugStore } = useStores()
  return useFrameStore(debugStore, ({ shown }) => cluster.diskChanges(shown))
}
