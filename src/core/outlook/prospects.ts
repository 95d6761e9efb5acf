import {
  logIndex,
  term as termOf,
  type AppendEntries,
  type InstallSnapshot,
  type Position,
  type RaftNode,
  type ServerId,
  type Term,
} from '../raft/index'
import type { MessageId } from '../server/messages'
import { flightsOf } from '../world/flight'
import type { InFlight, World } from '../world/world'
import type { Electorate } from './electorate'
import {
  compareTips,
  continued,
  holds,
  termEndsAfter,
  through,
  tipOf,
  withEntryOf,
  type Path,
} from './path'
import type { PlanStep } from './plan-step'
import type { Present, Version } from './present'

/** A state that a server can reach before any new election begins. */
export interface Prospect extends Pick<Version, 'server' | 'term' | 'vote' | 'path'> {
  /** The way there, each step with the term in which it happens. Null if it may be possible, but has no plan. */
  readonly steps: readonly TimedStep[] | null
}

type TimedStep = PlanStep & { readonly term: number }

interface Delivery {
  readonly id: MessageId
  readonly message: AppendEntries | InstallSnapshot
  /** The screen shows a stray as lost, so no plan uses it, although it may still arrive. */
  readonly isStray: boolean
}

/**
 * What today's leaders, candidates, messages and unfinished writes can make of each log. A server's term only grows,
 * so the terms are taken in order. Of the logs that one term's messages can give a server, only the shortest and the longest are
 * kept: no other can vote for more candidates, or win with other entries. The first prospect of a server is its
 * state of today.
 */
export function prospectsOf(
  world: World,
  present: Present,
  electorate: Electorate,
): readonly Prospect[] {
  const flights = flightsOf(world)
  const deliveries = flights.flatMap(({ id, message, isStray }): Delivery[] => {
    const hasEntries = message.type === 'AppendEntries' && message.entries.length > 0
    return hasEntries || message.type === 'InstallSnapshot' ? [{ id, message, isStray }] : []
  })
  const contenders = Object.values(world.servers)
    .flatMap(({ server }) => (server === null ? [] : [server.raft]))
    .filter(({ role }) => role.type === 'leader' || role.type === 'candidate')
  const terms = new Set([
    ...deliveries.map(({ message }) => message.term),
    ...contenders.map(({ currentTerm }) => currentTerm),
  ])
  let prospects = present.versions.map((version) => firstProspect(world, version))
  for (const term of [...terms].sort((a, b) => a - b)) {
    const inTerm = deliveries.filter(({ message }) => message.term === term)
    const open = prospects.filter((prospect) => prospect.term <= term)
    const led = contenders
      .filter(({ currentTerm }) => currentTerm === term)
      .flatMap((node) =>
        node.role.type === 'leader' ? ledBy(node, open) : wonBy(node, open, flights, electorate),
      )
    const delivered = open.flatMap((prospect) => afterMessages(prospect, inTerm, present))
    prospects = distinct([...prospects, ...delivered, ...led])
  }
  return prospects
}

function firstProspect(world: World, { server, place, term, vote, path }: Version): Prospect {
  const slot = world.servers[server]
  const state = { server, term, vote, path }
  if (place === 'write') {
    const steps = [{ type: 'findWrite', server, term: -1 }] as const
    return { ...state, steps: slot?.fault === null ? steps : null }
  }
  const isCrashNeeded = place === 'disk' && slot?.server !== null
  return { ...state, steps: isCrashNeeded ? [{ type: 'loseWrite', server, term: -1 }] : [] }
}

/**
 * The logs that a candidate can give itself and others, if it can still win its term. Nearly always it can do the same
 * after a new election. The exception is a vote that is in flight from a voter whose log has become newer since. So
 * there is a plan only for the candidate's own log, and only if the votes that were given are enough.
 */
function wonBy(
  node: RaftNode,
  open: readonly Prospect[],
  flights: readonly InFlight[],
  { voters, needed }: Electorate,
): Prospect[] {
  const { id, role, currentTerm } = node
  const own = open.find(({ server }) => server === id)?.path ?? []
  const grants = flights.filter(
    ({ message, to }) =>
      to === id &&
      message.type === 'RequestVoteResponse' &&
      message.voteGranted &&
      message.term === currentTerm,
  )
  const hasGranted = (voter: ServerId) =>
    (role.type === 'candidate' && role.votes[voter] === true) ||
    grants.some(({ from }) => from === voter)
  const mayGrant = (voter: ServerId) =>
    open.some(
      ({ server, term, vote, path }) =>
        server === voter &&
        (term < currentTerm || vote === null || vote === id) &&
        compareTips(path, own) <= 0,
    )
  if (voters.filter((voter) => hasGranted(voter) || mayGrant(voter)).length < needed) return []
  const isWon = voters.filter(hasGranted).length >= needed && !grants.some(({ isStray }) => isStray)
  const counting = grants.map(({ id: message }): TimedStep => ({
    type: 'deliver',
    server: id,
    message,
    term: currentTerm,
  }))
  return ledBy(node, open).map((prospect) => {
    const { server, steps } = prospect
    const isPlanned = isWon && server === id && steps !== null
    return { ...prospect, steps: isPlanned ? [...counting, ...steps] : null }
  })
}

/**
 * A leader can append an entry, and give others its log, which may let them accept a message in flight. It can also
 * send a part of its log. That matters only if it can win again, and then `safePrefix` allows for it.
 */
function ledBy({ id, currentTerm: term }: RaftNode, open: readonly Prospect[]): Prospect[] {
  const own = open.find(({ server }) => server === id)
  if (own === undefined) return []
  const tip = tipOf(own.path)
  const followers = open
    .filter(({ server, path }) => server !== id && !holds(path, tip))
    .map((follower) => {
      const { server } = follower
      const step = { type: 'replicate', server, leader: id, index: tip.index } as const
      return moved(follower, term, own.path, [step])
    })
  if (tip.term === term) return followers
  const longer = withEntryOf(own.path, term)
  return [...followers, moved(own, term, longer, [{ type: 'append', server: id }])]
}

/** The shortest and the longest log that the messages of one term can give a server. */
function afterMessages(
  start: Prospect,
  deliveries: readonly Delivery[],
  present: Present,
): Prospect[] {
  const own = deliveries
    .filter(({ message }) => message.to === start.server)
    .sort((a, b) => previousOf(a.message).index - previousOf(b.message).index)
  const [shortest] = own
    .flatMap((delivery) => afterMessage(start, delivery, present) ?? [])
    .sort((a, b) => compareTips(a.path, b.path))
  if (shortest === undefined) return []
  return [shortest, own.reduce((last, each) => afterMessage(last, each, present) ?? last, start)]
}

/** Null if the message is refused, or changes nothing. */
function afterMessage(
  before: Prospect,
  { id, message, isStray }: Delivery,
  { compacted, committed }: Present,
): Prospect | null {
  const steps = isStray
    ? null
    : ([{ type: 'deliver', server: before.server, message: id }] as const)
  if (message.type === 'InstallSnapshot') {
    const last = { index: message.lastIncludedIndex, term: message.lastIncludedTerm }
    if (holds(before.path, last)) return null
    // A snapshot holds only committed entries. Where the path has a gap, it may name a later term than the snapshot.
    const earlier = through(committed, last.index).filter(({ term }) => term < last.term)
    const path = continued(earlier, [last])
    return moved(before, message.term, path, message.offset === 0 && message.done ? steps : null)
  }
  // Compacted entries match every leader's log, and a path may not know their terms.
  const base = tipOf(compacted)
  const isCompacted = message.prevLogIndex < base.index && holds(before.path, base)
  const previous = isCompacted ? base : previousOf(message)
  if (!holds(before.path, previous)) return null
  const ends = termEndsAfter(message.prevLogIndex, message.entries)
  const path = continued(through(before.path, previous.index), ends)
  return holds(before.path, tipOf(path)) ? null : moved(before, message.term, path, steps)
}

function previousOf(message: Delivery['message']): Position {
  return message.type === 'AppendEntries'
    ? { index: message.prevLogIndex, term: message.prevLogTerm }
    : { index: logIndex(0), term: termOf(0) }
}

function moved(
  before: Prospect,
  term: Term,
  path: Path,
  steps: readonly PlanStep[] | null,
): Prospect {
  const timed = steps?.map((step) => ({ ...step, term }))
  return {
    server: before.server,
    term,
    vote: term === before.term ? before.vote : null,
    path,
    steps: before.steps === null || timed === undefined ? null : [...before.steps, ...timed],
  }
}

/** Keeps the first of equal prospects, which has the fewest steps, unless only a later one has a plan. */
function distinct(prospects: readonly Prospect[]): Prospect[] {
  const byState = new Map<string, Prospect>()
  for (const prospect of prospects) {
    const { server, term, vote, path } = prospect
    const key = [server, term, vote, tipOf(path).index, tipOf(path).term].join()
    if (byState.get(key)?.steps == null) byState.set(key, prospect)
  }
  return [...byState.values()]
}
