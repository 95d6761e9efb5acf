import { pathOf } from '../layout/lane'
import { useStage } from '../layout/stage-context'
import linkStyles from '../links/LinkLine.module.css'
import type { FaultSummaryProps } from './FaultChip'
import styles from './FaultChip.module.css'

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
