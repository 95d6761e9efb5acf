import { digest } from '../../../core/lib/digest'
import {
  countVotes,
  electionRules,
  currentConfiguration,
  hasQuorum,
  isJoint,
  isVoter,
  votersOf,
  type Decision,
  type RaftNode,
  type ServerId,
} from '../../../core/raft/index'
import type { Message } from '../../../core/server/messages'
import type { ServerDecision } from '../../../core/server/step'
import { leaderOf, membersOf, standingOf } from '../../../core/world/queries'
import type { ServerSlot, World } from '../../../core/world/world'
import type { Ballot, Candidacy, EpisodeOf } from './episode'
import { advance, amend, begin, joinSums, lastTold, type Plot } from './plot'
import { latestLeader, reachOf } from './reach'

type Election = EpisodeOf<'election'>
type DecisionOf<Type extends Decision['type']> = Extract<Decision, { readonly type: Type }>

const maxCandidacies = 12

/** Follows elections through one decision of a server. */
export function followElections(
  plot: Plot,
  world: World,
  raft: RaftNode,
  decision: ServerDecision,
): Plot {
  const { id } = raft
  const { count: event } = world
  switch (decision.type) {
    case 'becamePreCandidate':
    case 'becameCandidate':
      return afterCandidacy(plot, world, raft, decision)
    case 'transferStarted':
    case 'transferGivenUp':
      return afterTransfer(plot, event, raft, decision)
    case 'timeoutNowTaken': {
      if (!reachOf(world, id, electionRules(raft.rules)).isQuorum) return plot
      const term = decision.term + 1
      const next = closeFailedVote(withoutHandOver(plot, decision.from, id), term)
      const election = openElection(next) ?? newElection(next, event, term)
      const handOver = { from: decision.from, to: id, term, isLate: false }
      return moveOn(next, { ...election, handOvers: [...election.handOvers, handOver] }, event)
    }
    case 'voteGranted':
    case 'voteRefused': {
      const { to: server, term, isPreVote } = decision
      const ballot = decision.type === 'voteGranted' ? granted : decision.because
      return withBallot(plot, event, { server, term, isPreVote }, id, ballot)
    }
    case 'voteRequestIgnored': {
      const { from: server, term, leaderId } = decision
      const asked = { server, term, isPreVote: false }
      return withBallot(plot, event, asked, id, { type: 'leaderHeard', leaderId })
    }
    case 'voteCounted': {
      const { from, term, isPreVote } = decision
      if (!decision.granted) return plot
      return withBallot(plot, event, { server: id, term, isPreVote }, from, counted)
    }
    case 'becameLeader':
      return afterWin(plot, world, raft, decision)
    case 'becameFollower':
      if (decision.wasRole === 'leader') return afterStepDown(plot, event, id, decision)
      return decision.wasRole === 'follower' ? plot : closeNeedlessElection(plot, world)
    default:
      return plot
  }
}

/** Notes a request for a vote, or a vote, that will not arrive. */
export function afterLoss(plot: Plot, event: number, message: Message): Plot {
  const isPreVote = message.type === 'PreVote' || message.type === 'PreVoteResponse'
  if (message.type === 'RequestVote' || message.type === 'PreVote') {
    const { from: server, to, term } = message
    return withBallot(plot, event, { server, term, isPreVote }, to, { type: 'requestLost' })
  }
  if (!('voteGranted' in message) || !message.voteGranted) return plot
  const { from, to: server, term } = message
  return withBallot(plot, event, { server, term, isPreVote }, from, { type: 'voteLost' })
}

/** Ends the open election if its candidates have given up and the cluster has a leader that reaches a majority. */
export function closeNeedlessElection(plot: Plot, world: World): Plot {
  const election = openElection(plot)
  const leader = election === undefined ? null : latestLeader(plot, world)
  if (election === undefined || leader === null) return plot
  if (!reachOf(world, leader).isQuorum) return plot
  const leadersTerm = world.servers[leader]?.server?.raft.currentTerm ?? 0
  const goesOn = Object.values(world.servers).some(({ id, server }) => {
    if (server === null || plot.stuck.includes(id)) return false
    const { role, currentTerm } = server.raft
    return role.type === 'candidate' || role.type === 'preCandidate' || currentTerm > leadersTerm
  })
  return goesOn ? plot : amend(plot, { ...election, end: { type: 'needless', leader } })
}

/** Notes the terms of servers whose past the plot has not seen. */
export function withUnseenTerms(plot: Plot, slots: readonly (ServerSlot | undefined)[]): Plot {
  const terms = slots.map((slot) => (slot?.server?.raft ?? slot?.disk)?.currentTerm ?? 0)
  const unseenTerm = Math.max(...terms)
  return unseenTerm > plot.unseenTerm ? { ...plot, unseenTerm } : plot
}

/** Tells of a leader whose election happened in events that were skipped. */
export function afterUnseenElection(plot: Plot, world: World): Plot {
  const leader = leaderOf(world)
  const raft = leader === null ? undefined : world.servers[leader]?.server?.raft
  if (raft?.role.type !== 'leader' || raft.currentTerm <= plot.ledTerm) return plot
  const votes = countVotes(currentConfiguration(raft), raft.role.votes)
  const open = openElection(plot)
  const episodes = plot.episodes.filter((each) => each !== open)
  return afterWin({ ...plot, episodes }, world, raft, { term: raft.currentTerm, ...votes })
}

const granted: Ballot = { type: 'granted' }
const counted: Ballot = { type: 'counted' }

function afterTransfer(
  before: Plot,
  event: number,
  raft: RaftNode,
  { type, to }: DecisionOf<'transferStarted' | 'transferGivenUp'>,
): Plot {
  const { id: server, role } = raft
  const successor = type === 'transferStarted' ? to : null
  const plot = { ...before, successors: { ...before.successors, [server]: successor } }
  if (type === 'transferStarted') {
    const goesOn = role.type === 'leader' && role.transfer?.to === to
    return goesOn ? begin(plot, event, { type: 'handOver', server, to }) : plot
  }
  const isTimeout = isVoter(currentConfiguration(raft), to)
  const acceptsWrites = role.type === 'leader' && role.transfer === null
  return begin(plot, event, { type: 'handOverGivenUp', server, to, isTimeout, acceptsWrites })
}

/** A handover and its election are one step, unless something was told between them. */
function withoutHandOver(plot: Plot, from: ServerId, to: ServerId): Plot {
  const last = lastTold(plot)
  if (last?.type !== 'handOver' || last.server !== from || last.to !== to) return plot
  return { ...plot, episodes: joinSums(plot.episodes.filter((each) => each !== last)) }
}

function afterCandidacy(
  plot: Plot,
  world: World,
  raft: RaftNode,
  { type, term }: DecisionOf<'becameCandidate' | 'becamePreCandidate'>,
): Plot {
  const { id: server } = raft
  const { count: event, servers } = world
  const isPreVote = type === 'becamePreCandidate'
  const reach = reachOf(world, server, electionRules(raft.rules))
  if (!reach.isQuorum && raft.role.type !== 'leader') {
    if (plot.stuck.includes(server)) return plot
    const stuck = { ...plot, stuck: [...new Set([...plot.stuck, server, ...reach.voters])] }
    const last = lastTold(plot)
    const isAlike =
      last?.type === 'stuck' &&
      last.isPreVote === isPreVote &&
      !isJoint(reach.configuration) &&
      digest(last.reach.configuration) === digest(reach.configuration) &&
      last.reach.contact === reach.contact &&
      last.reach.voters.length === reach.voters.length
    return isAlike
      ? advance(stuck, { ...last, servers: [...new Set([...last.servers, server])] }, event)
      : begin(stuck, event, { type: 'stuck', servers: [server], isPreVote, reach })
  }
  const firstBallot = (id: ServerId): Ballot =>
    id === server ? counted : { type: servers[id]?.server == null ? 'down' : 'unanswered' }
  const ballots = Object.fromEntries(
    votersOf(reach.configuration).map((id) => [id, firstBallot(id)]),
  )
  const next = closeFailedVote(plot, term)
  const election = openElection(next) ?? reopened(next) ?? newElection(next, event, term)
  const candidacies = [
    ...election.candidacies.filter((each) => each.server !== server || each.term !== term),
    { server, term, isPreVote, isOutside: isOutside(world, server), ballots, tries: 1 },
  ].slice(-maxCandidacies)
  return moveOn(next, { ...election, candidacies }, event)
}

function isOutside(world: World, server: ServerId): boolean {
  const { configuration, isCommitted } = membersOf(world)
  return isCommitted && standingOf(configuration, server) === 'outside'
}

/** The candidacies of an election's last term if voters have refused them and no answer is still to come, else none. */
export function failedVoteOf({ candidacies, ledTerm }: Election): readonly Candidacy[] {
  const term = Math.max(...candidacies.map((each) => each.term))
  const rivals = candidacies.filter((each) => each.term === term && !each.isPreVote)
  const ballots = new Set(
    rivals.flatMap((each) => Object.values(each.ballots).map(({ type }) => type)),
  )
  const isAnswered = !ballots.has('unanswered') && !ballots.has('granted')
  const isRefused = ballots.has('voted') || ballots.has('leaderHeard') || ballots.has('logBehind')
  return term > ledTerm && isAnswered && isRefused ? rivals : []
}

/**
 * A split vote or a leader's end stays a step of its own when a later term begins, and a sole candidate's loss at any
 * next try.
 */
function closeFailedVote(plot: Plot, term: number): Plot {
  const election = openElection(plot)
  if (election === undefined) return plot
  const failed = failedVoteOf(election)
  const hasDeposed = election.deposed !== null && election.deposed.term < term
  const isOver = hasDeposed || failed.length === 1 || failed.some((each) => each.term < term)
  return isOver ? amend(plot, { ...election, end: { type: 'failed' } }) : plot
}

function afterWin(
  plot: Plot,
  { count: event, servers }: World,
  raft: RaftNode,
  { term, votes, voters }: Omit<DecisionOf<'becameLeader'>, 'type'>,
): Plot {
  const { id: server, role } = raft
  const hasVoted = (id: ServerId) => role.type !== 'leader' || role.votes[id] === true
  const isMajority =
    (raft.rules.majorityElects && raft.rules.bothHalvesDecide) ||
    hasQuorum(currentConfiguration(raft), hasVoted)
  const old = Object.values(servers).find(
    (slot) => slot.server?.raft.role.type === 'leader' && slot.server.raft.currentTerm < term,
  )
  const oldLeader = old === undefined ? null : { server: old.id, isFrozen: old.status === 'frozen' }
  const end = { type: 'won', server, term, votes, voters, isMajority, oldLeader } as const
  const election = openElection(plot) ?? newElection(plot, event, term)
  const led = term < plot.ledTerm ? plot : { ...plot, ledTerm: term, leader: server }
  return moveOn(led, { ...election, end }, event)
}

/** A leader's end belongs to the election or the repair that caused it, if there is one. */
function afterStepDown(
  before: Plot,
  event: number,
  server: ServerId,
  { term, because, from: sender }: DecisionOf<'becameFollower'>,
): Plot {
  const plot = before.leader === server ? { ...before, leader: null } : before
  const election = openElection(plot)
  const isRunning = election?.candidacies.some((each) => each.term === term && !each.isPreVote)
  if (election !== undefined && isRunning === true && because === 'higherTerm')
    return moveOn(plot, { ...election, deposed: { server, term } }, event)
  const resignation = { server, term, because, sender }
  const last = lastTold(plot)
  const isAfterRepair =
    last?.type === 'links' && last.resignation === null && last.after.cuts.length === 0
  return isAfterRepair && last.before.cuts.length > 0 && because === 'higherTerm'
    ? advance(plot, { ...last, resignation }, event)
    : begin(plot, event, { type: 'stepDown', ...resignation })
}

/** Which ballots replace which: a copy of a message may be lost, or refused, after another has counted. */
function rankOf({ type }: Ballot): number {
  const order = ['unanswered', 'down', 'requestLost', 'refused', 'granted', 'voteLost', 'counted']
  return order.indexOf(order.includes(type) ? type : 'refused')
}

function withBallot(
  plot: Plot,
  event: number,
  { server, term, isPreVote }: Pick<Candidacy, 'server' | 'term' | 'isPreVote'>,
  voter: ServerId,
  ballot: Ballot,
): Plot {
  const election = lastElection(plot)
  const own = election?.candidacies.find(
    (each) => each.server === server && each.term === term && each.isPreVote === isPreVote,
  )
  const before = own?.ballots[voter]
  if (election === undefined || own === undefined || before === undefined) return plot
  const isKnownDown = before.type === 'down' && ballot.type === 'requestLost'
  if (isKnownDown || rankOf(ballot) <= rankOf(before)) return plot
  const changed = { ...own, ballots: { ...own.ballots, [voter]: ballot } }
  const candidacies = election.candidacies.map((each) => (each === own ? changed : each))
  const next = { ...election, candidacies }
  // The moment of a failed vote is that of its last answer, so that the picture shows the tallies.
  const hasFailed = election.end === null && failedVoteOf(next).includes(changed)
  if (hasFailed) return foldRepeatedLoss(moveOn(plot, next, event))
  // A pre-vote has no end of its own, so its moment is that of its latest refusal.
  const isRefusal = isPreVote && (ballot.type === 'leaderHeard' || ballot.type === 'logBehind')
  const isLatest = election.end === null && election === lastTold(plot)
  return isRefusal && isLatest ? moveOn(plot, next, event) : amend(plot, next)
}

/** Moves an election's moment to this event, so that its sentence may tell of all answers so far. */
function moveOn(plot: Plot, election: Election, event: number): Plot {
  const handOvers = election.handOvers.map((each) => {
    const successor = plot.successors[each.from]
    return { ...each, isLate: successor !== undefined && successor !== each.to }
  })
  return advance(plot, { ...election, handOvers, shown: election.candidacies }, event)
}

/** Makes one episode of the last two if a sole candidate has lost both with the same answers. */
function foldRepeatedLoss(plot: Plot): Plot {
  const [before, last] = plot.episodes.slice(-2)
  if (before?.type !== 'election' || last?.type !== 'election') return plot
  const [earlier, loss] = [soleLossOf(before), soleLossOf(last)]
  if (earlier === undefined || loss === undefined) return plot
  const isNextTry = earlier.server === loss.server && earlier.term === loss.term - 1
  if (!isNextTry || answersOf(earlier) !== answersOf(loss)) return plot
  const candidacies = [{ ...loss, tries: earlier.tries + 1 }]
  const folded = { ...last, key: before.key, from: before.from, candidacies }
  return moveOn({ ...plot, episodes: plot.episodes.slice(0, -1) }, folded, last.event)
}

/** The candidacy of an election that has had no other, and no effect. */
function soleLossOf(election: Election): Candidacy | undefined {
  const { candidacies, deposed, handOvers } = election
  const isAlone = candidacies.length === 1 && deposed === null && handOvers.length === 0
  return isAlone ? failedVoteOf(election)[0] : undefined
}

function answersOf({ ballots }: Candidacy): string {
  return Object.values(ballots)
    .map((ballot) => (ballot.type === 'leaderHeard' ? ballot.leaderId : ballot.type))
    .join()
}

function lastElection({ episodes }: Plot): Election | undefined {
  return episodes.findLast((each) => each.type === 'election')
}

function openElection(plot: Plot): Election | undefined {
  const last = lastElection(plot)
  return last?.end === null ? last : undefined
}

/** Needless elections in a row are one. */
function reopened(plot: Plot): Election | undefined {
  const last = lastTold(plot)
  const isNeedless = last?.type === 'election' && last.end?.type === 'needless'
  return isNeedless ? { ...last, end: null } : undefined
}

function newElection(plot: Plot, event: number, firstTerm: number): Election {
  const ledTerm = Math.max(plot.ledTerm, plot.unseenTerm)
  const span = { key: `election ${event}`, from: event, event }
  const facts = { candidacies: [], shown: [], handOvers: [], deposed: null, end: null }
  return { type: 'election', firstTerm, ledTerm, ...span, ...facts }
}
