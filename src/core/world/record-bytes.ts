import { entriesOf, entryBytes } from '../raft/index'
import type { Disk } from '../server/disk'
import type { WorldRecord } from './record'

/**
 * The approximate size of a record. Most are small. A large one contains a value that a client writes, or the
 * content of a disk.
 */
export function recordBytes(record: WorldRecord): number {
  switch (record.type) {
    case 'clientStep':
      return record.inputs.reduce(
        (sum, input) => sum + (input.type === 'submit' ? valueLength(input.operation) : 0),
        usualBytes,
      )
    case 'step':
      return record.inputs.reduce(
        (sum, input) =>
          input.type === 'ask' && input.ask.type === 'request' && 'command' in input.ask.request
            ? sum + input.ask.request.command.length
            : sum,
        usualBytes,
      )
    case 'boot':
      return usualBytes + (record.disk === null ? 0 : diskBytes(record.disk))
    default:
      return usualBytes
  }
}

/** Measured as JSON; the size in memory is similar. */
const usualBytes = 160

function valueLength(operation: object): number {
  return 'value' in operation && typeof operation.value === 'string' ? operation.value.length : 0
}

function diskBytes({ log, snapshot }: Disk): number {
  const entries = entriesOf(log)
  return entries.reduce((sum, entry) => sum + entryBytes(entry), snapshot?.data.length ?? 0)
}
