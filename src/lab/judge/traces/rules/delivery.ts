import {
  Channel,
  type Knowledge,
  maxTermsBack,
  type Position,
  put,
  type ServerFacts,
  type Sighting,
  type Transit,
} from './knowledge'
import type { Message, Sent } from '../trace'

/** These bound what is kept for each server. */
const maxKept = {
  /** Only proofs cite these two. */
  voidVotes: 4,
  recentDeliveries: 64,
  /** Beyond this, the requests count as stored, which is in the server's favour. */
  undecidedRequests: 256,
} as const

/** A reply without an id may answer a request of one of the latest terms, up to this many. */
const maxTermsOfReply = 8

/** Notes what a delivery allows its receiver to do. A delivery never accuses. */
export function deliver(run: Knowledge, transit: Transit | null, line: number): void {
  if (transit === null) return
  const { sent, message } = transit
  if (message.kind === 'RequestVoteReply') run.counts.voteRepliesDelivered++
  if (message.kind === 'AppendEntriesReply') run.counts.appendRepliesDelivered++
  const server = run.server(sent.dest)
  // Before the first recv, messages count as delivered when sent. Their recv is no second delivery.
  const wasAssumed = transit.deliveredLine === sent.line && line > sent.line
  if (transit.deliveredLine === null || wasAssumed) {
    transit.deliveredLine = line
    transit.termBefore = server.highestSent
    transit.holdingBefore = server.holding
  }
  if (wasAssumed) return
  transit.unanswered++
  server.lastDelivered = sent
  if (message.kind === 'AppendEntriesReply')
    server.repliesInTerm.set(
      sent.src,
      Math.max(server.repliesInTerm.get(sent.src) ?? 0, message.term ?? 0),
    )
  server.highestDelivered = Math.max(server.highestDelivered, termOf(message) ?? 0)
  if (transit.commitIndex !== null)
    server.commitBound = Math.max(server.commitBound, transit.commitIndex - run.commitOffset)
  else if (transit.mayHideCommit) server.mayKnowMoreCommits = true
  // An unknown message with a commit index may bring the committed state along.
  if (message.kind === 'other')
    server.mayHaveUpTo = Math.max(server.mayHaveUpTo, transit.commitIndex ?? -1)
  if (message.kind === 'PreVote' && message.isOnlyFlagged)
    channelOf(server, 'vote', sent.src).isCountable = false
  if (message.kind === 'RequestVote')
    openRequest(channelOf(server, 'vote', sent.src), transit, message.term)
  if (isFromLeader(message)) deliverFromLeader(server, transit, message, line)
  if (message.kind === 'RequestVoteReply') noteVoidVote(server, transit, line)
  countCredits(run, server, transit)
}

/** Counts a reply as a vote or as an acknowledgement for its receiver. */
function countCredits(run: Knowledge, server: ServerFacts, reply: Transit): void {
  const { sent, message, credits } = reply
  const isVote = message.kind === 'RequestVoteReply'
  const tally = isVote ? server.votes : server.acks
  for (const { term, index } of credits ?? []) {
    const bySender = tally.get(term) ?? put(tally, term, new Map<string, Sighting>())
    const best = bySender.get(sent.src)
    if (best !== undefined && index <= best.index) continue
    bySender.set(sent.src, { term, index, line: sent.line })
    if (!isVote) raiseCommitBound(run, server, term)
  }
}

/** Remembers a vote that must not be counted, because it is of an older term or a duplicate. */
function noteVoidVote(server: ServerFacts, { sent, credits }: Transit, line: number): void {
  const term = credits?.at(-1)?.term
  if (term === undefined) return
  const isOld = term < (server.highestSent?.term ?? 0)
  const isDuplicate = server.votes.get(term)?.has(sent.src) === true
  if (!isOld && !isDuplicate) return
  server.voidVotes.push({ line, voter: sent.src, term })
  if (server.voidVotes.length > maxKept.voidVotes) server.voidVotes.shift()
}

export type LeaderMessage = Extract<
  Message,
  { kind: 'AppendEntries' | 'InstallSnapshot' | 'Heartbeat' }
>

export const isFromLeader = (message: Message): message is LeaderMessage =>
  message.kind === 'AppendEntries' ||
  message.kind === 'InstallSnapshot' ||
  message.kind === 'Heartbeat'

export const termOf = (message: Message): number | null => ('term' in message ? message.term : null)

/** The index up to which a yes to this request acknowledges. */
export function endOf(message: Message): number {
  if (message.kind === 'AppendEntries') return message.prevLogIndex + message.entryCount
  return message.kind === 'InstallSnapshot' ? message.lastIncludedIndex : -1
}

function deliverFromLeader(
  server: ServerFacts,
  transit: Transit,
  message: LeaderMessage,
  line: number,
): void {
  openRequest(channelOf(server, 'log', transit.sent.src), transit, message.term)
  if (message.kind === 'Heartbeat') return
  const end = endOf(message)
  const reach =
    server.delivered.get(message.term) ??
    put(server.delivered, message.term, { lowestPrevious: Infinity, highestEnd: -1 })
  insertSorted(server.leaderTerms, message.term)
  reach.highestEnd = Math.max(reach.highestEnd, end)
  server.recent.push({ line, sentLine: transit.sent.line, end })
  if (server.recent.length > maxKept.recentDeliveries) server.recent.shift()
  if (message.kind === 'InstallSnapshot') {
    reach.lowestPrevious = -1
    server.commitBound = Math.max(server.commitBound, end)
    server.mayHaveUpTo = Math.max(server.mayHaveUpTo, end)
    return
  }
  reach.lowestPrevious = Math.min(reach.lowestPrevious, message.prevLogIndex)
  if (server.undecided.size >= maxKept.undecidedRequests)
    for (const each of server.undecided) assumeStored(server, each)
  if (transit.spans !== null) server.undecided.add(transit)
}

/** From now on, the server may have the entries of this request. */
export function assumeStored(server: ServerFacts, request: Transit): void {
  server.undecided.delete(request)
  for (const { term, last } of request.spans ?? [])
    if (term === null) server.mayHaveUpTo = Math.max(server.mayHaveUpTo, last)
    else server.mayHave.set(term, Math.max(server.mayHave.get(term) ?? -1, last))
  // Another delivery of the request adds nothing, so its spans can be freed.
  request.spans = null
}

function raiseCommitBound(run: Knowledge, leader: ServerFacts, term: number): void {
  const { majority } = run
  if (majority === null) return
  const indexes = [...(leader.acks.get(term)?.values() ?? [])]
    .map(({ index }) => index)
    .sort((a, b) => b - a)
  // The leader counts itself. An entry that all servers have is safe whatever its term (§5.4.2).
  const onMajority = indexes[majority - 2] ?? -1
  const onAll = indexes[run.members.size - 2] ?? -1
  if (onMajority <= leader.commitBound) return
  const isOwnTerm = (run.termInLeaderLog(term, onMajority) ?? term) === term
  const index = isOwnTerm ? onMajority : onAll
  if (index <= leader.commitBound) return
  leader.commitBound = index
  leader.ownCommit = { index, term }
}

/** The request that a reply answers, or null if that is not certain. `named` is the one that its id names. */
export function matchRequest(run: Knowledge, reply: Transit, named: Sent | null): Transit | null {
  const request = named === null ? null : (run.transits[named.serial] ?? null)
  if (reply.isZombie) return request
  const channel = channelOfReply(run, reply)
  const { only, newest } = channel
  channel.only = null
  if (channel.open > 0) channel.open--
  else channel.isCountable = false
  if (request !== null) {
    if (request.deliveredLine === null && !request.isZombie)
      run.report.gap(`it answers line ${request.sent.line}, which has no recv before this line`)
    return request
  }
  if (newest === null && !run.late)
    run.report.gap(
      `it is read as ${reply.message.kind}, but no such request has arrived. Give replies "re", or name the messages under "types" in a mapping`,
    )
  if (!channel.isCountable || run.late) return null
  // Without recv lines a duplicate is invisible, and its reply would be taken for that of the next request.
  if (only !== null && run.hasRecv) return only
  const { message } = reply
  const isVote = message.kind === 'RequestVoteReply' && message.voteGranted
  return isVote && newest !== null && termOf(newest.message) === message.term ? newest : null
}

/** The terms in which the receiver of a yes may count it, each with the highest index that it may acknowledge. */
export function creditsOf(run: Knowledge, reply: Transit): readonly Position[] {
  const { message, sent, request } = reply
  const matchIndex = ('matchIndex' in message ? message.matchIndex : null) ?? -1
  if (request !== null)
    return [
      { term: termOf(request.message) ?? 0, index: Math.max(endOf(request.message), matchIndex) },
    ]
  // Some implementations fill in the reply's term before they adopt the request's.
  const own = termOf(message) ?? 0
  const later = channelOfReply(run, reply)
    .terms.slice(-maxTermsOfReply)
    .filter((term) => term > own)
  const { delivered } = run.server(sent.src)
  return [own, ...later].map((term) => ({
    term,
    index: Math.max(delivered.get(term)?.highestEnd ?? -1, matchIndex),
  }))
}

const channelOfReply = (run: Knowledge, { sent, message }: Transit): Channel =>
  channelOf(run.server(sent.src), message.kind === 'RequestVoteReply' ? 'vote' : 'log', sent.dest)

function channelOf(server: ServerFacts, sort: 'vote' | 'log', from: string): Channel {
  const channels = server.channels[sort]
  return channels.get(from) ?? put(channels, from, new Channel())
}

function openRequest(channel: Channel, request: Transit, term: number): void {
  channel.only = channel.open === 0 ? request : null
  channel.open++
  if (term > (channel.terms.at(-1) ?? -1)) channel.newest = request
  insertSorted(channel.terms, term)
}

/** Adds a term to a rising list, unless the list has it, or its place is further back than any search goes. */
function insertSorted(terms: number[], term: number): void {
  for (let at = terms.length; at >= terms.length - maxTermsBack; at--) {
    const before = terms[at - 1] ?? -Infinity
    if (before < term) terms.splice(at, 0, term)
    if (before <= term) return
  }
}
