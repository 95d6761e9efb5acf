import { entryDigest } from '../../../core/invariants/entry-digest'
import {
  currentConfiguration,
  entryAt,
  logIndex,
  termAt,
  votersOf,
  type Configuration,
  type Log,
  type Position,
  type RaftNode,
  type ServerId,
} from '../../../core/raft/index'
import { diskOf, isDiskDamaged } from '../../../core/world/disk-of'
import { logOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import type { Copies, Reach, Write } from './fact'
import { isQuorumWeak, votersWhere } from './reach'

/** The voters whose logs hold an entry. It need not be on their disks yet. */
export function copiesOf(world: World, raft: RaftNode, entry: Position): Copies {
  // A term with two leaders has different entries at one index.
  const own = entryAt(raft.log, entry.index)
  function isSame(log: Log): boolean {
    const other = entryAt(log, entry.index)
    return other === undefined || (own !== undefined && entryDigest(other) === entryDigest(own))
  }
  return copiesAmong(world, currentConfiguration(raft), entry, isSame)
}

/** The voters of a configuration whose logs hold an entry. */
export function copiesAmong(
  world: World,
  configuration: Configuration,
  entry: Position,
  isSame: (log: Log) => boolean = () => true,
): Copies {
  const known = votersWhere(world, configuration, (id) => {
    const slot = world.servers[id]
    if (slot === undefined || isDiskDamaged(slot)) return false
    return holds(logOf(slot), entry) && isSame(logOf(slot))
  })
  const inDoubt = votersOf(configuration).filter((id) => {
    const slot = world.servers[id]
    return (
      slot !== undefined && isDiskDamaged(slot) && holds((slot.writing ?? slot.disk).log, entry)
    )
  })
  return { ...known, inDoubt, isWritten: known.voters.every((id) => isOnDisk(world, id, entry)) }
}

/** A committed command with the copies that it has now, among the members that committed it. */
export function recounted(world: World, command: Write): Write {
  const { entry, copies, committedAt } = command
  if (entry === null || copies === null || committedAt === null) return command
  return { ...command, copies: copiesAmong(world, copies.configuration, entry) }
}

/** The copies that a leader's commit rests on, if they are no majority. `world` is that of the commit. */
export function tooFewCopiesOf(
  world: World,
  leader: RaftNode,
  configuration: Configuration,
  entry: Position,
): Reach | null {
  const { role, rules } = leader
  const isWeak = isQuorumWeak(rules, configuration)
  // With a weak quorum, a majority may have the entry by chance, before the leader knows of it.
  const isConfirmed = (id: ServerId) =>
    !isWeak ||
    id === leader.id ||
    (role.type === 'leader' && (role.progress[id]?.matchIndex ?? 0) >= entry.index)
  const isCounted = (id: ServerId) => isOnDisk(world, id, entry) && isConfirmed(id)
  const copies = votersWhere(world, configuration, isCounted)
  return copies.isQuorum ? null : copies
}

/** Whether a rule is off, so that a commit does not wait for the disks of a majority. */
export function isCommitWeak({ rules }: RaftNode, configuration: Configuration): boolean {
  const waitsForDisks = rules.answerWhenDurable && rules.countOwnCopyWhenDurable
  return !waitsForDisks || isQuorumWeak(rules, configuration)
}

function isOnDisk({ servers }: World, id: ServerId, entry: Position): boolean {
  const slot = servers[id]
  return slot !== undefined && !isDiskDamaged(slot) && holds(diskOf(slot).log, entry)
}

/** A server's entry at an index. A snapshot may have dropped it in this step, but the disk still has it. */
export function positionAt({ servers }: World, { id, log }: RaftNode, at: number): Position | null {
  const index = logIndex(at)
  const term = termAt(log, index) ?? termAt(servers[id]?.disk.log ?? log, index)
  return term === null ? null : { index, term }
}

/** Whether a log has an entry, or a snapshot in its place. */
export function holds(log: Log, { index, term }: Position): boolean {
  return index < log.baseIndex || termAt(log, index) === term
}
