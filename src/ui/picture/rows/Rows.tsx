import { EndFaultChip, EndFaultMenu } from '../faults/EndFaultChip'
import { LogGrid } from '../logs/world/LogGrid'
import { useRowParts } from './use-row-parts'

const chips = { Chip: EndFaultChip, Summary: EndFaultMenu }

interface RowsProps {
  readonly showsCommitIndex?: boolean
}

/** The rows of the sandbox: each server's log and words, with the faults above them and the clients below. */
export function Rows({ showsCommitIndex = false }: RowsProps) {
  return <LogGrid told={useRowParts(chips, { showsCommitIndex })} />
}
