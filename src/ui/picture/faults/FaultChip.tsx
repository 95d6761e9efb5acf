import type { ActiveFault } from '../../actions/active-faults'
import styles from './FaultChip.module.css'

export interface FaultChipProps {
  readonly fault: ActiveFault
}

/** The name of a fault, where the reader can't end it. */
export function FaultChip({ fault }: FaultChipProps) {
  return (
    <span className={styles.chip} role="img" aria-label={fault.label} data-fault>
      {chipText(fault)}
    </span>
  )
}

/** A chip leaves out what its place says. */
export function chipText({ label, place }: ActiveFault): string {
  if (place?.type === 'partition') return 'Partition'
  return place?.type === 'server' ? place.label : label
}
