import { unreachable } from '../lib/assert'
import type { RandomState } from '../lib/random'
import { onInstallSnapshot, refuseSnapshot } from './compaction'
import type { Configuration, PlacedConfiguration } from './configuration'
import type { Decision } from './decisions'
import {
  onElectionTimeout,
  onRequestVoteResponse,
  onPreVote,
  onPreVoteResponse,
  refusePreVote,
  onRequestVote,
  refuseVote,
} from './election'
import { becomeFollower, onAppendEntries, refuseAppend } from './follower'
import { logIndex, type LogIndex, type Micros, type ServerId, type Term } from './ids'
import {
  advanceCommitIndex,
  onPropose,
  onStored,
  onQuorumCheck,
  ignoreAnswer,
  onAppendEntriesResponse,
  onInstallSnapshotResponse,
} from './leader'
import { entriesOf, lastIndex, type Log } from './log'
import { manageMembers, onMembershipRequest } from './membership'
import type { AdminRequest, RaftMessage, RequestVote } from './messages'
import type { Proposal, RaftNode, ReadResult, Timer } from './node'
import type { RaftOptions } from './options'
import { confirmReads, noteWaitingReads, onRead, onReadIndex, onReadIndexResponse } from './reads'
import { onHeartbeatTimeout, replicate } from './replication'
import type { Rules } from './rules'
import type { Snapshot } from './snapshot'
import { drawElectionTimer, onRestartTimers, heardLeader, outwaitsLeases } from './timers'
import {
  onTransferRequest,
  onTransferTimeout,
  sendTimeoutNowIfReady,
  onTimeoutNow,
} from './transfer'
import { begin, type Transition } from './transition'

/** The inputs of a Raft server. The time is an argument of `stepRaft`. */
export type RaftInput =
  | { readonly type: 'receive'; readonly message: RaftMessage }
  /** Fires the timers whose deadlines have passed. */
  | { readonly type: 'wake' }
  /** Fires one timer now, whatever its deadline. */
  | { readonly type: 'timeout'; readonly timer: Timer }
  /** Time was paused: restarts the timers whose deadlines passed meanwhile. */
  | { readonly type: 'restartTimers' }
  /** Everything up to `lastIndex` is durable on this server's own disk. */
  | { readonly type: 'stored'; readonly lastIndex: LogIndex }
  | { readonly type: 'propose'; readonly command: string }
  /**
   * A linearizable read; `isLease` relies on clocks instead of a round of messages (thesis §6.4). `id`
   * returns in a `ReadResult`.
   */
  | { readonly type: 'read'; readonly id: number; readonly isLease: boolean }
  | { readonly type: 'ask'; readonly ask: AdminRequest }
  | { readonly type: 'configure'; readonly options: RaftOptions; readonly rules: Rules }

export interface RaftStep {
  readonly node: RaftNode
  /** In the order of sending. `core/server/` decides which of them wait for the disk. */
  readonly messages: readonly RaftMessage[]
  /** The result of each `propose`, in order. */
  readonly proposals: readonly Proposal[]
  readonly reads: readonly ReadResult[]
  /** The state machine must restart from this snapshot; null in most steps. */
  readonly installed: Snapshot | null
  readonly decisions: readonly Decision[]
}

/** The persistent state apart from log and snapshot (Figure 2). */
export interface HardState {
  readonly currentTerm: Term
  readonly votedFor: ServerId | null
}

export interface BootRaft {
  readonly id: ServerId
  /** The configuration before the first entry; empty for a server that waits to be added. */
  readonly bootstrap: Configuration
  readonly options: RaftOptions
  readonly rules: Rules
  readonly hardState: HardState
  readonly log: Log
  readonly snapshot: Snapshot | null
  readonly now: Micros
  readonly random: RandomState
}

/**
 * A server that starts from its disk: a follower that knows no leader. Only the entries in its snapshot are
 * known to be committed.
 */
export function bootRaft(boot: BootRaft): RaftNode {
  const { id, options, rules, hardState, log, snapshot } = boot
  const { timer, random } = drawElectionTimer(boot.random, options, boot.now)
  // It may have answered a leader just before it stopped. Its election timer runs at least as long as that lease.
  const heardAt = outwaitsLeases(options) && hardState.currentTerm > 0 ? boot.now : null
  return {
    id,
    options,
    rules,
    currentTerm: hardState.currentTerm,
    votedFor: hardState.votedFor,
    log,
    snapshot,
    configurations: configurationsOf(boot),
    commitIndex: snapshot?.lastIncludedIndex ?? logIndex(0),
    storedIndex: lastIndex(log),
    incoming: null,
    role: { type: 'follower', leaderId: null, heardAt, ...timer },
    uncommittedBytes: 0,
    random,
  }
}

/**
 * Handles the inputs in order: Figure 2 as one pure function. New entries are sent once, after the last
 * input, so a batch of proposals costs one AppendEntries for each follower.
 */
export function stepRaft(before: RaftNode, now: Micros, inputs: readonly RaftInput[]): RaftStep {
  const t = begin(before, now)
  const commands: string[] = []
  for (const input of inputs) {
    if (input.type === 'propose') commands.push(input.command)
    else {
      if (commands.length > 0) onPropose(t, commands.splice(0))
      onInput(t, input)
    }
  }
  onPropose(t, commands)
  lead(t)
  const { node, messages, proposals, reads, installed, decisions } = t
  return { node, messages, proposals, reads, installed, decisions }
}

/** `propose` is handled separately, since consecutive commands are appended together. */
type OtherInput = Exclude<RaftInput, { readonly type: 'propose' }>

/** Handles a single input. A leader's messages follow in `lead`. */
function onInput(t: Transition, input: OtherInput): void {
  switch (input.type) {
    case 'receive':
      return onReceive(t, input.message)
    case 'wake':
      return onWake(t)
    case 'timeout':
      return onTimeout(t, input.timer)
    case 'restartTimers':
      return onRestartTimers(t)
    case 'stored':
      return onStored(t, input.lastIndex)
    case 'read':
      return onRead(t, input.id, input.isLease)
    case 'ask': {
      const { ask } = input
      const outcome =
        ask.type === 'transfer' ? onTransferRequest(t, ask.to) : onMembershipRequest(t, ask)
      t.decisions.push({ type: 'asked', ask, outcome })
      return
    }
    case 'configure':
      t.node.options = input.options
      t.node.rules = input.rules
      return
    default:
      return unreachable(input)
  }
}

function onTimeout(t: Transition, timer: Timer): void {
  switch (timer) {
    case 'election':
      return onElectionTimeout(t)
    case 'heartbeat':
      return onHeartbeatTimeout(t)
    case 'quorumCheck':
      return onQuorumCheck(t)
    case 'transfer':
      return onTransferTimeout(t)
    default:
      return unreachable(timer)
  }
}

/** Fires the timers that have run out. */
function onWake(t: Transition): void {
  const { node, now } = t
  const { role } = node
  if (role.type !== 'leader') {
    if (role.electionDeadline <= now) onElectionTimeout(t)
    return
  }
  if (role.transfer !== null && role.transfer.deadline <= now) onTransferTimeout(t)
  if (node.options.checkQuorum && role.quorumCheckDeadline <= now) onQuorumCheck(t)
  if (role.heartbeatDeadline <= now) onHeartbeatTimeout(t)
}

/** What a leader does after all inputs: it manages members and reads, and sends messages. */
function lead(t: Transition): void {
  const { node } = t
  if (node.role.type !== 'leader') return
  if (!node.rules.countOwnCopyWhenDurable) advanceCommitIndex(t, node.role)
  manageMembers(t)
  if (node.role.type !== 'leader') return
  noteWaitingReads(t, node.role)
  replicate(t, node.role)
  // A leader that is its own quorum confirms a round by starting it.
  if (node.role.reads.length > 0) confirmReads(t, node.role)
  sendTimeoutNowIfReady(t, node.role)
}

/**
 * The configurations in the log, after the one from the snapshot or, without a snapshot, the one that the
 * cluster began with.
 */
function configurationsOf({ log, snapshot, bootstrap }: BootRaft): readonly PlacedConfiguration[] {
  const index = snapshot?.lastIncludedIndex ?? logIndex(0)
  const found = [{ index, configuration: snapshot?.configuration ?? bootstrap }]
  const entries = entriesOf(log, logIndex(index + 1))
  entries.forEach((entry, i) => {
    if (entry.type !== 'configuration') return
    found.push({ index: logIndex(index + 1 + i), configuration: entry.configuration })
  })
  return found
}

/**
 * What every message goes through first (§5.1; Figure 2, Rules for Servers). A higher term makes this server
 * a follower of that term, and a message with an older term is refused. So handlers can rely on equal terms.
 * Senders outside this server's configuration are answered, too, since that configuration may be outdated
 * (thesis §4.2.2).
 */
function onReceive(t: Transition, message: RaftMessage): void {
  const { node } = t
  if (message.type === 'RequestVote' && isDisruptiveVoteRequest(t, message)) return
  if (message.term > node.currentTerm && carriesSenderTerm(message)) takeTerm(t, message)
  if (message.term < node.currentTerm && isRefusedWhenOlder(t, message)) refuse(t, message)
  else handle(t, message)
}

/**
 * A server that hears from a leader ignores the candidate's term, unless the leader asked for the election
 * (§6).
 */
function isDisruptiveVoteRequest(t: Transition, request: RequestVote): boolean {
  if (!t.node.options.sticky || request.isTransfer) return false
  const heard = heardLeader(t)
  if (heard === null) return false
  const { from, term } = request
  t.decisions.push({ type: 'voteRequestIgnored', from, term, ...heard })
  return true
}

/** A pre-vote and its grant name a term that no server has started yet (thesis §9.6). */
function carriesSenderTerm(message: RaftMessage): boolean {
  if (message.type === 'PreVote') return false
  return message.type !== 'PreVoteResponse' || !message.voteGranted
}

function takeTerm(t: Transition, { term, from }: RaftMessage): void {
  const { node } = t
  node.currentTerm = term
  node.votedFor = null
  node.uncommittedBytes = 0
  if (node.rules.stepDownOnHigherTerm || node.role.type === 'follower') {
    becomeFollower(t, 'higherTerm', from)
  }
}

/** Vote requests have a rule of their own for older terms, and reads are answered whatever the term. */
function isRefusedWhenOlder(t: Transition, { type }: RaftMessage): boolean {
  const hasOwnRule =
    type === 'RequestVoteResponse' || type === 'ReadIndex' || type === 'ReadIndexResponse'
  return t.node.rules.refuseOlderTerms && !hasOwnRule
}

/**
 * Tells the sender of an older term about the newer one. The sender may lead that newer term by now, and would
 * take the refusal for a response to a current request. Rounds restart in each term, and its log may have
 * changed, so the refusal has 0 in place of the request's round and index.
 */
function refuse(t: Transition, message: RaftMessage): void {
  const { rules, currentTerm } = t.node
  const because = { type: 'olderTerm', term: message.term, currentTerm } as const
  switch (message.type) {
    case 'PreVote':
      return refusePreVote(t, message, because)
    case 'RequestVote':
      return refuseVote(t, message, because)
    case 'AppendEntries': {
      const cleared = rules.echoOnlyWithinTerm && { round: 0, prevLogIndex: logIndex(0) }
      if (rules.answerOlderTerms) refuseAppend(t, { ...message, ...cleared }, because)
      return
    }
    case 'InstallSnapshot': {
      const cleared = rules.echoOnlyWithinTerm && { round: 0, lastIncludedIndex: logIndex(0) }
      if (rules.answerOlderTerms) refuseSnapshot(t, { ...message, ...cleared }, because)
      return
    }
    default:
      ignoreAnswer(t, message, 'stale')
  }
}

function handle(t: Transition, message: RaftMessage): void {
  switch (message.type) {
    case 'PreVote':
      return onPreVote(t, message)
    case 'PreVoteResponse':
      return onPreVoteResponse(t, message)
    case 'RequestVote':
      return onRequestVote(t, message)
    case 'RequestVoteResponse':
      return onRequestVoteResponse(t, message)
    case 'AppendEntries':
      return onAppendEntries(t, message)
    case 'AppendEntriesResponse':
      return onAppendEntriesResponse(t, message)
    case 'InstallSnapshot':
      return onInstallSnapshot(t, message)
    case 'InstallSnapshotResponse':
      return onInstallSnapshotResponse(t, message)
    case 'TimeoutNow':
      return onTimeoutNow(t, message)
    case 'ReadIndex':
      return onReadIndex(t, message)
    case 'ReadIndexResponse':
      return onReadIndexResponse(t, message)
    default:
      return unreachable(message)
  }
}

/** The input of one substep. */
export type SubstepInput =
  | Exclude<RaftInput, { readonly type: 'propose' }>
  /** Consecutive commands are proposed together. */
  | { readonly type: 'proposeAll'; readonly commands: readonly string[] }
  /** What a leader does after all inputs. */
  | { readonly type: 'lead' }

/**
 * The effect of a single input within a step: the node before and after it, and the decisions and messages.
 */
export interface Substep {
  readonly input: SubstepInput
  readonly now: Micros
  readonly before: RaftNode
  readonly after: RaftNode
  readonly decisions: readonly Decision[]
  readonly messages: readonly RaftMessage[]
}

/**
 * Splits a step of `stepRaft` into one substep for each input, to explain the step. It runs the same handlers
 * on the same node, in the same order. The last substep ends with the result of the step.
 */
export function substepsOf(
  before: RaftNode,
  now: Micros,
  inputs: readonly RaftInput[],
): readonly Substep[] {
  const t = begin(before, now)
  return substepInputs(inputs).map((input) => {
    const decided = t.decisions.length
    const sent = t.messages.length
    const node = copyOf(t)
    take(t, input)
    const decisions = t.decisions.slice(decided)
    return {
      input,
      now,
      before: node,
      after: copyOf(t),
      decisions,
      messages: t.messages.slice(sent),
    }
  })
}

function substepInputs(inputs: readonly RaftInput[]): readonly SubstepInput[] {
  const all: SubstepInput[] = []
  let commands: string[] = []
  const flush = () => {
    if (commands.length > 0) all.push({ type: 'proposeAll', commands })
    commands = []
  }
  for (const input of inputs) {
    if (input.type === 'propose') commands.push(input.command)
    else {
      flush()
      all.push(input)
    }
  }
  flush()
  all.push({ type: 'lead' })
  return all
}

function take(t: Transition, input: SubstepInput): void {
  switch (input.type) {
    case 'proposeAll':
      return onPropose(t, input.commands)
    case 'lead':
      return lead(t)
    default:
      return onInput(t, input)
  }
}

/** Later inputs change the draft, so a substep keeps a copy. */
function copyOf({ node, now }: Transition): RaftNode {
  return begin(node, now).node
}
