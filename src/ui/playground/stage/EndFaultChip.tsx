import { count } from '../../../core/explain/words'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import type { ActiveFault } from '../../../core/explain/active-faults'
import { faultActions } from '../../actions/fault-actions'
import { usePerform } from '../../actions/use-perform'
import { Icon } from '../../parts/Icon'
import { MenuButton, MenuItem } from '../../parts/menu/MenuButton'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import {
  chipText,
  type FaultChipProps,
  type FaultSummaryProps,
} from '../../picture/faults/FaultChip'
import styles from '../../picture/faults/FaultChip.module.css'

/** The name of a fault with ✕, as a button that ends it. */
export function EndFaultChip({ fault }: FaultChipProps) {
  const { perform, offerToEnd } = useEndFault()
  const offer = offerToEnd(fault)
  return (
    <ActionButton
      className={styles.chip}
      aria-label={offer.searchLabel ?? undefined}
      data-fault={fault.place?.type ?? 'link'}
      offer={offer}
      perform={perform}
    >
      {chipText(fault)}
      <Icon name="close" />
    </ActionButton>
  )
}

/** The number of faults, as a menu that names each and ends it. */
export function EndFaultMenu({ faults }: FaultSummaryProps) {
  const { perform, offerToEnd } = useEndFault()
  return (
    <MenuButton name={count(faults.length, 'fault')}>
      {faults.map((fault) => (
        <MenuItem
          key={fault.label}
          label={fault.label}
          note={fault.verb}
          onChoose={() => perform(offerToEnd(fault))}
        />
      ))}
    </MenuButton>
  )
}

function useEndFault() {
  const { perform } = usePerform('notice')
  const isRunning = useFrameStore(useStores().clusterStore, ({ world }) => world?.perMille !== 0)
  const offerToEnd = (fault: ActiveFault) => offerOf(faultActions.end, { fault, isRunning })
  return { perform, offerToEnd }
}
