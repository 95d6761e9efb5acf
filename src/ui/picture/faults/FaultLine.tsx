import type { ComponentType, ReactNode } from 'react'

import type { ActiveFault } from '../../../core/explain/active-faults'
import { chipText, type FaultChipProps, type FaultSummaryProps } from './FaultChip'
import styles from './FaultChip.module.css'

/** How a page draws faults: as buttons that end them, or only as names. */
export interface FaultChips {
  readonly Chip: ComponentType<FaultChipProps>
  /** Stands for all faults where they are too many. */
  readonly Summary: ComponentType<FaultSummaryProps>
}

interface FaultLineProps extends FaultChips {
  readonly faults: readonly ActiveFault[]
  /** How many letters the chips may take. */
  readonly room: number
  readonly children?: ReactNode
}

const maxChips = 3
/** What a chip takes beside its text, in letters. */
const chipMargin = 6

/** A fixed line with a chip for each fault. */
export function FaultLine({ faults, room, Chip, Summary, children }: FaultLineProps) {
  const length = faults.reduce((sum, fault) => sum + chipText(fault).length + chipMargin, 0)
  return (
    <div className={styles.line} data-faults>
      {faults.length > maxChips || (faults.length > 0 && length > room) ? (
        <Summary faults={faults} />
      ) : (
        faults.map((fault) => <Chip key={fault.label} fault={fault} />)
      )}
      {children}
    </div>
  )
}
