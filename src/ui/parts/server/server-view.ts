import { count } from '../../../core/explain/words'
import { entries } from '../../../core/lib/persistent-map'
import {
  hasQuorum,
  lastIndex,
  leaseEnd,
  micros,
  termAt,
  type ServerId,
} from '../../../core/raft/index'
import { ownTime } from '../../../core/server/own-clock'
import {
  currentTermOf,
  halvesOf,
  logOf,
  membersOf,
  placedOf,
  standingOf,
  type Standing,
} from '../../../core/world/queries'
import { isLeftToRecovery } from '../../../core/server/disk-fault'
import type { ServerSlot, World } from '../../../core/world/world'

/**
 * How a server is drawn: its role in Raft, but a follower that is not a voter is drawn as a learner or a
 * non-member.
 */
export type DrawnRole =
  'follower' | 'preCandidate' | 'candidate' | 'leader' | 'learner' | 'outside' | 'down'

/**
 * What the stage shows of a server. All fields are primitive values, so that React draws it again only if one
 * has changed.
 */
export interface ServerView {
  readonly status: ServerSlot['status']
  readonly role: DrawnRole
  /** By its own log. */
  readonly standing: Standing
  /** What the leader's log, or else the most up-to-date one, makes of it. Empty if its own log agrees. */
  readonly otherStanding: string
  readonly term: number
  readonly commitIndex: number
  readonly lastIndex: number
  /** Its vote in this term. */
  readonly votedFor: ServerId | null
  /** The votes for a candidate or a leader, such as `3 of 5`; else empty. */
  readonly tally: string
  /** A few words about anything unusual. */
  readonly note: string
}

export function serverView(world: World | null, id: ServerId): ServerView | null {
  const slot = world?.servers[id]
  if (world === null || slot === undefined) return null
  const { server, status } = slot
  return {
    status,
    role: drawnRole(slot),
    standing: ownStanding(slot),
    otherStanding: otherStandingOf(world, slot),
    term: currentTermOf(slot),
    commitIndex: server?.raft.commitIndex ?? 0,
    lastIndex: lastIndex(logOf(slot)),
    votedFor: server?.raft.votedFor ?? null,
    tally: tallyOf(slot, world.servers),
    note: noteOf(world, slot),
  }
}

export function drawnRole(slot: ServerSlot): DrawnRole {
  const { server, status } = slot
  if (server === null && status !== 'starting') return 'down'
  // Servers start as followers (§5.2).
  const role = server?.raft.role.type ?? 'follower'
  if (role !== 'follower') return role
  const standing = ownStanding(slot)
  return standing === 'voter' ? 'follower' : standing
}

/** Each server goes by the newest configuration in its own log, committed or not (§6). */
function ownStanding(slot: ServerSlot): Standing {
  return standingOf(placedOf(slot).configuration, slot.id)
}

function otherStandingOf(world: World, slot: ServerSlot): string {
  const { of, configuration, index, isCommitted } = membersOf(world)
  const standing = standingOf(configuration, slot.id)
  if (standing === ownStanding(slot)) return ''
  const word = standing === 'voter' ? standing : roleWords[standing]
  const isOut = standing === 'outside' && isCommitted && index > placedOf(slot).index
  return isOut ? `${word}, but does not know it` : `${word} in ${of}’s log`
}

/** Tells who has voted for a server. A leader stops counting at a majority, so later votes are read from `servers`. */
export function votersFor(
  { id, server }: ServerSlot,
  servers: World['servers'],
): (voter: ServerId) => boolean {
  const raft = server?.raft
  return (voter) => {
    if (raft === undefined || raft.role.type === 'follower') return false
    const disk = raft.role.type === 'leader' ? servers[voter]?.disk : undefined
    const hasVoted = disk?.currentTerm === raft.currentTerm && disk.votedFor === id
    return hasVoted || raft.role.votes[voter] === true
  }
}

export function tallyOf(slot: ServerSlot, servers: World['servers']): string {
  const raft = slot.server?.raft
  if (raft === undefined || raft.role.type === 'follower') return ''
  const isFor = votersFor(slot, servers)
  const { configuration, index } = placedOf(slot)
  // A scenario may declare a leader without an election, and a leader may have changed the voters since.
  const isUnknown =
    !hasQuorum(configuration, isFor) || (index > 0 && termAt(raft.log, index) === raft.currentTerm)
  if (raft.role.type === 'leader' && isUnknown) return ''
  return halvesOf(configuration)
    .map(({ voters }) => `${voters.filter(isFor).length} of ${voters.length}`)
    .join(', ')
}

function noteOf(world: World, slot: ServerSlot): string {
  const { status, id, server } = slot
  if (status === 'frozen') {
    const waiting = waitingFor(world, id)
    return waiting === 0 ? '' : `${count(waiting, 'message')} waiting`
  }
  if (status === 'refused') return 'unreadable disk'
  if (status === 'down') {
    if (isLeftToRecovery(slot.fault)) return 'damaged disk'
    return world.rules.rememberTerm ? `term ${currentTermOf(slot)} on disk` : 'term forgotten'
  }
  const role = server?.raft.role
  if (role?.type === 'leader' && role.transfer !== null) return `makes ${role.transfer.to} leader`
  return ''
}

/** The number of messages that have arrived at a frozen server. */
function waitingFor(world: World, id: ServerId): number {
  return [...entries(world.inFlight)].filter(
    ([, { to, isStray, due }]) => to === id && !isStray && due <= world.at,
  ).length
}

export const roleWords: Readonly<Record<DrawnRole, string>> = {
  follower: 'follower',
  preCandidate: 'pre-candidate',
  candidate: 'candidate',
  leader: 'leader',
  learner: 'learner',
  outside: 'not a member',
  down: 'crashed',
}

/** The word beside the disc. */
export function roleWord({ status, role }: Pick<ServerView, 'status' | 'role'>): string {
  if (status === 'starting') return 'starting'
  if (status === 'refused') return 'can’t start'
  if (status === 'frozen') return 'frozen'
  return roleWords[role]
}

/** The accessible name of a server's button. */
export function spokenServer(id: string, view: ServerView): string {
  const word = roleWord(view)
  const role = word === roleWords[view.role] ? word : `${word}, ${roleWords[view.role]}`
  const isDownStranger = view.role === 'down' && view.standing !== 'voter'
  const standing = isDownStranger ? `, ${roleWords[view.standing]}` : ''
  const votes = view.role === 'leader' || view.tally === '' ? '' : `, ${view.tally} votes`
  const other = view.otherStanding === '' ? '' : `, ${view.otherStanding}`
  return `${id}, ${role}${standing}${other}, term ${view.term}${votes}, log ends at ${view.lastIndex}, commit ${view.commitIndex}`
}

/** The number of a term's usual colour, 1 to 8, or 0 before the first term. The term's number is always shown too. */
export function tintOf(term: number): number {
  return term === 0 ? 0 : ((term - 1) % 8) + 1
}

/** The width of the box with a term's number. */
export function chipWidth(term: number): number {
  return 9 + 7.3 * String(term).length
}

/** What is left of a leader's lease by its own clock, in microseconds. Null if it has had none. */
export function leaseLeft({ server, clock }: ServerSlot, now: number): number | null {
  const raft = server?.raft
  if (raft?.role.type !== 'leader') return null
  const end = leaseEnd(raft, raft.role)
  return end === null ? null : Math.max(0, end - ownTime(clock, micros(Math.round(now))))
}
