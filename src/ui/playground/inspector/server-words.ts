import { contactOf, isInContact } from '../../../core/explain/contact'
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
import { isCut } from '../../../core/server/links'
import { leaderOf, membersOf, placedOf, standingOf } from '../../../core/world/queries'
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
  const voters = votersOf(configuration)
  switch (role.type) {
    case 'leader':
      return leaderWhy(world, raft, configuration)
    case 'preCandidate': {
      const votes = Object.values(role.votes).filter((granted) => granted).length
      return `Before it starts term ${currentTerm + 1}, it asks whether it could win: ${votes} of ${voters.length} say yes, and it needs ${neededText(configuration)}.`
    }
    case 'candidate': {
      const votes = Object.values(role.votes).filter((granted) => granted).length
      return `It asks for votes. It has ${votes} of ${voters.length} and needs ${neededText(configuration)}.`
    }
    case 'follower':
      return followerWhy(world, raft, role.leaderId, configuration)
  }
}

function followerWhy(
  world: World,
  { id, currentTerm }: RaftNode,
  leaderId: ServerId | null,
  configuration: Configuration,
): string {
  // A follower remembers its leader after that has stopped sending to it, and a new server knows none yet.
  const sender = leaderId ?? leaderOf(world)
  const slot = sender === null ? undefined : world.servers[sender]
  const leader = slot?.status === 'up' ? slot.server?.raft.role : undefined
  const isSending = leader?.type === 'leader' && id in leader.progress
  const isServed = sender !== null && isSending && !isCut(world.links, sender, id)
  if (!isVoter(configuration, id)) {
    if (!members(configuration).includes(id)) {
      return isServed
        ? `It is not a member according to its own log, but ${sender} sends it entries.`
        : 'It is not a member, and no leader sends it entries. It waits to be added.'
    }
    return isServed
      ? `It is a learner: ${sender} sends it the log, but it has no vote.`
      : 'It is a learner: it receives the log but has no vote. It hears from no leader.'
  }
  const current = membersOf(world)
  if (!isServed && current.isCommitted && standingOf(current.configuration, id) === 'outside')
    return 'It was removed, but its own log does not say so. When its election timer ends, it asks for votes.'
  return leaderId === null
    ? `It knows no leader in term ${currentTerm}. When its election timer ends, it asks for votes.`
    : `It follows ${leaderId}. If it hears nothing until its election timer ends, it asks for votes.`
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
