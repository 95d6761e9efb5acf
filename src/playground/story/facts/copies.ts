import type { DecisionOf } from '../../../core/explain/phrase'
import { digest } from '../../../core/lib/digest'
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
import { isLeftToRecovery } from '../../../core/server/disk-fault'
import type { ServerDecision } from '../../../core/server/step'
import { diskOf } from '../../../core/world/disk-of'
import { logOf } from '../../../core/world/queries'
import type { ServerSlot, World } from '../../../core/world/world'
import type { Command, Copies, Reach } from './fact'
import type { StepObserver } from './observer'
import { isQuorumWeak, votersWhere } from './reach'

/** The voters whose logs hold an entry. It need not be on their disks yet. */
export function copiesOf(world: World, raft: RaftNode, entry: Position): Copies {
  // A term with two leaders has different entries at one index.
  const own = entryAt(raft.log, entry.index)
  const isSame = (slot: ServerSlot | undefined) =>
    slot !== undefined && digest(entryAt(logOf(slot), entry.index) ?? own) === digest(own)
  return copiesAmong(world, currentConfiguration(raft), entry, (id) => isSame(world.servers[id]))
}

/** The copies of a committed entry, among the members that have committed it. */
export function committedCopiesOf(world: World, raft: RaftNode, entry: Position): Copies {
  const { configuration } = countSince(world, raft, entry, (id) => isInLog(world, id, entry))
  return copiesAmong(world, configuration, entry)
}

/** A committed command with the copies that it has now, among the members that committed it. */
export function recounted(world: World, command: Command): Command {
  const { entry, copies, committedAt } = command
  if (entry === null || copies === null || committedAt === null) return command
  return { ...command, copies: copiesAmong(world, copies.configuration, entry) }
}

function copiesAmong(
  world: World,
  configuration: Configuration,
  entry: Position,
  isSame: (id: ServerId) => boolean = () => true,
): Copies {
  const known = votersWhere(world, configuration, (id) => isInLog(world, id, entry) && isSame(id))
  const inDoubt = votersOf(configuration).filter((id) => {
    const slot = world.servers[id]
    return slot !== undefined && isDamaged(slot) && holds((slot.writing ?? slot.disk).log, entry)
  })
  return { ...known, inDoubt, isWritten: known.voters.every((id) => isOnDisk(world, id, entry)) }
}

/** The changes of members that a leader appends in a step after its last commit, such as a promotion that waited for it. */
export function changesAfterCommit(
  decisions: readonly ServerDecision[],
): readonly DecisionOf<'configurationTaken'>[] {
  const commit = decisions.findLastIndex(({ type }) => type === 'committed')
  if (commit < 0) return []
  return decisions.slice(commit).filter((each) => each.type === 'configurationTaken')
}

/** A leader with the members by which it has committed in this step. */
export function atCommit({ raft: leader, decisions }: StepObserver): RaftNode {
  const [change] = changesAfterCommit(decisions)
  if (change === undefined) return leader
  const configurations = leader.configurations.filter(({ index }) => index < change.index)
  return { ...leader, configurations }
}

/** The copies that a leader's commit rests on, if they are no majority. `world` is that of the commit. */
export function tooFewCopiesOf(world: World, leader: RaftNode, entry: Position): Reach | null {
  const { role, rules } = leader
  const isWeak = isQuorumWeak(rules, currentConfiguration(leader))
  // With a weak quorum, a majority may have the entry by chance, before the leader knows of it.
  const isConfirmed = (id: ServerId) =>
    !isWeak ||
    id === leader.id ||
    (role.type === 'leader' && (role.progress[id]?.matchIndex ?? 0) >= entry.index)
  const copies = countSince(
    world,
    leader,
    entry,
    (id) => isOnDisk(world, id, entry) && isConfirmed(id),
  )
  return copies.isQuorum ? null : copies
}

/** Whether a rule is off, so that a commit does not wait for the disks of a majority. */
export function isCommitWeak({ rules }: RaftNode, configuration: Configuration): boolean {
  const waitsForDisks = rules.answerWhenDurable && rules.countOwnCopyWhenDurable
  return !waitsForDisks || isQuorumWeak(rules, configuration)
}

/** The members may have changed since the commit, even in the same step. Then the earlier ones are counted. */
function countSince(
  world: World,
  raft: RaftNode,
  entry: Position,
  isCounted: (id: ServerId) => boolean,
): Reach {
  const first = raft.configurations.findLastIndex(({ index }) => index < entry.index)
  const counts = raft.configurations
    .slice(Math.max(0, first))
    .map(({ configuration }) => votersWhere(world, configuration, isCounted))
  return (
    counts.findLast(({ isQuorum }) => isQuorum) ??
    votersWhere(world, currentConfiguration(raft), isCounted)
  )
}

function isInLog({ servers }: World, id: ServerId, entry: Position): boolean {
  const slot = servers[id]
  return slot !== undefined && !isDamaged(slot) && holds(logOf(slot), entry)
}

function isOnDisk({ servers }: World, id: ServerId, entry: Position): boolean {
  const slot = servers[id]
  return slot !== undefined && !isDamaged(slot) && holds(diskOf(slot).log, entry)
}

/** Only the next start finds out what is left on a disk with damaged bytes. */
function isDamaged({ server, fault }: ServerSlot): boolean {
  return server === null && isLeftToRecovery(fault)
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
