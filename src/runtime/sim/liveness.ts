import { digest } from '../../core/lib/digest'
import {
  asText,
  currentConfiguration,
  hasQuorum,
  isJoint,
  isMember,
  isVoter,
  lastPosition,
  members,
  serverId,
  type Position,
  type ServerId,
} from '../../core/raft/index'
import type { Server } from '../../core/server/server'
import type { ServerSlot, World } from '../../core/world/world'
import { isMoreUpToDate } from '../../core/lib/log-order'
import { leaderOf, runningServers } from './target'

/**
 * Why the cluster has not settled, as a sentence. Null if the leader is a voter, no client is waiting, and all members
 * have the same log, have committed and applied all of it, and hold the same values and sessions.
 */
export function whyNotAgreed(world: World): string | null {
  const leader = leaderOf(world)
  if (leader === null) return 'Nobody leads.'
  const waits = Object.values(world.clients).find(({ pending }) => pending.length > 0)
  if (waits !== undefined) return `${waits.id} still waits for an answer.`
  const configuration = currentConfiguration(leader.raft)
  if (!isVoter(configuration, leader.id)) return `${leader.id} leads, and was removed.`
  if (isJoint(configuration)) return `${leader.id} does not leave joint consensus.`
  for (const id of members(configuration)) {
    const server = world.servers[id]?.server ?? null
    if (server === null || server.failure !== null) return `${id} ${whyDown(world.servers[id])}.`
    const why = whyDifferent(leader, server)
    if (why !== null) return why
  }
  return null
}

/** The members that have not applied the entry at this index. Null if no server leads. */
export function membersBehind(world: World, index: number): readonly ServerId[] | null {
  const leader = leaderOf(world)
  if (leader === null) return null
  return members(currentConfiguration(leader.raft)).filter(
    (id) => (world.servers[id]?.server?.lastApplied ?? 0) < index,
  )
}

/** Says how far a member is behind the leader while clients write. */
export function whyBehind(world: World, id: ServerId): string {
  const server = world.servers[id]?.server ?? null
  if (server === null || server.failure !== null) return `${id} ${whyDown(world.servers[id])}.`
  const receives = server.raft.incoming === null ? '' : ', and is still receiving a snapshot'
  return `${id} does not catch up under steady writes: it has applied ${server.lastApplied} of ${leaderOf(world)?.lastApplied} entries${receives}.`
}

/**
 * Whether one leader has moved a follower by more entries than a single client's retries explain. With `among`, only
 * these followers count.
 */
export function isCatchingUp(before: World, after: World, among?: readonly ServerId[]): boolean {
  const [was, is] = [leaderOf(before)?.raft, leaderOf(after)?.raft]
  if (was?.role.type !== 'leader' || is?.role.type !== 'leader') return false
  if (was.currentTerm !== is.currentTerm) return false
  const { progress } = is.role
  return Object.entries(was.role.progress).some(([id, old]) => {
    if (among?.includes(serverId(id)) === false) return false
    const { matchIndex, nextIndex } = progress[serverId(id)] ?? old
    return matchIndex - old.matchIndex + Math.max(0, old.nextIndex - nextIndex) >= 20
  })
}

/**
 * The removed servers that still start elections, where nothing keeps them from deposing each leader: they ask for no
 * pre-votes, and a member is not sticky. Raft promises no progress then (§6; thesis §4.2.3).
 */
export function disruptiveServers(before: World, after: World): readonly ServerId[] {
  const running = runningServers(after).map(({ raft }) => raft)
  const newest = running.find(
    ({ log }) =>
      !running.some((other) => isMoreUpToDate(lastPosition(other.log), lastPosition(log))),
  )
  if (newest === undefined) return []
  // A leader stops its heartbeats to a server as soon as the removal is in its log, even before it is committed.
  const configuration = currentConfiguration(newest)
  const isExposed = running.some(
    ({ id, options }) => isMember(configuration, id) && !options.sticky,
  )
  if (!isExposed) return []
  return running
    .filter(({ id, options }) => !isMember(configuration, id) && !options.preVote)
    .filter(({ id, currentTerm }) => currentTerm > (before.servers[id]?.disk.currentTerm ?? 0))
    .map(({ id }) => id)
}

/** Explains why nothing is committed: for each server, why it can't win an election. */
export function whyNoProgress(world: World): string {
  const leader = leaderOf(world)
  const lines = Object.values(world.servers).map(
    (slot) => `${slot.id} ${whyNotWinning(world, slot)}.`,
  )
  return leader === null ? lines.join(' ') : `${whyNotCommitting(world, leader)} ${lines.join(' ')}`
}

function whyNotWinning(world: World, slot: ServerSlot): string {
  const { server } = slot
  if (server === null || server.failure !== null) return whyDown(slot)
  const { raft } = server
  if (raft.role.type === 'leader') return `leads term ${raft.currentTerm}`
  const configuration = currentConfiguration(raft)
  if (!isVoter(configuration, raft.id)) return 'is not a voter'
  const mine = lastPosition(raft.log)
  const voters = runningServers(world).filter(({ id }) => isVoter(configuration, id))
  const ahead = voters.find((other) => isMoreUpToDate(lastPosition(other.raft.log), mine))
  const isBehind = (id: ServerId) =>
    voters.some((each) => each.id === id && !isMoreUpToDate(lastPosition(each.raft.log), mine))
  const of = `a quorum of ${asText(configuration)}`
  if (!hasQuorum(configuration, (id) => voters.some((each) => each.id === id)))
    return `cannot win: ${of} does not run`
  if (ahead !== undefined && !hasQuorum(configuration, isBehind)) {
    const theirs = lastPosition(ahead.raft.log)
    return `cannot win: its log is behind ${ahead.id} (${positionText(mine)} < ${positionText(theirs)})`
  }
  return `could win: its log is as good as those of ${of}, and it is a ${raft.role.type} of term ${raft.currentTerm}`
}

function whyNotCommitting(world: World, { id, raft }: Server): string {
  const { role } = raft
  if (role.type !== 'leader') return ''
  const matched = Object.entries(role.progress).map(([other, each]) => {
    const isUp = world.servers[serverId(other)]?.server != null
    return `${other} ${each.matchIndex} (${each.state}${isUp ? '' : ', down'})`
  })
  const transfer = role.transfer === null ? '' : ` It hands over to ${role.transfer.to}.`
  return `${id} leads term ${raft.currentTerm}, ends at ${positionText(lastPosition(raft.log))} and has committed ${raft.commitIndex}; matched: ${matched.join(', ')}.${transfer}`
}

function whyDown(slot: ServerSlot | undefined): string {
  const failure = slot?.server?.failure ?? slot?.failure
  if (slot?.status === 'refused') return `does not start: ${failure}`
  return failure == null ? 'is down' : `does nothing any more: ${failure}`
}

function whyDifferent(leader: Server, server: Server): string | null {
  const [theirs, mine] = [lastPosition(leader.raft.log), lastPosition(server.raft.log)]
  if (theirs.index !== mine.index || theirs.term !== mine.term)
    return `${server.id} holds ${positionText(mine)}, ${leader.id} ${positionText(theirs)}.`
  if (server.lastApplied !== mine.index)
    return `${server.id} has applied ${server.lastApplied} of ${mine.index} entries.`
  return digest(server.store) === digest(leader.store)
    ? null
    : `${server.id} and ${leader.id} have applied the same and hold different values.`
}

/** An index and its term: `3@t2`. */
function positionText({ index, term }: Position): string {
  return `${index}@t${term}`
}
