import { KeptLine } from '../../../controls/time/KeptLine'
import controls from '../../../parts/Controls.module.css'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'

/** Where the cluster is stored, and how much of its past is kept. */
export function StorageNote() {
  const { clusterStore } = useStores()
  const storage = useFrameStore(clusterStore, (state) => state.storage)
  return (
    <>
      {storage === 'memory' ? (
        <p className={controls.warn}>
          ! This browser provides no database, so the disks are only in memory. They survive
          crashes, but not a reload.
        </p>
      ) : (
        <p className={controls.say}>
          Each server has its own IndexedDB database, so your cluster survives a reload.
        </p>
      )}
      <KeptLine />
    </>
  )
}
