import { definitionOf } from '../../core/kv/operation'
import { digest } from '../../core/lib/digest'
import {
  entryAt,
  lastIndex,
  logIndex,
  termAt,
  type Entry,
  type Log,
  type LogIndex,
} from '../../core/raft/index'
import { operationIn } from '../../core/server/execute'
import { logOf } from '../../core/world/queries'
import type { World } from '../../core/world/world'

/**
 * Whether a server that has started from its disk holds a write or a change of members that it lacks at a recording's
 * end. It is not enough that another server has it there, because this copy may be the one that made a majority.
 */
export function hasNewerWrite(fromDisks: World, recorded: World): boolean {
  return Object.values(fromDisks.servers).some((slot) => {
    const log = logOf(slot)
    const index = logIndex(lastWriteIn(log))
    const before = recorded.servers[slot.id]
    return index > 0 && (before === undefined || !agreeAt(log, logOf(before), index))
  })
}

/** Index and term alone would do within one run (§5.3), but two branches may have put different entries there. */
function agreeAt(log: Log, other: Log, index: LogIndex): boolean {
  if (index < other.baseIndex) return true
  const [entry, recorded] = [entryAt(log, index), entryAt(other, index)]
  const isSame = entry === undefined || recorded === undefined || digest(entry) === digest(recorded)
  return isSame && termAt(other, index) === termAt(log, index)
}

/** If no entry is a write, the last one of the snapshot is taken for one. */
function lastWriteIn(log: Log): number {
  let index: number = lastIndex(log)
  while (index > log.baseIndex && !isWrite(entryAt(log, logIndex(index)))) index--
  return index
}

function isWrite(entry: Entry | undefined): boolean {
  const operation = operationIn(entry)
  return operation === null ? entry?.type === 'configuration' : !definitionOf(operation).isRead
}
