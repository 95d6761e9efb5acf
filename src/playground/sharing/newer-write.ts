import { definitionOf } from '../../core/kv/operation'
import { entryAt, lastIndex, logIndex, termAt, type Entry, type Log } from '../../core/raft/index'
import { operationIn } from '../../core/server/execute'
import { logOf } from '../../core/world/queries'
import type { World } from '../../core/world/world'
import type { Debugger } from '../debug/debugger'

/** Whether the own cluster holds a write or a change of members that the past moment on the screen lacks. */
export async function hasNewerWrite(cluster: Debugger): Promise<boolean> {
  const { own, branches, moment } = cluster.state()
  const length = branches.find(({ id }) => id === own)?.length ?? 0
  const shown = moment === null ? [] : logsOf(moment.world)
  return logsOf(await cluster.worldAt(length, own)).some((log) => {
    // Logs that hold an entry with the same index and term are identical up to there (§5.3).
    const index = logIndex(lastWriteIn(log))
    const holdsIt = (other: Log) =>
      index < other.baseIndex || termAt(other, index) === termAt(log, index)
    return index > 0 && !shown.some(holdsIt)
  })
}

function logsOf({ servers }: World): readonly Log[] {
  return Object.values(servers).map((slot) => logOf(slot))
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
