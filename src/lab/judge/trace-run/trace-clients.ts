import { type Assumption, wholeAndInOrder } from '../../../core/lib/assumptions'
import { requestIdOf } from '../../../linearizability/history-formats/lin-kv-messages'
import { MaelstromHistory } from '../../../linearizability/history-formats/maelstrom-history'
import type { History, HistoryOperation } from '../../../linearizability/history'
import { count } from '../../../core/explain/words'
import type { Knowledge } from '../traces/rules/knowledge'
import type { JsonObject, Sent } from '../traces/trace'
import type { ImportedSend, ImportedEvent } from '../traces/importer/imported-event'
import type { Verdict } from '../traces/verdict'
import { emptyMap } from '../../../core/lib/persistent-map'
import { Proxies } from './proxies'
import { RequestCopies } from './request-copies'
import { UnreadParts } from './unread-parts'

/** Collects what Maelstrom's clients saw in a trace, for the page and the command line alike. */
export class TraceClients {
  private readonly runs: (readonly HistoryOperation[])[] = []
  private unread: string | undefined
  private unreadAnswer: string | undefined
  /** Those of the first run that has any. */
  private notes: readonly string[] = []
  private readonly unreadParts = new UnreadParts()
  private readonly failed: (readonly HistoryOperation[])[] = []
  private readonly gaps: { text: string; from: number; to: number }[] = []
  private readonly assumes = new Set<Assumption>()
  private hole: string | undefined
  private skippedRuns = 0
  private knowledge: Knowledge | null = null
  /** The receiver of the request that is being added. No message may have shown yet that it is a server. */
  private requestReceiver: string | null = null
  private run = newRun((name) => this.isServer(name))

  get isEmpty(): boolean {
    return this.runs.length === 0 && this.run.clients.size === 0
  }

  /** Takes an event that the judge has just taken. `at` is its position in the history. */
  take(event: ImportedEvent, knowledge: Knowledge, at: number): void {
    if (event.ev === 'start') {
      this.endRun()
      this.run.listedMembers = event.nodes
      // Initial entries beyond a placeholder may have written values that the trace doesn't show.
      this.run.isIncomplete = (event.base ?? 0) > 1
    }
    this.knowledge = knowledge
    if (event.ev === 'gap') this.run.isIncomplete = true
    if (event.ev === 'boot') this.run.calls.boot(event.node, at)
    if (event.ev === 'recv') this.deliver(event.sent, at, event.line)
    if (event.ev !== 'send') return
    this.run.copies.takeSend(event.sent, event.body, at)
    const { src, dest, message } = event.sent
    this.run.hubs = (this.run.hubs ?? [src, dest]).filter((hub) => hub === src || hub === dest)
    const hasClient = message.kind === 'other' && (this.isOutsider(src) || this.isOutsider(dest))
    if (message.kind === 'client' || hasClient) this.add(event, at)
    else if (message.kind === 'other' && 'key' in event.body) {
      this.run.forwarders.add(src)
      this.unreadParts.takeServerRequest(event)
    } else this.unreadParts.takeRaftEvent(event.json)
  }

  /** Call it once, after the judge has ended. */
  history({ isOrdered }: Verdict): History {
    this.endRun()
    const operations = isOrdered ? this.runs.flat() : []
    const { unread, unreadAnswer, gaps, skippedRuns } = this
    const skipped = `Not checked: the clients of ${count(skippedRuns, 'run')} with a gap, without a beginning, or as only one server saw it.`
    const notes = [...this.notes, ...this.unreadParts.notes()]
    if (skippedRuns > 0) notes.unshift(skipped)
    if (this.unreadParts.mayExplainAnswer) this.assumes.add('unread-is-harmless')
    return {
      initial: emptyMap(),
      operations,
      notes,
      assumes: [...this.assumes],
      hole: this.assumes.has('no-missing-lines') ? this.hole : undefined,
      failed: isOrdered ? this.failed.flat() : [],
      gaps,
      ...(unread !== undefined && { unread }),
      ...(unreadAnswer !== undefined && { unreadAnswer }),
    }
  }

  private add(event: ImportedSend, at: number): void {
    const { sent, line, t } = event
    const { src, dest } = sent
    const body = this.bodyOf(event)
    this.requestReceiver = null
    const isRequest = !this.isServer(src) && body.in_reply_to === undefined
    if (isRequest) this.run.msgIds.set(requestIdOf(src, event.json.id), body.msg_id)
    if (isRequest) this.unreadParts.addReceiver(dest)
    if (isRequest && !this.isServer(dest)) this.run.proxies.takeRequest(sent, body)
    if (this.run.proxies.isForward(sent, body)) return
    if (isRequest) this.requestReceiver = dest
    else this.run.lastAnswerTime = Math.max(this.run.lastAnswerTime, t ?? -Infinity)
    const isNewClient = isRequest && 'key' in body && !this.run.clients.has(src)
    if (isNewClient) {
      this.run.clients.add(src)
      if (t !== null && t < this.run.lastAnswerTime)
        this.unread ??= `at line ${line} the time goes back, as if the logs of several clients were joined. Sort the lines by time.`
    }
    if (isRequest) this.unreadParts.takeRequest(body, event)
    else {
      this.unreadParts.takeAnswer(body, event)
      this.run.answers.push({ line, at })
    }
    const copy = this.run.calls.add({ src, dest, body }, at, line)
    if (copy === null) return
    this.run.hasTypeInBody ||= 'type' in event.body
    this.run.receivers.add(dest)
    this.run.copies.add(sent, copy)
  }

  /** The body as Maelstrom would have it. A recorder may write the type beside it, and name the request with `re`. */
  private bodyOf({ sent, body, json }: ImportedSend): JsonObject {
    const named = json.re == null ? undefined : this.run.msgIds.get(requestIdOf(sent.dest, json.re))
    return { type: sent.name, ...body, in_reply_to: body.in_reply_to ?? named }
  }

  private deliver(sent: Sent, at: number, line: number): void {
    const repeated = this.run.copies.takeRecv(sent)
    if (repeated !== null) this.run.calls.duplicate(repeated, at, line)
  }

  /** A client may have a boot line too, which makes the judge take it for a server. */
  private isOutsider(name: string): boolean {
    const { listedMembers } = this.run
    if (listedMembers.length === 0 || listedMembers.includes(name)) return false
    if (this.run.receivers.has(name)) return false
    return this.knowledge?.servers.get(name)?.highestSent == null
  }

  private isServer(name: string): boolean {
    const { knowledge } = this
    if (name === this.requestReceiver) return true
    if (this.isOutsider(name)) return false
    return knowledge !== null && (knowledge.members.has(name) || knowledge.servers.has(name))
  }

  /** Whether the run may be one server's own log, which lacks the clients of the others. */
  private isOneView(): boolean {
    const leaders = [...(this.knowledge?.leaders.values() ?? [])].map(({ node }) => node)
    const others = [...leaders, ...this.run.forwarders]
    return this.run.hubs?.some((hub) => others.some((other) => other !== hub)) ?? false
  }

  /** If no line is missing, an answer without a request is the server's mistake, and excuses nothing. */
  private missingRequest(): { readonly text: string; readonly from: number } | null {
    const line = this.run.calls.strayAnswerLine
    if (line === undefined || this.knowledge?.vouches.includes('no-missing-lines')) return null
    return {
      text: `Line ${line} answers a request that no earlier line has. Record every request of every client.`,
      // The request may have been sent at any time before its answer.
      from: 0,
    }
  }

  private noteGap(): void {
    const sign = this.missingRequest() ?? this.knowledge?.lacksMessages
    const first = this.run.answers.find(({ line }) => line >= (sign?.from ?? 0))
    const last = this.run.answers.at(-1)
    if (sign && first && last) this.gaps.push({ text: sign.text, from: first.at, to: last.at })
  }

  private historyOfRun(): History {
    this.run.calls.narrowRefused((copy) => this.run.copies.earliestEffect(copy))
    const history = this.run.calls.history()
    // Another protocol may well call its requests `read` and `write`.
    const isLinKv =
      this.run.hasTypeInBody || history.operations.some(({ response }) => response !== null)
    if (!isLinKv) {
      this.unreadParts.skipRequest(history.operations[0]?.callLine)
      return { initial: history.initial, operations: [] }
    }
    const line = this.run.proxies.unclearLine
    if (line === undefined) return history
    const note = `In line ${line}, a proxy sends a write that it has already answered. That may be a late forward or its own call, so the answer is not checked. Give its own calls another src.`
    return { ...history, notes: [...(history.notes ?? []), note] }
  }

  /** Each run begins with an empty store, so later runs get keys of their own. */
  private endRun(): void {
    const history = this.historyOfRun()
    const { operations, failed = [], notes = [], assumes = [], unread, unreadAnswer } = history
    const suffix = this.runs.length === 0 ? '' : ` of run ${this.runs.length + 1}`
    const isWhole = !this.run.isIncomplete && this.knowledge?.late !== true && !this.isOneView()
    if (isWhole) this.unreadAnswer ??= unreadAnswer
    if (operations.length > 0 && isWhole) {
      this.unread ??= unread
      if (this.notes.length === 0) this.notes = notes
      for (const each of assumes) this.assumes.add(each)
      this.noteGap()
      this.hole ??= this.knowledge?.hole
      this.failed.push(withKeySuffix(failed, suffix))
      for (const each of wholeAndInOrder)
        if (!this.knowledge?.vouches.includes(each)) this.assumes.add(each)
      if (this.knowledge?.isOrderInDoubt) this.assumes.add('lines-in-order')
      this.runs.push(withKeySuffix(operations, suffix))
    } else if (operations.length > 0) this.skippedRuns++
    this.run = newRun((name) => this.isServer(name))
  }
}

/** What is collected for one run, from its start line on. */
const newRun = (isServer: (name: string) => boolean) => ({
  calls: new MaelstromHistory(isServer),
  copies: new RequestCopies(),
  proxies: new Proxies(),
  /** By a client and the `id` of its request, the `msg_id`. */
  msgIds: new Map<string, unknown>(),
  /** The line and the position of each answer. */
  answers: [] as { readonly line: number; readonly at: number }[],
  /** A line or the beginning is missing. That may be a write, so the values that clients read can't be judged. */
  isIncomplete: false,
  /** The servers that the start line names. */
  listedMembers: [] as readonly string[],
  /** The names that have got a client's request: servers, or proxies in front of them. */
  receivers: new Set<string>(),
  clients: new Set<string>(),
  /** The names that send or get every message. */
  hubs: null as readonly string[] | null,
  /** The servers that pass a client's operation on to another server. */
  forwarders: new Set<string>(),
  /** A request has its `type` in the body, where Maelstrom has it. */
  hasTypeInBody: false,
  lastAnswerTime: -Infinity,
})

function withKeySuffix(
  operations: readonly HistoryOperation[],
  suffix: string,
): readonly HistoryOperation[] {
  // Most files have one run, whose history may be too large to copy.
  if (suffix === '') return operations
  return operations.map((each) => ({
    ...each,
    operation: { ...each.operation, key: each.operation.key + suffix },
  }))
}
