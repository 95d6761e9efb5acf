import type { DecisionOf } from '../../../core/explain/phrase'
import { digest } from '../../../core/lib/digest'
import {
  countVotes,
  electionRules,
  currentConfiguration,
  hasQuorum,
  isVoter,
  votersOf,
  type RaftNode,
  type ServerId,
} from '../../../core/raft/index'
import type { Message } from '../../../core/server/messages'
import type { ServerDecision } from '../../../core/server/step'
import { currentTermOf, leadersOf, membersOf, standingOf } from '../../../core/world/queries'
import type { ServerSlot } from '../../../core/world/world'
import type { Ballot, Campaign, ElectionNews } from './fact'
import { note, noteAct, remember, type Observer, type StepObserver } from './observer'
import { latestLeader, reachOf } from './reach'

/** Follows elections through one decision of a server. */
export function followElections(observer: StepObserver, decision: ServerDecision): void {
  const { raft, known } = observer
  const { id } = raft
  switch (decision.type) {
    case 'becamePreCandidate':
    case 'becameCandidate':
      return afterCandidacy(observer, decision)
    case 'transferStarted':
    case 'transferGivenUp':
      return afterTransfer(observer, decision)
    case 'voteGranted': {
      const { mine, theirs, to: server } = decision
      const isLogTermLater = raft.rules.compareLastTermFirst && theirs.term > mine.term
      const isSound = known.hasAllRules && !known.hasDiskDamage
      const log = isLogTermLater ? 'laterTerm' : isSound ? 'upToDate' : null
      return noteBallot(observer, { ...decision, server }, id, { type: 'granted', log })
    }
    case 'voteRefused':
      return noteBallot(observer, { ...decision, server: decision.to }, id, decision.because)
    case 'voteRequestIgnored': {
      const { from: server, term, leaderId } = decision
      const asked = { server, term, isPreVote: false }
      return noteBallot(observer, asked, id, { type: 'leaderHeard', leaderId })
    }
    case 'voteCounted':
      if (decision.granted)
        noteBallot(observer, { ...decision, server: id }, decision.from, { type: 'counted' })
      return
    case 'voteIgnored':
      if (decision.because === 'olderTerm' && !decision.isPreVote)
        noteNews(observer, { type: 'lateAnswer', term: decision.term })
      return
    case 'becameLeader':
      return afterWin(observer, raft, decision)
    case 'becameFollower':
      return afterStepDown(observer, decision)
    default:
  }
}

function noteNews(observer: Observer, news: ElectionNews, isAct = false): void {
  const { world, known } = observer
  const ledTerm = Math.max(known.ledTerm, known.unseenTerm)
  const openTerms = Object.values(world.servers)
    .filter(({ id, server }) => server?.raft.role.type === 'candidate' && !known.stuck.includes(id))
    .map(currentTermOf)
  note(observer, { type: 'vote', news, ledTerm, openTerms, successors: known.successors }, isAct)
}

function noteBallot(observer: Observer, campaign: Campaign, voter: ServerId, ballot: Ballot): void {
  const { server, term, isPreVote } = campaign
  noteNews(observer, { type: 'ballot', server, term, isPreVote, voter, ballot })
}

/** Notes a request for a vote, or a vote, that will not arrive. If its receiver was down, the network is not to blame. */
export function afterLoss(observer: Observer, message: Message, isReceiverDown: boolean): void {
  const isPreVote = message.type === 'PreVote' || message.type === 'PreVoteResponse'
  if (message.type === 'RequestVote' || message.type === 'PreVote') {
    const { from: server, to, term } = message
    noteBallot(observer, { server, term, isPreVote }, to, {
      type: isReceiverDown ? 'down' : 'requestLost',
    })
  } else if ('voteGranted' in message && message.voteGranted) {
    const { from, to: server, term } = message
    noteBallot(observer, { server, term, isPreVote }, from, {
      type: 'voteLost',
      isCandidateDown: isReceiverDown,
    })
  }
}

/** Notes it if all candidates have given up, and the cluster has a leader that reaches a majority. */
export function afterCandidateEnds(observer: Observer): void {
  const { world, known } = observer
  const leader = latestLeader(observer)
  if (leader === null || !reachOf(world, leader).isQuorum) return
  const leadersTerm = world.servers[leader]?.server?.raft.currentTerm ?? 0
  const goesOn = Object.values(world.servers).some(({ id, server }) => {
    if (server === null || known.stuck.includes(id)) return false
    const { role, currentTerm } = server.raft
    return role.type === 'candidate' || role.type === 'preCandidate' || currentTerm > leadersTerm
  })
  if (!goesOn) noteNews(observer, { type: 'needless', leader })
}

/** Remembers the terms of servers whose past was not seen. */
export function rememberUnseenTerms(
  observer: Observer,
  slots: readonly (ServerSlot | undefined)[],
): void {
  const terms = slots.map((slot) => (slot?.server?.raft ?? slot?.disk)?.currentTerm ?? 0)
  const unseenTerm = Math.max(...terms)
  if (unseenTerm > observer.known.unseenTerm) remember(observer, { unseenTerm })
}

/** Notes a leader whose election happened in events that were skipped. */
export function afterUnseenElection(observer: Observer): void {
  const { world, known } = observer
  const raft = leadersOf(world)[0]?.server?.raft
  if (raft?.role.type !== 'leader' || raft.currentTerm <= known.ledTerm) return
  const votes = countVotes(currentConfiguration(raft), raft.role.votes)
  afterWin(observer, raft, { term: raft.currentTerm, ...votes })
}

function afterTransfer(
  observer: StepObserver,
  { type, to }: DecisionOf<'transferStarted' | 'transferGivenUp'>,
): void {
  const { id: server, role } = observer.raft
  const successor = type === 'transferStarted' ? to : null
  remember(observer, { successors: { ...observer.known.successors, [server]: successor } })
  if (type === 'transferGivenUp') {
    const isTimeout = isVoter(currentConfiguration(observer.raft), to)
    const acceptsWrites = role.type === 'leader' && role.transfer === null
    note(observer, { type: 'handOverGivenUp', server, to, isTimeout, acceptsWrites })
  } else if (role.type === 'leader' && role.transfer?.to === to)
    noteAct(observer, { type: 'handOver', server, to })
}

function afterCandidacy(
  observer: StepObserver,
  { type, term }: DecisionOf<'becameCandidate' | 'becamePreCandidate'>,
): void {
  const { world, known, raft, decisions } = observer
  const { id: server } = raft
  const isPreVote = type === 'becamePreCandidate'
  const reach = reachOf(world, server, electionRules(raft.rules))
  const members = membersOf(world)
  const timeout = decisions.find((each) => each.type === 'timedOut')
  const isAct = timeout?.isEarly === true
  if (!reach.isQuorum && raft.role.type !== 'leader') {
    if (known.stuck.includes(server) && !isAct) return
    const minority = [...new Set([server, ...reach.voters])].filter(
      (id) => !reachOf(world, id, electionRules(raft.rules)).isQuorum,
    )
    remember(observer, { stuck: [...new Set([...known.stuck, ...minority])] })
    const isOutdated =
      (raft.configurations.at(-1)?.index ?? 0) < members.index &&
      digest(votersOf(reach.configuration)) !== digest(votersOf(members.configuration))
    const isQuorumWeak = !raft.rules.majorityElects
    const stuck = { servers: [server], minority, isPreVote, reach, isOutdated, isQuorumWeak }
    return note(observer, { type: 'stuck', ...stuck }, isAct)
  }
  const firstBallot = (id: ServerId): Ballot => ({
    type: id === server ? 'counted' : world.servers[id]?.server == null ? 'down' : 'unanswered',
  })
  const ballots = Object.fromEntries(
    votersOf(reach.configuration).map((id) => [id, firstBallot(id)]),
  )
  const isOutside = members.isCommitted && standingOf(members.configuration, server) === 'outside'
  const askedBy = decisions.find((each) => each.type === 'timeoutNowTaken')?.from ?? null
  const cause = { isTimeout: timeout !== undefined, askedBy, lastLeader: known.lastLeader }
  const candidacy = { server, term, isPreVote, isOutside, ballots, tries: 1, hasWon: false }
  noteNews(observer, { type: 'candidacy', ...candidacy, ...cause }, isAct)
}

function afterWin(
  observer: Observer,
  raft: RaftNode,
  { term, votes, voters }: Omit<DecisionOf<'becameLeader'>, 'type'>,
): void {
  const { id: server, role } = raft
  const hasVoted = (id: ServerId) => role.type !== 'leader' || role.votes[id] === true
  const isMajority =
    (raft.rules.majorityElects && raft.rules.bothHalvesDecide) ||
    hasQuorum(currentConfiguration(raft), hasVoted)
  const old = Object.values(observer.world.servers).find(
    (slot) => slot.server?.raft.role.type === 'leader' && slot.server.raft.currentTerm < term,
  )
  const oldLeader = old === undefined ? null : { server: old.id, isFrozen: old.status === 'frozen' }
  const electors = votersOf(currentConfiguration(raft)).filter(hasVoted)
  noteNews(observer, { type: 'won', server, term, votes, voters, electors, isMajority, oldLeader })
  if (term >= observer.known.ledTerm)
    remember(observer, {
      ledTerm: term,
      lastLeader: server,
      leader: server,
      lastWinAt: observer.world.at,
    })
}

function afterStepDown(observer: StepObserver, decision: DecisionOf<'becameFollower'>): void {
  const { term, because, from: sender, wasRole } = decision
  const { id: server } = observer.raft
  if (wasRole === 'follower') return
  if (wasRole !== 'leader') return afterCandidateEnds(observer)
  if (observer.known.leader === server) remember(observer, { leader: null })
  const { successors } = observer.known
  const isOverwritten = observer.decisions.some(({ type }) => type === 'truncated')
  note(observer, { type: 'stepDown', server, term, because, sender, successors, isOverwritten })
}
