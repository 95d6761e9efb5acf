import { commonPrefix } from '../lib/common-prefix'
import { combine } from '../lib/digest'
import {
  emptyLog,
  entriesOf,
  firstIndex,
  logIndex,
  termAt,
  type Log,
  type RaftNode,
  type ServerId,
} from '../raft/index'
import type { Disk } from '../server/disk'
import type { World } from '../world/world'
import { createMemory, serverChecker, withInitial, type Checker, type Violation } from './checker'
import { entryDigest } from './entry-digest'

/**
 * Logs that hold an entry with the same index and term are identical up to that index (§5.3). This is checked
 * by induction, as the paper proves it: if index and term are equal, so are the entry and the term before it.
 * So a log that begins after a snapshot is checked like any other.
 */
export function logMatching(first: World): Checker {
  const seen = new Map<ServerId, Log>()
  /** By index and term: the digest of the entry and of the term before it, when it was first seen. */
  const known = createMemory<number, number>()

  function findViolation(id: ServerId, log: Log): Violation | null {
    const before = seen.get(id) ?? emptyLog
    if (before.entries === log.entries && before.baseIndex === log.baseIndex) return null
    seen.set(id, log)
    const isSameBase = before.baseIndex === log.baseIndex && before.baseTerm === log.baseTerm
    const same = isSameBase ? commonPrefix(before.entries, log.entries) : 0
    let index = firstIndex(log) + same
    let termBefore = termAt(log, logIndex(index - 1)) ?? 0
    for (const entry of entriesOf(log, logIndex(index))) {
      const { term } = entry
      const position = index * manyTerms + term
      const mine = combine(entryDigest(entry), termBefore)
      const theirs = known.get(position)
      if (theirs === undefined) known.set(position, mine)
      else if (theirs !== mine) {
        return {
          invariant: 'Log Matching',
          detail: `${id} holds entry ${index} of term ${term}, but not what another server held up to it.`,
        }
      }
      termBefore = term
      index++
    }
    return null
  }

  const initial = Object.values(first.servers).flatMap(({ id, disk, server }) => [
    findViolation(id, disk.log),
    server === null || isUnseen(server.raft, disk) ? null : findViolation(id, server.raft.log),
  ])
  const checker = serverChecker(first, (folded, { id, raft }) => {
    const disk = folded.applied.world.servers[id]?.disk
    return disk === undefined || isUnseen(raft, disk) ? null : findViolation(id, raft.log)
  })
  return withInitial(initial, checker)
}

/**
 * A leader that is elected by its own vote alone can lose its term in a crash, together with entries that no
 * other server has seen.
 */
function isUnseen({ role, currentTerm }: RaftNode, disk: Disk): boolean {
  return role.type === 'leader' && currentTerm > disk.currentTerm
}

/** More terms than a run can have, so that index and term fit into one number. */
const manyTerms = 2 ** 21
