import { EndFaultChip, EndFaultMenu } from '../faults/EndFaultChip'
import { LogGrid } from '../logs/world/LogGrid'
import { useRowParts } from './use-row-parts'

const chips = { Chip: EndFaultChip, Summary: EndFaultMenu }

/** The table of the sandbox: each server's state and log, with the faults above them and the clients below. */
export function Rows() {
  const told = useRowParts(chips)
  // The table has a column for roles, so it keeps its logs while they are empty.
  return <LogGrid told={{ ...told, roleOf: undefined }} />
}
