import { count } from '../../../core/explain/words'
import type { ActiveFault } from '../../../core/explain/active-faults'
import styles from './FaultChip.module.css'

export interface FaultChipProps {
  readonly fault: ActiveFault
}

/** The name of a fault, where the reader can't end it. */
export function FaultChip({ fault }: FaultChipProps) {
  return (
    <span
      className={styles.chip}
      role="img"
      aria-label={fault.label}
      data-fault={fault.place?.type ?? 'link'}
    >
      {chipText(fault)}
    </span>
  )
}

export interface FaultSummaryProps {
  readonly faults: readonly ActiveFault[]
}

/** The number of faults, where the reader can't end them. */
export function FaultCount({ faults }: FaultSummaryProps) {
  return (
    <span className={styles.chip} role="img" title={faults.map(({ label }) => label).join('; ')}>
      {count(faults.length, 'fault')}
    </span>
  )
}

/** The rows show the sides of a partition. */
export function chipText({ label, place }: ActiveFault): string {
  return place?.type === 'partition' ? 'Partition' : label
}
