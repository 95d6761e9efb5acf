import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { faultActions } from '../../actions/fault-actions'
import { usePerform } from '../../actions/use-perform'
import { Icon } from '../../parts/Icon'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { chipText, type FaultChipProps } from './FaultChip'
import styles from './FaultChip.module.css'

/** The name of a fault with ✕, as a button that ends it. */
export function EndFaultChip({ fault }: FaultChipProps) {
  const { perform } = usePerform('notice')
  const isRunning = useFrameStore(useStores().clusterStore, ({ world }) => world?.perMille !== 0)
  const offer = offerOf(faultActions.end, { fault, isRunning })
  return (
    <ActionButton
      className={`${styles.chip} nopan`}
      aria-label={offer.searchLabel ?? undefined}
      data-fault
      offer={offer}
      perform={perform}
    >
      {chipText(fault)}
      <Icon name="close" />
    </ActionButton>
  )
}
