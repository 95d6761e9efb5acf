import { canSend, contactOf, isInContact } from '../../../core/explain/contact'
import { count } from '../../../core/explain/words'
import {
  hasQuorum,
  isVoter,
  lastIndex,
  members,
  runningTimers,
  votersOf,
  type Configuration,
  type RaftNode,
  type ServerId,
} from '../../../core/raft/index'
import { leadersOf, membersOf, placedOf, standingOf } from '../../../core/world/queries'
import { neededText } from '../../../core/world/quorum-texts'
import { isLeftToRecovery } from '../../../core/server/disk-fault'
import { diskOf } from '../../../core/world/disk-of'
import type { ServerSlot, World } from '../../../core/world/world'

/** Explains a server's state in one or two sentences. */
export function serverWhy(world: World, slot: ServerSlot): string {
  const { server, failure, status } = slot
  if (status === 'refused') return failure ?? 'It does not start.'
  if (status === 'starting') return 'The server is reading its disk.'
  if (server === null) {
    const reason = failure === null ? '' : `${failure} `
    return `${reason}The server has crashed. ${diskText(slot)}`
  }
  if (server.failure !== null) return `It stopped: ${server.failure}`
  if (status === 'frozen')
    return 'The server is suspended, and messages wait in its inbox. To the others it looks crashed.'
  return roleWhy(world, server.raft, placedOf(slot).configuration)
}

function diskText(slot: ServerSlot): string {
  if (isLeftToRecovery(slot.fault))
    return 'Its disk is damaged, and only its next start finds out what is left.'
  const { serial, currentTerm, log } = diskOf(slot)
  if (serial === 0 && currentTerm === 0) return 'Its disk is empty.'
  const snapshot = log.baseIndex > 0 ? ', a snapshot' : ''
  return `Its disk has term ${currentTerm}${snapshot} and ${count(lastIndex(log) - log.baseIndex, 'entry', 'entries')}.`
}

function roleWhy(world: World, raft: RaftNode, configuration: Configuration): string {
  const { role, currentTerm } = raft
  if (role.type === 'leader') return leaderWhy(world, raft, configuration)
  if (role.type === 'follower') return followerWhy(world, raft, role.leaderId, configuration)
  const granted = Object.values(role.votes).filter(Boolean).length
  const votes = `${granted} of ${votersOf(configuration).length}`
  const needed = neededText(configuration)
  return role.type === 'preCandidate'
    ? `Before it starts term ${currentTerm + 1}, it asks whether it could win: ${votes} say yes, and it needs ${needed}.`
    : `It asks for votes. It has ${votes} and needs ${needed}.`
}

function followerWhy(
  world: World,
  { id, currentTerm }: RaftNode,
  leaderId: ServerId | null,
  configuration: Configuration,
): string {
  const sender = senderTo(world, id, currentTerm)
  const current = membersOf(world)
  const isOutside = standingOf(current.configuration, id) === 'outside'
  if (!isVoter(configuration, id)) {
    if (!members(configuration).includes(id)) {
      if (sender !== undefined)
        return `It is not a member according to its own log, but ${sender} sends it entries.`
      return isOutside
        ? 'It is not a member, and no leader sends it entries. It waits to be added.'
        : 'It is not a member according to its own log, and no leader sends it entries.'
    }
    return sender !== undefined
      ? `It is a learner: ${sender} sends it the log, but it has no vote.`
      : 'It is a learner and has no vote. No leader sends it the log.'
  }
  if (isOutside && current.isCommitted && sender === undefined)
    return 'It was removed, but its own log does not say so. When its election timer ends, it asks for votes.'
  return leaderId === null
    ? `It knows no leader in term ${currentTerm}. When its election timer ends, it asks for votes.`
    : `It follows ${leaderId}. If it hears nothing until its election timer ends, it asks for votes.`
}

/** The leader that sends entries to `follower` now. It may not be the one that the follower remembers. */
function senderTo(world: World, follower: ServerId, term: number): ServerId | undefined {
  return leadersOf(world).find(({ id, status, server }) => {
    if (status !== 'up' || server === null || server.raft.currentTerm < term) return false
    const { role } = server.raft
    return role.type === 'leader' && follower in role.progress && canSend(world, id, follower)
  })?.id
}

function leaderWhy(world: World, raft: RaftNode, configuration: Configuration): string {
  const { id, role, currentTerm } = raft
  const voters = votersOf(configuration)
  const rival = voters.find(
    (other) => (world.servers[other]?.server?.raft.currentTerm ?? 0) > currentTerm,
  )
  if (rival !== undefined) {
    return `It leads term ${currentTerm}, but ${rival} is in a later term. It will step down as soon as it learns of that.`
  }
  if (role.type === 'leader' && role.transfer !== null) {
    const { to, isSent } = role.transfer
    return isSent
      ? `It has asked ${to} to campaign at once, and accepts no commands until the election is over.`
      : `It transfers its leadership to ${to} once ${to} has the complete log. Until then, it accepts no commands.`
  }
  const isUp = (other: ServerId) => other === id || isInContact(world, id, other)
  const contact = contactOf(world, id, configuration)
  const up = voters.filter(isUp).length
  const leads = isVoter(configuration, id)
    ? 'It leads'
    : 'It leads until its own removal is committed'
  return hasQuorum(configuration, isUp)
    ? `${leads}, and ${contact} ${up} of ${voters.length} servers.`
    : `${leads}, but ${contact} ${up} of ${voters.length} servers and needs ${neededText(configuration)}, so it can’t commit anything.`
}

/** How much of its election timeout has passed at `own`, the time of its own clock. */
export function electionTimerText(raft: RaftNode, own: number): string {
  const { role } = raft
  if (role.type === 'leader' || !runningTimers(raft).some(({ timer }) => timer === 'election'))
    return 'not running'
  const left = Math.max(0, role.electionDeadline - own)
  return `${ms(role.electionTimeout - left)} of ${ms(role.electionTimeout)}`
}

export function ms(micros: number): string {
  return `${Math.max(0, Math.round(micros / 1000))} ms`
}
