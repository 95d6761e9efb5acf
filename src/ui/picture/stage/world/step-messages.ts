import { allRules, isUpToDate, logIndex, termAt, type ServerId } from '../../../../core/raft/index'
import { get } from '../../../../core/lib/persistent-map'
import { isServer } from '../../../../core/server/links'
import { flightsOf } from '../../../../core/world/flight'
import type { Message } from '../../../../core/server/messages'
import { pendingTries } from '../../../../core/world/pending-reads'
import type { InFlight, LostMessage, World } from '../../../../core/world/world'
import type { Subject } from '../../../../playground/story/story-step'
import { queueOf } from '../../../../runtime/cluster/paused'
import { carries, isOfElection, isQuiet } from '../../layout/detail'
import type { Step } from '../../layout/stage-context'

/** One for each follower of the largest cluster. */
const maxLost = 8

/**
 * The lost messages that stay in a step's picture, the latest of each link. A cut is drawn itself, so what it has lost
 * stays only if the step is about it.
 */
export function lostInStep(
  lost: readonly LostMessage[],
  from: number,
  subject: Subject | undefined,
  world: World,
): readonly InFlight[] {
  const byLink = new Map<string, InFlight>()
  for (const { flight, event, isCutOff } of lost) {
    const isOwn =
      subject !== undefined && event >= subject.from && isAbout(flight.message, subject, world)
    if (isOwn && hasArrivedSince(flight, subject, world)) continue
    if (
      (isOwn && (isCutOff || !isSentAgain(flight, subject, world))) ||
      (event >= from && !isCutOff && !isQuiet(flight, null))
    )
      byLink.set(`${flight.from}>${flight.to}`, flight)
  }
  return [...byLink.values()].slice(-maxLost)
}

/** Whether the receiver of a lost copy has the entry by now. */
function hasArrivedSince({ message }: InFlight, subject: Subject, world: World): boolean {
  if (subject.type !== 'entry' || message.type !== 'AppendEntries') return false
  const log = world.servers[message.to]?.server?.raft.log
  const entry = message.entries[subject.index - message.prevLogIndex - 1]
  return log !== undefined && termAt(log, logIndex(subject.index)) === entry?.term
}

function isSentAgain({ from, to }: InFlight, subject: Subject, world: World): boolean {
  const onLink = queueOf(world).filter((each) => each.from === from && each.to === to)
  return subject.type === 'entry' && onLink.some(({ message }) => isAbout(message, subject, world))
}

function isAbout(message: Message, subject: Subject, world: World): boolean {
  if (subject.type === 'election') return isOfElection(message) && message.term === subject.term
  if (message.type === 'ClientResponse') return message.outcome.type === 'done'
  if (subject.type !== 'entry' || message.type !== 'AppendEntries') return false
  // A leader that is elected again copies the entry anew.
  const raft = world.servers[subject.leader]?.server?.raft
  const isOfEarlierTerm = raft?.role.type === 'leader' && message.term < raft.currentTerm
  return !isOfEarlierTerm && carries(message, subject.leader, subject.index)
}

/**
 * Whether the picture stands at a step whose sentence is not about this message, so that it is only a dot. `isDecided`
 * tells that the step is a win, a commit or a leader's end.
 */
export function isBesideStep(
  flight: InFlight,
  step: Step,
  world: World,
  isDecided: boolean,
): boolean {
  const { isAtMoment, before, subject } = step
  if (isAtMoment !== true) return false
  // What follows belongs to later steps, except for the client's answer.
  if (isDecided && isServer(flight.from) && isServer(flight.to)) return true
  const isOld = ({ id, message }: InFlight) =>
    before !== null &&
    get(before.inFlight, id) !== undefined &&
    !(subject?.type === 'election' && isEarlyRequest(message, subject, before))
  if (isOld(flight)) return true
  if (subject?.type !== 'election') return false
  const sent = flightsOf(world).flatMap((each) => (isOld(each) ? [] : each.message))
  return isBesideElection(flight.message, sent, subject, world)
}

type Election = Extract<Subject, { readonly type: 'election' }>

/** Whether a request is sent while a rival still writes its vote to disk. The next step tells of all their requests. */
function isEarlyRequest(message: Message, { candidacies }: Election, world: World): boolean {
  if (message.type !== 'RequestVote') return false
  return candidacies.some(({ server, term }) => {
    const slot = world.servers[server]
    const isWriting = slot?.server?.raft.currentTerm === term && slot.disk.currentTerm < term
    return term === message.term && isWriting
  })
}

/** `sent` has the messages of the step. */
function isBesideElection(
  message: Message,
  sent: readonly Message[],
  election: Election,
  world: World,
): boolean {
  if (!isOfElection(message)) return true
  if (message.type === 'RequestVote') return isEarlyRequest(message, election, world)
  const rivals = election.candidacies.filter(({ term }) => term === message.term)
  // A vote for one candidate says that the others get none.
  const ballot = rivals.find(({ server }) => server === message.to)?.ballots[message.from]
  const hasYes = sent.some((each) => each.type === 'RequestVoteResponse' && each.voteGranted)
  return ballot?.type === 'voted' && hasYes
}

/** The plain word for a heartbeat or a reply that means something in this step, or else empty. */
export function wordInStep(flight: InFlight, subject: Subject, world: World): string {
  const { message } = flight
  const isForRead = (leader: ServerId, round: number) =>
    subject.type === 'read' &&
    pendingTries(world, leader, subject.command).some(
      (read) => read.readIndex !== null && read.round === round,
    )
  if (message.type === 'AppendEntries' && message.entries.length === 0) {
    if (isForRead(message.from, message.round)) return 'still leader?'
    const known = world.servers[message.to]?.server?.raft.commitIndex ?? Infinity
    const isNews =
      subject.type === 'entry' &&
      known < subject.index &&
      subject.index <= Math.min(message.leaderCommit, message.prevLogIndex)
    return isNews ? 'committed' : ''
  }
  if (message.type === 'RequestVoteResponse' && subject.type === 'election') {
    const { from, to, term } = message
    const own = subject.candidacies.find((each) => each.server === to && each.term === term)
    const ballot = own?.ballots[from]
    if (ballot?.type === 'logBehind' && !isUpToDate(ballot.theirs, ballot.mine, allRules))
      return 'my log is newer'
    if (ballot?.type === 'voted') return `voted for ${ballot.votedFor}`
  }
  if (message.type !== 'AppendEntriesResponse' || !message.success) return ''
  if (isForRead(message.to, message.round)) return 'yes'
  return subject.type === 'entry' && !isQuiet(flight, world) ? 'stored' : ''
}

/** The story has no step for heartbeats, so a slide of a demo that is about nothing else names them. */
export function wordOnSlide({ message }: InFlight, { isDemoSlide }: Step): string {
  const isHeartbeat = message.type === 'AppendEntries' && message.entries.length === 0
  return isDemoSlide === true && isHeartbeat ? 'heartbeat' : ''
}
