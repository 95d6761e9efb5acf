import { count } from '../../../core/explain/words'
import { integer, nameOf } from '../traces/importer/fields'
import type { Knowledge, ServerState } from '../traces/rules/knowledge'
import {
  isReply,
  type JsonObject,
  type Message,
  saysYes,
  type Sent,
  type StateChange,
  type TraceEntry,
} from '../traces/trace'
import type { ImportedSend, ImportedEvent } from '../traces/importer/imported-event'
import {
  unobserved,
  type Content,
  type ObservedServer,
  type TraceMessage,
  type TraceMove,
  type TraceStep,
} from './trace-run'
import { clip } from './trace-words'

type Mutable<T> = { -readonly [K in keyof T]: T[K] }
type DraftMessage = Mutable<TraceMessage> & { readonly received: number[] }
type DraftStep = Mutable<Omit<TraceStep, 'message'>> & { readonly message: DraftMessage | null }

/** One run of a trace while it is read. */
export class Observation {
  readonly servers = new Set<string>()
  readonly steps: DraftStep[] = []
  readonly messages = new Map<Sent | null, DraftMessage>()
  readonly moves: Mutable<TraceMove>[] = []
  hasStates = false
  firstIndex = 1
}

/** Further events on one line are this far apart. It is small enough for all that fit on a line, and exact in a double. */
const eventFraction = 2 ** -22

/** Adds an event that the judge has just taken. */
export function observe(run: Observation, traced: ImportedEvent, knowledge: Knowledge): void {
  const last = run.steps.at(-1)
  const event = Math.max(traced.line, (last?.event ?? 0) + eventFraction)
  const servers = last?.servers ?? new Map<string, ObservedServer>()
  const isUnreadable =
    traced.ev === 'gap' || (traced.ev === 'send' && traced.sent.message.kind === 'unreadable')
  const step: DraftStep = {
    event,
    type: 'note',
    node: null,
    message: null,
    note: '',
    codeLine: null,
    move: 0,
    mark: null,
    isUnreadable,
    servers,
    ...stepOf(run, traced, event),
  }
  addStep(run, step)
  const { type, node } = step
  if (node === null || !run.servers.has(node)) return
  const before = servers.get(node) ?? unobserved
  const { state, saved } = knowledge.server(node)
  // A server with state lines is shown as they say. Any other is shown as its messages prove.
  if (state !== null || saved !== null) {
    if (type === 'state' || type === 'crash' || type === 'boot')
      step.servers = new Map(servers).set(node, statedServer(state ?? saved, type === 'crash'))
    return
  }
  let after = before
  if (traced.ev === 'crash') after = { ...unobserved, role: 'down' }
  if (traced.ev === 'boot') after = unobserved
  if (traced.ev === 'send' && before.role !== 'down')
    after = afterSending(before, traced.sent.message, traced.request?.message)
  const held = knowledge.holding(node)
  const shown = after.log !== null && 'leaderTerm' in after.log ? after.log : null
  if (held?.index !== shown?.through || held?.leaderTerm !== shown?.leaderTerm)
    after = {
      ...after,
      log: held && { through: held.index, leaderTerm: held.leaderTerm, knowledge },
    }
  if (after !== before) step.servers = new Map(servers).set(node, after)
}

function addStep({ steps, moves }: Observation, step: DraftStep): void {
  const { event, node, note } = step
  if (moves.length === 0)
    moves.push({ text: 'The servers start', node: null, first: event, last: event })
  if (step.type === 'move') moves.push({ text: note, node, first: event, last: event })
  const move = moves.at(-1)
  if (move !== undefined) move.last = event
  step.move = moves.length - 1
  steps.push(step)
}

function statedServer(state: ServerState | null, isDown: boolean): ObservedServer {
  return {
    role: isDown ? 'down' : (state?.role ?? null),
    term: state?.currentTerm ?? null,
    commit: state?.commitIndex ?? null,
    log: state?.log ? { through: state.log.last, stated: state.log } : null,
    state: { votedFor: state?.votedFor ?? null },
  }
}

/** What has changed, such as "has role leader, currentTerm 2". */
function describeState(change: StateChange): string {
  const { isSaved, log, matchIndex } = change
  const parts = (['role', 'currentTerm', 'votedFor', 'commitIndex'] as const)
    .filter((name) => change[name] !== undefined)
    .map((name) => `${name} ${change[name]}`)
  if (log?.from != null) parts.push(`a log up to index ${log.from - 1 + log.entries.length}`)
  else if (log !== undefined) parts.push(count(log.entries.length, 'entry', 'entries'))
  if (matchIndex?.size)
    parts.push(`matchIndex ${[...matchIndex].map((pair) => pair.join(': ')).join(', ')}`)
  return clip(`${isSaved ? 'saves' : 'has'} ${parts.join(', ') || 'the same state'}`, 200)
}

function otherStep({ hasStates }: Observation, json: JsonObject): Partial<DraftStep> {
  const { ev, text } = json
  const node = typeof json.node === 'string' ? json.node : null
  if (hasStates && (ev === 'move' || ev === 'console'))
    return { type: ev, node, note: clip(nameOf(text) ?? '', 400), codeLine: integer(json.codeLine) }
  return {
    type: ev === 'partition' || ev === 'heal' ? ev : 'note',
    node,
    note: clip(String(ev), 40),
  }
}

function stepOf(run: Observation, traced: ImportedEvent, event: number): Partial<DraftStep> {
  if ('node' in traced) run.servers.add(traced.node)
  switch (traced.ev) {
    case 'start':
      for (const node of traced.nodes) run.servers.add(node)
      run.hasStates = traced.states === true
      return { note: 'the trace begins' }
    case 'send':
      if (traced.sent.message.kind === 'zombie')
        return {
          note: `a killed instance of ${clip(traced.sent.src, 40)} sends a message, which is skipped`,
        }
      return {
        type: 'send',
        node: traced.sent.src,
        message: addMessage(run, traced, event),
        codeLine: traced.codeLine,
      }
    case 'recv': {
      const message = run.messages.get(traced.sent)
      if (message === undefined) return { note: 'a skipped message is delivered' }
      message.received.push(event)
      return { type: 'recv', node: message.to, message }
    }
    case 'crash':
    case 'boot':
      return {
        type: traced.ev,
        node: traced.node,
        note: traced.ev === 'boot' ? 'starts' : 'crashes',
      }
    case 'apply':
      return {
        node: traced.node,
        note: `applies ${traced.isSnapshot ? 'snapshot ' : ''}${traced.index}`,
      }
    case 'gap':
      return { note: clip(traced.reason, 200) }
    case 'state':
      return { type: 'state', node: traced.node, note: describeState(traced.change) }
    case 'finding':
      return {
        node: traced.node,
        note: `fails: ${clip(traced.text, 400)}`,
        codeLine: traced.codeLine,
      }
    case 'other':
      return otherStep(run, traced.json)
  }
}

function addMessage(
  run: Observation,
  { sent, request, entries }: ImportedSend,
  event: number,
): DraftMessage {
  const { src, dest, message } = sent
  if ('term' in message) run.servers.add(src).add(dest)
  if (message.kind === 'AppendEntries' && message.prevLogIndex < 0) run.firstIndex = 0
  const name = sent.name || ('term' in message ? message.kind : 'a message')
  const added: DraftMessage = {
    from: src,
    to: dest,
    name: name === request?.name ? `the reply to ${name}` : name,
    content: contentOf(message, entries),
    request: run.messages.get(request) ?? null,
    sent: event,
    received: [],
    mark: null,
  }
  run.messages.set(sent, added)
  return added
}

/** One more than a message draws, to tell that there are more. All entries of a long trace would fill the memory. */
const keptEntries = 3

function contentOf(message: Message, entries: readonly TraceEntry[]): Content {
  if (!('term' in message)) return { type: 'other' }
  const { term } = message
  switch (message.kind) {
    case 'RequestVote':
      return { type: 'RequestVote', term }
    case 'RequestVoteReply':
      return { type: 'RequestVoteResponse', term, voteGranted: message.voteGranted }
    case 'AppendEntries':
      return {
        type: 'AppendEntries',
        term,
        prevLogIndex: message.prevLogIndex,
        entryCount: message.entryCount,
        firstEntries: entries.slice(0, keptEntries),
      }
    case 'Heartbeat':
      return { type: 'AppendEntries', term, prevLogIndex: null, entryCount: 0, firstEntries: [] }
    case 'AppendEntriesReply':
      return { type: 'AppendEntriesResponse', term, success: message.success }
    case 'InstallSnapshot':
      return { type: 'InstallSnapshot', term, lastIncludedIndex: message.lastIncludedIndex }
    case 'InstallSnapshotReply':
      return { type: 'InstallSnapshotResponse', term }
    case 'HeartbeatReply':
      return { type: 'other' }
  }
}

/**
 * Only the messages that a server sends show its state, because it may ignore those that it gets. A thread may send
 * late, so a message of a lower term changes nothing, and a leader stays one if it sends a RequestVote of its term.
 */
function afterSending(
  before: ObservedServer,
  message: Message,
  request: Message | undefined,
): ObservedServer {
  if (!('term' in message)) return before
  const isYes = saysYes(message)
  // Some implementations fill in the reply's term before they adopt the request's.
  const accepted = isYes && request !== undefined && 'term' in request ? request.term : null
  const term = Math.max(message.term ?? -1, accepted ?? -1)
  if (term < (before.term ?? 0)) return before
  let { role, commit } = term === before.term ? before : unobserved
  if (message.kind === 'RequestVote') role ??= 'candidate'
  else if (!isReply(message)) role = 'leader'
  else if (isYes) {
    role = 'follower'
    commit = null
  }
  if ('leaderCommit' in message && message.leaderCommit !== null)
    commit = Math.max(commit ?? -1, message.leaderCommit)
  const isSame = role === before.role && term === before.term && commit === before.commit
  return isSame ? before : { role, term, commit, log: before.log, state: null }
}
