import { encodeStore } from '../kv/snapshot'
import { assert } from '../lib/assert'
import {
  compact,
  isCompactionDue,
  lastIndex,
  stepRaft,
  type Micros,
  type RaftMessage,
  type RaftNode,
  type Rules,
  type Snapshot,
} from '../raft/index'
import { restore } from './boot'
import { difference } from './difference'
import type { Persist } from './disk'
import { applyCommitted, isCompactedByBytes, type Progressing } from './execute'
import type { ClientResponse, Message } from './messages'
import { outcomeOf, refuse, waitingFor } from './proposals'
import { answerRead, settleReads } from './reads'
import type { DraftServer, Server, Waiting, Input, ServerDecision } from './server'
import { takeInputs } from './take-inputs'

export type { ClientRefusal, Input, ServerDecision } from './server'

export interface Step {
  readonly server: Server
  /** The write to issue, if the persistent state has changed. */
  readonly write: Persist | null
  /** In the order of sending. They are numbered from 0 for their ids. */
  readonly messages: readonly Message[]
  readonly decisions: readonly ServerDecision[]
}

/**
 * Handles everything that waits as one batch. Raft comes first. Then the store executes committed entries,
 * reads are answered, and the log is compacted if it is due. The change of the persistent state becomes at
 * most one write. `now` is the time on the server's own clock.
 *
 * The order of writes and messages follows one rule. A leader whose term is durable sends AppendEntries and
 * InstallSnapshot at once, while its own disk is writing (thesis §10.2.1). Everything else that depends on a
 * change of persistent state waits in `writing` and is sent in the step that handles `stored`. During a
 * write, the first input must be `stored` or `storeFailed`.
 */
export function step(before: Server, now: Micros, inputs: readonly Input[]): Step {
  const taken = takeInputs(before, now, inputs)
  const { decisions, released, refusals, asked, writing, links } = taken
  const n = before.n + 1
  const stopped = (failure: string): Step => ({
    server: { ...before, n, writing, links, failure },
    write: null,
    messages: [],
    decisions,
  })
  if (taken.failure !== null) return stopped(taken.failure)

  const raft = stepRaft(before.raft, now, taken.raftInputs)
  decisions.push(...raft.decisions)
  const accepted: Waiting[] = []
  asked.forEach((request, i) => {
    const proposal = raft.proposals[i]
    assert(proposal !== undefined, 'every propose has a proposal')
    if (proposal.type === 'accepted') accepted.push(waitingFor(request, proposal))
    else refusals.push(refuse(request, outcomeOf(proposal)))
  })
  const waiting = accepted.length === 0 ? before.waiting : [...before.waiting, ...accepted]
  const { lastApplied, appliedBytes = 0, store } = before
  const progress = { lastApplied, appliedBytes, store, waiting }
  const restored =
    raft.installed === null ? progress : restoredFrom(raft.installed, waiting, raft.node.rules)
  if (typeof restored === 'string') return stopped(restored)
  const applied = applyCommitted(restored, raft.node, decisions)
  const answers: ClientResponse[] = []
  for (const { decision, answer } of refusals) {
    decisions.push(decision)
    answers.push(answer)
  }
  answers.push(...applied.answers)
  const { id } = before
  const settled = settleReads(id, taken.reads, raft.reads, applied, raft.node.rules, decisions)
  answers.push(...settled.answers)
  for (const read of taken.localReads) answers.push(answerRead(id, read, applied.store, decisions))

  const node = compactIfDue(raft.node, applied, taken.isSnapshotAsked, decisions)
  const isLeading = node.role.type === 'leader'
  const server: DraftServer = {
    id,
    incarnation: before.incarnation,
    n,
    raft: node,
    lastApplied: applied.lastApplied,
    store: applied.store,
    waiting: isLeading || !node.rules.answerOwnEntry ? applied.waiting : [],
    reads: settled.reads,
    nextRead: taken.nextRead,
    writing,
    lastSerial: before.lastSerial,
    links,
    failure: null,
  }
  if (isCompactedByBytes(node.options))
    server.appliedBytes = node.snapshot === raft.node.snapshot ? applied.appliedBytes : 0
  return persisted(server, before, { released, raftMessages: raft.messages, answers }, decisions)
}

/** The messages of a step, in three groups that the rule for writes treats differently. */
interface Outgoing {
  /** Messages that waited for the write that has just completed. */
  readonly released: readonly Message[]
  readonly raftMessages: readonly RaftMessage[]
  readonly answers: readonly ClientResponse[]
}

/** Issues the write for this step, if one is needed, and holds back the messages that must wait for it. */
function persisted(
  server: DraftServer,
  before: Server,
  { released, raftMessages, answers }: Outgoing,
  decisions: readonly ServerDecision[],
): Step {
  const { raft } = server
  const change = difference(before.raft, raft)
  const all: readonly Message[] =
    answers.length === 0 ? raftMessages : [...raftMessages, ...answers]
  if (change === null) {
    const messages = released.length === 0 ? all : [...released, ...all]
    return { server, write: null, messages, decisions }
  }
  // A server that wins by its own vote alone leads at once, before its term is durable. After a crash, it
  // could start the same term again.
  const isLeading = raft.role.type === 'leader' && raft.currentTerm === before.raft.currentTerm
  const mayGo = ({ type }: Message) =>
    !raft.rules.answerWhenDurable ||
    (isLeading && (type === 'AppendEntries' || type === 'InstallSnapshot'))
  const serial = before.lastSerial + 1
  const held = all.filter((message) => !mayGo(message))
  server.lastSerial = serial
  server.writing = { serial, lastIndex: lastIndex(raft.log), messages: held }
  const write: Persist = { type: 'persist', serial, ...change }
  return { server, write, messages: released.concat(all.filter(mayGo)), decisions }
}

/** The store restarts from the installed snapshot (§7), unless that holds no valid store. */
function restoredFrom(
  installed: Snapshot,
  waiting: readonly Waiting[],
  rules: Rules,
): Progressing | string {
  const { store, failure } = restore(installed, rules)
  if (failure !== null) return failure
  return { lastApplied: installed.lastIncludedIndex, appliedBytes: 0, store, waiting }
}

/** Compacts the log if the user asked for it or the log has grown enough (§7). */
function compactIfDue(
  node: RaftNode,
  { lastApplied, appliedBytes, store }: Progressing,
  isAsked: boolean,
  decisions: ServerDecision[],
): RaftNode {
  const isNews = lastApplied > (node.snapshot?.lastIncludedIndex ?? 0)
  if (isAsked && !isNews) decisions.push({ type: 'nothingToCompact' })
  if (!isNews || !(isAsked || isCompactionDue(node, lastApplied, appliedBytes))) return node
  const compacted = compact(node, lastApplied, encodeStore(store))
  decisions.push(compacted.decision)
  return compacted.node
}
