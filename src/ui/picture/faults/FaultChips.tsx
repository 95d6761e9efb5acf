import { logRestMs } from '../logs/log-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import styles from './Faults.module.css'
import { activeFaults } from '../../actions/active-faults'
import { endFault, useDiskChanges } from './use-faults'

/** A button for each active fault, which ends it. */
export function FaultChips({ isInPanel = false }: { readonly isInPanel?: boolean }) {
  const { cluster, clusterStore } = useStores()
  const { run } = useRequest('notice')
  const disks = useDiskChanges()
  const world = useFrameStore(clusterStore, (state) => state.world, logRestMs)
  const faults = world === null ? [] : activeFaults(world, disks)
  if (faults.length === 0) return null
  return (
    <div className={styles.chips} data-panel={isInPanel} role="group" aria-label="Active faults">
      {faults.map(({ label, verb, requests }) => (
        <button
          key={label}
          type="button"
          aria-label={`${label}: ${verb.toLowerCase()}`}
          title={verb}
          onClick={() => run(() => endFault(cluster, requests, world?.perMille !== 0))}
        >
          {label}
          <svg className="ic" viewBox="0 0 16 16" aria-hidden="true">
            <path d="m4 4 8 8m0-8-8 8" />
          </svg>
        </button>
      ))}
    </div>
  )
}
