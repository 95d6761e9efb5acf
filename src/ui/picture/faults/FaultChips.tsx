import { logRestMs } from '../logs/log-view'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { faultActions } from '../../actions/fault-actions'
import { usePerform } from '../../actions/use-perform'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './Faults.module.css'
import { activeFaults } from '../../actions/active-faults'
import { useDiskChanges } from './use-faults'

/** A button for each active fault, which ends it. */
export function FaultChips({ isInPanel = false }: { readonly isInPanel?: boolean }) {
  const { clusterStore } = useStores()
  const { perform } = usePerform('notice')
  const disks = useDiskChanges()
  const world = useFrameStore(clusterStore, (state) => state.world, logRestMs)
  const faults = world === null ? [] : activeFaults(world, disks)
  if (faults.length === 0) return null
  const isRunning = world?.perMille !== 0
  const offers = faults.map((fault) => offerOf(faultActions.end, { fault, isRunning }))
  return (
    <div className={styles.chips} data-panel={isInPanel} role="group" aria-label="Active faults">
      {offers.map((offer) => (
        <ActionButton
          key={offer.label}
          className={undefined}
          aria-label={offer.searchLabel ?? undefined}
          offer={offer}
          perform={perform}
        >
          {offer.label}
          <svg className="ic" viewBox="0 0 16 16" aria-hidden="true">
            <path d="m4 4 8 8m0-8-8 8" />
          </svg>
        </ActionButton>
      ))}
    </div>
  )
}
