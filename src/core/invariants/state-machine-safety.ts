import { entriesBetween, firstIndex, logIndex, termAt, type ServerId } from '../raft/index'
import type { Server } from '../server/server'
import type { World } from '../world/world'
import {
  createMemory,
  runningServers,
  serverChecker,
  withInitial,
  type Checker,
  type Memory,
  type Violation,
} from './checker'
import { entryDigest } from './entry-digest'

/** What the first server applied at an index, and which server that was. */
interface Seen {
  readonly digest: number
  readonly by: ServerId
}

/**
 * No two servers ever apply different entries at the same index (§5.4.3). Servers that have applied up to the same
 * index have equal values, whether they executed the log or installed a snapshot (§7). If an entry is compacted
 * in the step that applies it, only the values are compared.
 */
export function stateMachineSafety(first: World): Checker {
  const entries = createMemory<number, Seen>()
  const values = createMemory<number, Seen>()

  function findViolation(server: Server, before?: Server): Violation | null {
    const isSameLife = before?.incarnation === server.incarnation
    const from = isSameLife ? before.lastApplied : 0
    if (isSameLife && server.lastApplied <= from) return null
    return checkEntries(server, from) ?? checkValues(server) ?? checkFirstCommit(server, from)
  }

  /** Compares the term at the first world's last committed index, because the servers that had applied it may be down. */
  function checkFirstCommit({ id, raft, lastApplied }: Server, after: number): Violation | null {
    const { index, term } = first.committed
    const isApplied = after < index && index <= lastApplied
    if (!isApplied || (termAt(raft.log, index) ?? term) === term) return null
    return violation(
      `${id} applied an entry at index ${index} that differs from the committed one.`,
    )
  }

  function checkEntries({ id, raft, lastApplied }: Server, after: number): Violation | null {
    let index = Math.max(after + 1, firstIndex(raft.log))
    for (const entry of entriesBetween(raft.log, logIndex(index), lastApplied)) {
      const other = otherAt(entries, index, { digest: entryDigest(entry), by: id })
      if (other !== null) {
        return violation(`${id} and ${other} applied different entries at index ${index}.`)
      }
      index++
    }
    return null
  }

  function checkValues({ id, lastApplied, store, failure }: Server): Violation | null {
    if (failure !== null) return null
    const other = otherAt(values, lastApplied, { digest: store.values.digest, by: id })
    return other === null
      ? null
      : violation(`${id} and ${other} have applied all up to ${lastApplied} to different values.`)
  }

  const initial = runningServers(first).map((server) => findViolation(server))
  const checker = serverChecker(first, (_, server, before) => findViolation(server, before))
  return withInitial(initial, checker)
}

/** The server that applied something else at an index, or null. */
function otherAt(known: Memory<number, Seen>, index: number, mine: Seen): ServerId | null {
  const before = known.get(index)
  if (before === undefined) known.set(index, mine)
  return before === undefined || before.digest === mine.digest ? null : before.by
}

function violation(detail: string): Violation {
  return { invariant: 'State Machine Safety', detail }
}
