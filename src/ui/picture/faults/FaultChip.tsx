import { count } from '../../../core/explain/words'
import type { ActiveFault } from '../../actions/active-faults'
import { pathOf } from '../layout/lane'
import { useStage } from '../layout/stage-context'
import linkStyles from '../links/LinkLine.module.css'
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

/** A chip leaves out what its place says. */
export function chipText({ label, place }: ActiveFault): string {
  if (place?.type === 'partition') return 'Partition'
  return place?.type === 'server' ? place.label : label
}

/** Pale red behind each server and link with a fault. It shows while the `Notes` before it omit their chips. */
export function FaultMarks({ faults }: FaultSummaryProps) {
  const { layout } = useStage()
  const radius = layout.disc / 2 + 0.7 * layout.font
  return (
    <svg className={`${linkStyles.layer} ${styles.marks}`} aria-hidden="true">
      {faults.map(({ label, place }) => {
        const line = place?.type === 'link' && layout.line(place.from, place.to)
        if (line) return <path key={label} d={pathOf(line)} />
        const at = place?.type === 'server' && layout.servers.get(place.server)
        return at && <circle key={label} cx={at.x} cy={at.y} r={radius} />
      })}
    </svg>
  )
}
