import {
  type Channel,
  type Knowledge,
  maxTermsBack,
  type Position,
  put,
  type ServerFacts,
  type Sighting,
  type Transit,
} from './knowledge'
import { kindOfName } from './spellings'
import type { Message, Sent } from './trace'

/** Notes what a delivery allows its receiver to do. A delivery never accuses. */
export function deliver(run: Knowledge, transit: Transit, line: number): void {
  const { sent, message } = transit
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
  // An unknown message with a commit index may bring the committed state along.
  if (message.kind === 'other')
    server.mayHaveUpTo = Math.max(server.mayHaveUpTo, transit.commitIndex ?? -1)
  // A pre-vote that only a flag marks may be answered by what looks like a vote.
  if (message.kind === 'PreVote' && kindOfName(sent.name).family !== 'preVote')
    channelOf(server, 'vote', sent.src).isCountable = false
  if (message.kind === 'RequestVote')
    open(channelOf(server, 'vote', sent.src), transit, message.term)
  if (isFromLeader(message)) deliverFromLeader(server, transit, message, line)
  if (message.kind === 'RequestVoteReply') noteVoidVote(server, transit, line)
  for (const { term, index } of transit.credits ?? []) {
    const tally = message.kind === 'RequestVoteReply' ? server.votes : server.acks
    const byServer = tally.get(term) ?? put(tally, term, new Map<string, Sighting>())
    if (index <= (byServer.get(sent.src)?.index ?? -Infinity)) continue
    byServer.set(sent.src, { term, index, line: sent.line })
    if (tally === server.acks) raiseCommitBound(run, server, term)
  }
}

function noteVoidVote(server: ServerFacts, { sent, credits }: Transit, line: number): void {
  const term = credits?.at(-1)?.term
  if (term === undefined) return
  const isOld = term < (server.highestSent?.term ?? 0)
  if (!isOld && server.votes.get(term)?.has(sent.src) !== true) return
  if (server.voidVotes.push({ line, voter: sent.src, term }) > 4) server.voidVotes.shift()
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
  open(channelOf(server, 'log', transit.sent.src), transit, message.term)
  if (message.kind === 'Heartbeat') return
  const end = endOf(message)
  const reach =
    server.delivered.get(message.term) ??
    put(server.delivered, message.term, { lowestPrevious: Infinity, highestEnd: -1 })
  insertSorted(server.leaderTerms, message.term)
  reach.highestEnd = Math.max(reach.highestEnd, end)
  if (server.recent.push({ line, sentLine: transit.sent.line, end }) > 64) server.recent.shift()
  if (message.kind === 'InstallSnapshot') {
    reach.lowestPrevious = -1
    server.commitBound = Math.max(server.commitBound, end)
    server.mayHaveUpTo = Math.max(server.mayHaveUpTo, end)
    return
  }
  reach.lowestPrevious = Math.min(reach.lowestPrevious, message.prevLogIndex)
  if (server.undecided.size >= 256) for (const each of server.undecided) assumeStored(server, each)
  if (transit.spans !== null) server.undecided.add(transit)
}

export function assumeStored(server: ServerFacts, request: Transit): void {
  server.undecided.delete(request)
  for (const { term, last } of request.spans ?? [])
    if (term === null) server.mayHaveUpTo = Math.max(server.mayHaveUpTo, last)
    else server.mayHave.set(term, Math.max(server.mayHave.get(term) ?? -1, last))
  // What a server may have stored stays so, and another delivery adds nothing.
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
  leader.commitBound = Math.max(leader.commitBound, isOwnTerm ? onMajority : onAll)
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
      run.report.gap(`it answers line ${request.sent.line}, which has no recv`)
    return request
  }
  if (newest === null && !run.late)
    run.report.gap(
      `it is read as ${reply.message.kind}, but no such request has arrived. Give replies "re", or name the messages under "types" in a mapping`,
    )
  if (!channel.isCountable || run.hasGap || run.late) return null
  // Without recv lines a duplicate is invisible, and its reply would be taken for that of the next request.
  if (only !== null && run.hasRecv) return only
  const { message } = reply
  const isVote = message.kind === 'RequestVoteReply' && message.voteGranted
  return isVote && newest !== null && termOf(newest.message) === message.term ? newest : null
}

/** The most that a yes can mean to its receiver. */
export function creditsOf(
  run: Knowledge,
  reply: Transit,
  request: Transit | null,
): readonly Position[] {
  const { message, sent } = reply
  const matchIndex = ('matchIndex' in message ? message.matchIndex : null) ?? -1
  if (request !== null)
    return [
      { term: termOf(request.message) ?? 0, index: Math.max(endOf(request.message), matchIndex) },
    ]
  // Some fill in the reply's term before they adopt the request's.
  const own = termOf(message) ?? 0
  const later = channelOfReply(run, reply)
    .terms.slice(-8)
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
  return (
    channels.get(from) ??
    put(channels, from, { open: 0, only: null, newest: null, terms: [], isCountable: true })
  )
}

function open(channel: Channel, request: Transit, term: number): void {
  channel.only = channel.open++ === 0 ? request : null
  if (term > (channel.terms.at(-1) ?? -1)) channel.newest = request
  insertSorted(channel.terms, term)
}

/** Leaves out a term that is further back than any search goes. */
function insertSorted(terms: number[], term: number): void {
  for (let at = terms.length; at >= terms.length - maxTermsBack; at--) {
    const before = terms[at - 1] ?? -Infinity
    if (before < term) terms.splice(at, 0, term)
    if (before <= term) return
  }
}
