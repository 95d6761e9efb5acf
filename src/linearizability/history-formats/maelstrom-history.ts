import type { Operation } from '../../core/kv/operation'
import { emptyMap } from '../../core/lib/persistent-map'
import type { History, HistoryOperation } from '../history'
import {
  type Body,
  isDefiniteError,
  isLikeOperation,
  mayBeRetry,
  observationOf,
  operationOf,
  requestIdOf,
  writeSuccesses,
} from './lin-kv-messages'

type Message = { readonly src: string; readonly dest: string; readonly body: unknown }
type Call = { -readonly [K in keyof HistoryOperation]: HistoryOperation[K] }
type AnswerPlace = { readonly at: number; readonly place?: string }

/** A request as it was sent once, to one server. */
export interface RequestCopy {
  readonly requestId: string
  readonly client: string
  readonly server: string
  readonly operation: Operation
  /** A line has shown its delivery. */
  isDelivered?: boolean
  /** The network has made it, and the client has not asked twice. */
  readonly isDuplicate?: boolean
}

interface OpenRequest {
  readonly call: Call
  /** Those that were sent and have got no error. */
  readonly copies: RequestCopy[]
  /** The position of the latest definite error for a copy. */
  refusedAt?: number
  /** The position of the first copy after that error. */
  resentAt?: number | undefined
  /** A copy has got an error that leaves its outcome unknown. */
  mayHappen: boolean
  /** The copies that were sent after such an error, and have got no answer. */
  readonly retries: Call[]
}

/** What was read in a way that the user may not expect. */
const noteTexts = {
  possibleRetry:
    'a request repeats the one before it, and counts as a new call. An answer that comes after the client’s next request may go unchecked. If it is a retry, record it with the same msg_id.',
  lateCopy:
    'a request comes again after its success, and counts as a retry. If it is a new call, give it a new msg_id.',
  partialRefusal:
    'a write is refused that has another copy, and a refusal speaks for one copy only. If a server forwarded it, record that server as src.',
  lateRefusal:
    'a write that was sent once is refused after its success. Only the success counts, because the refusal may be for a forward that came twice.',
  repeatAfterBoot:
    'a client repeats a request with its msg_id after a restart. That may be a retry or a new call, so a wrong answer to it may pass. Give a new call a new msg_id.',
  secondResult:
    'a swap that was sent again gets another result. Either it ran twice, or an answer is wrong. Answers that follow its success are not checked.',
  sharedId:
    'a client that has restarted uses the msg_id of a request that is still open, so answers to that id are not checked. Give a new call a new msg_id.',
  strayAnswer: 'an answer fits no request of its client, so it is not checked.',
}
type NoteKind = keyof typeof noteTexts

/**
 * Collects the history of Maelstrom's lin-kv clients from a trace's messages. Keys and values become their JSON.
 *
 * An answer counts from any server, and however late it comes. An operation with a definite error goes to
 * `failed`. One with another error, or without an answer, has an unknown outcome. Unlike
 * Maelstrom, this also keeps what errors 20 and 22 say about the key's value. What it can't read
 * goes to `unread` and `unreadAnswer`.
 *
 * Copies of a request have one `msg_id`. Together they may take effect once, and once more for each copy that is sent
 * after an error with an unknown outcome. A second `recv` adds no effect. Errors 20 and 22 are results for all copies
 * so far. Any other refusal rules out only the copy that it answers. A write that a proxy passes on counts once.
 * Other unclear cases get an unknown outcome and a note.
 */
export class MaelstromHistory {
  /** The line of the first successful write or swap whose request is not in the trace. */
  strayAnswerLine: number | undefined
  private readonly isServer: (name: string) => boolean
  private readonly operations = new Set<Call>()
  private readonly failed: Call[] = []
  /** By the id of the request. */
  private readonly pending = new Map<string, OpenRequest>()
  /** By client, the id of its latest request. */
  private readonly lastRequests = new Map<string, string>()
  private readonly requests = new Map<string, string>()
  /** The first call with each id. Null once the id has been used for another operation too. */
  private readonly firstCalls = new Map<string, Call | null>()
  /** What errors and repeated answers have told each request. A retry may get the same answer again, from a cache. */
  private readonly told = new Map<string, Set<string>>()
  /** By client, the position of its latest boot line. */
  private readonly bootedAt = new Map<string, number>()
  /** By the id of a swap, whether its first result was a success. */
  private readonly swapResults = new Map<string, boolean>()
  /** The ids of the requests that were sent again after a timeout, a restart or a result. */
  private readonly mayRunTwice = new Set<string>()
  /** The writes and swaps that succeeded after the refusal of one of their copies. */
  private readonly succeededAfterRefusal: OpenRequest[] = []
  /** The ids of requests that may be one call under several ids. */
  private readonly possibleRetries = new Set<string>()
  /** The ids that calls from before and after a restart share, so that an answer may be for either. */
  private readonly sharedIds = new Set<string>()
  /** By a request's id and the sender of an error: the server to which the client had sent that copy. */
  private readonly errorRoutes = new Map<string, string>()
  /** By client, the body of its latest request. */
  private readonly lastBodies = new Map<string, Body>()
  /** The ids of the requests that have had several copies. */
  private readonly repeated = new Set<string>()
  /** The first of each kind. */
  private readonly notes = new Map<NoteKind, string>()
  private unread: string | undefined
  private unreadAnswer: string | undefined

  constructor(isServer: (name: string) => boolean) {
    this.isServer = isServer
  }

  /** Takes each sent message of a trace, in order. `at` is its position, and `line` its line in a file. */
  add({ src, dest, body }: Message, at: number, line?: number): RequestCopy | null {
    if (typeof body !== 'object' || body === null) return null
    if (!this.isServer(dest)) {
      this.complete(src, dest, body as Body, at, line)
      return null
    }
    const copy = this.isServer(src) ? null : this.readRequest(src, dest, body as Body, line)
    if (copy === null) return null
    this.takeIdFromBeforeBoot(copy, at, line)
    if (this.sharedIds.has(copy.requestId)) {
      this.addCall(copy, at, line)
      return null
    }
    this.invoke(copy, at, line)
    return copy
  }

  /** The network has delivered this copy once more. */
  duplicate(copy: RequestCopy, at: number, line: number): void {
    if (this.firstCalls.get(copy.requestId) !== null)
      this.invoke({ ...copy, isDuplicate: true }, at, line)
  }

  boot(client: string, at: number): void {
    this.bootedAt.set(client, at)
  }

  /** A refused request can take effect only through its other copies, and so no sooner than the first of them can. */
  narrowRefused(earliestEffect: (copy: RequestCopy) => number): void {
    for (const request of [...this.pending.values(), ...this.succeededAfterRefusal]) {
      const { call, copies, refusedAt, resentAt = Infinity, mayHappen } = request
      if (refusedAt === undefined || mayHappen) continue
      const earliest = copies.reduce((min, copy) => Math.min(min, earliestEffect(copy)), Infinity)
      // A refusal after that may have been for this copy, and an older one may be open instead.
      if (earliest <= refusedAt) continue
      if (call.response !== null) {
        if (earliest <= call.response.at) call.invokedAt = Math.min(earliest, resentAt)
      } else if (earliest === Infinity) this.operations.delete(call)
      else call.invokedAt = earliest
    }
  }

  history(): History {
    const { operations, failed, unread, unreadAnswer, notes } = this
    return {
      initial: emptyMap(),
      operations: [...operations],
      failed: [...failed],
      notes: [...notes.values()],
      assumes: notes.has('possibleRetry') ? ['no-hidden-retries'] : [],
      ...(unread !== undefined && operations.size > 0 && { unread }),
      ...(unreadAnswer !== undefined && { unreadAnswer }),
    }
  }

  private note(kind: NoteKind, place: string | undefined): void {
    if (!this.notes.has(kind))
      this.notes.set(kind, `In ${place ?? 'a message'}, ${noteTexts[kind]}`)
  }

  private readRequest(
    client: string,
    server: string,
    body: Body,
    line?: number,
  ): RequestCopy | null {
    const operation = operationOf(body)
    if (operation === null || body['msg_id'] === undefined) {
      // Requests of other protocols make no history at all.
      if (isLikeOperation(body))
        this.unread ??= `${placeOf(line)} has a client's request that is not lin-kv's read, write or cas, with all its fields and a msg_id.`
      return null
    }
    const requestId = requestIdOf(client, body['msg_id'])
    if (!this.firstCalls.has(requestId)) {
      const last = this.lastBodies.get(client) ?? {}
      if (mayBeRetry(body, last)) {
        this.note('possibleRetry', placeOf(line))
        this.possibleRetries.add(requestId)
        // A read's value is true at some moment since its first request, whichever request it was found for.
        if (operation.type !== 'get') this.possibleRetries.add(requestIdOf(client, last['msg_id']))
      }
      this.lastBodies.set(client, body)
    }
    return { requestId, client, server, operation }
  }

  /** A client that has restarted may count its ids from the start again, or retry what it had sent. */
  private takeIdFromBeforeBoot(copy: RequestCopy, at: number, line?: number): void {
    const { requestId, client, operation } = copy
    const first = this.firstCalls.get(requestId)
    if (first == null || first.invokedAt > (this.bootedAt.get(client) ?? -Infinity)) return
    const open = this.pending.get(requestId)
    if (JSON.stringify(first.operation) === JSON.stringify(operation)) {
      this.note('repeatAfterBoot', placeOf(line))
      this.mayRunTwice.add(requestId)
      // The restart leaves the outcome of an open call unknown, as a timeout does.
      if (open !== undefined) open.mayHappen = true
      else this.addCall(copy, at, line)
    } else if (open !== undefined && open.copies.length > 0) {
      this.note('sharedId', placeOf(line))
      this.sharedIds.add(requestId)
    } else
      for (const table of [this.pending, this.requests, this.firstCalls, this.told, this.repeated])
        table.delete(requestId)
  }

  private addCall({ client, operation }: RequestCopy, at: number, line?: number): Call {
    const call = { client, operation, invokedAt: at, response: null, callLine: line }
    this.operations.add(call)
    return call
  }

  private invoke(copy: RequestCopy, at: number, line?: number): void {
    const { requestId, client, operation } = copy
    const text = JSON.stringify(operation)
    const open = this.pending.get(requestId)
    // A client that has restarted may use an id again, once every copy has got an error.
    const isNewUse = open?.copies.length === 0 && this.requests.get(requestId) !== text
    const earlier = isNewUse ? undefined : this.requests.get(requestId)
    if (earlier !== undefined && earlier !== text)
      this.unread ??= `${placeOf(line)} has a request with the msg_id of another request of its client.`
    if (open !== undefined && !isNewUse) this.addCopy(open, copy, at)
    if (this.firstCalls.has(requestId)) this.repeated.add(requestId)
    if (open === undefined && earlier === text) this.note('lateCopy', placeOf(line))
    if (earlier !== undefined) return
    this.requests.set(requestId, text)
    const call = this.addCall(copy, at, line)
    this.pending.set(requestId, { call, copies: [copy], mayHappen: false, retries: [] })
    this.lastRequests.set(client, requestId)
    const first = this.firstCalls.get(requestId)
    const hadResult = this.swapResults.delete(requestId)
    if (first === undefined) this.mayRunTwice.delete(requestId)
    else if (hadResult) this.mayRunTwice.add(requestId)
    if (first === undefined) this.firstCalls.set(requestId, call)
    else if (JSON.stringify(first?.operation) !== text) this.firstCalls.set(requestId, null)
  }

  /** After a timeout, a server may repeat its first answer, or execute the request a second time. Both are allowed. */
  private addCopy(request: OpenRequest, copy: RequestCopy, at: number): void {
    request.copies.push(copy)
    request.resentAt ??= at
    if (!request.mayHappen || copy.isDuplicate) return
    this.mayRunTwice.add(copy.requestId)
    const retry = { ...request.call }
    request.retries.push(retry)
    this.operations.add(retry)
  }

  private complete(server: string, client: string, body: Body, at: number, line?: number): void {
    const latest = this.pending.get(this.lastRequests.get(client) ?? '')
    if (body['in_reply_to'] === undefined && latest !== undefined)
      this.takeUnreadAnswer(latest, line, 'without in_reply_to')
    const requestId = requestIdOf(client, body['in_reply_to'])
    if (this.sharedIds.has(requestId)) return
    // It may be the cached answer to another of these requests.
    if (this.possibleRetries.has(requestId) && this.lastRequests.get(client) !== requestId) return
    const request = this.pending.get(requestId)
    const answer = { at, ...(line !== undefined && { place: `line ${line}` }) }
    if (!this.firstCalls.has(requestId)) {
      const isWrite = writeSuccesses.has(body['type'])
      if (isWrite) this.strayAnswerLine ??= line
      if (isWrite || body['type'] === 'read_ok') this.note('strayAnswer', answer.place)
    }
    const isSecondResult = this.isSecondSwapResult(requestId, body)
    if (isSecondResult && this.mayRunTwice.has(requestId)) this.note('secondResult', answer.place)
    else if (isSecondResult) {
      this.unreadAnswer ??= `${placeOf(line)} gives a retried swap another result than before. Either it ran twice, or one of these answers is wrong.`
      return
    }
    if (request === undefined) return this.takeRepeatedAnswer(requestId, body, answer)
    if (body['type'] === 'error') return this.takeError(requestId, request, server, body, answer)
    const seen = observationOf(request.call.operation, body)
    if (seen === null)
      return this.takeUnreadAnswer(
        request,
        line,
        "that is neither lin-kv's answer to its request nor an error",
      )
    this.pending.delete(requestId)
    request.call.response = { ...answer, seen }
    if (request.refusedAt !== undefined && request.call.operation.type !== 'get')
      this.succeededAfterRefusal.push(request)
  }

  /** Keeps a swap's first result, and tells whether this answer contradicts it. */
  private isSecondSwapResult(requestId: string, body: Body): boolean {
    const operation = this.firstCalls.get(requestId)?.operation
    if (operation?.type !== 'cas' || observationOf(operation, body) === null) return false
    const isSuccess = body['type'] === 'cas_ok'
    if (!this.swapResults.has(requestId)) this.swapResults.set(requestId, isSuccess)
    return this.swapResults.get(requestId) !== isSuccess && this.repeated.has(requestId)
  }

  /** It may mean anything, so it leaves the outcome unknown, as a timeout does. */
  private takeUnreadAnswer(request: OpenRequest, line: number | undefined, problem: string): void {
    request.mayHappen = true
    this.unreadAnswer ??= `${placeOf(line)} has an answer ${problem}.`
  }

  /** A further answer to a read, or the success of a refused write, must be true at some moment since the first copy. */
  private takeRepeatedAnswer(requestId: string, body: Body, answer: AnswerPlace): void {
    const first = this.firstCalls.get(requestId)
    if (first == null) return
    const seen = observationOf(first.operation, body)
    if (first.operation.type !== 'get') {
      const wasRefused = !this.requests.has(requestId)
      const hasSucceeded = !wasRefused && !this.repeated.has(requestId)
      if (hasSucceeded && isDefiniteError(body)) this.note('lateRefusal', answer.place)
      if (!wasRefused || !writeSuccesses.has(body['type'])) return
      if (!this.repeated.has(requestId)) {
        this.unreadAnswer ??= `${answer.place ?? 'a message'} has a success for a request that was sent once and refused. Only one of these answers can be true.`
        return
      }
      // A refusal that came twice was taken for that of another copy.
      this.requests.set(requestId, JSON.stringify(first.operation))
    }
    if (seen === null || JSON.stringify(seen) === JSON.stringify(first.response?.seen)) return
    this.answerOnce(requestId, { ...first }, { ...answer, seen })
  }

  /** Closes the copy that a server's error is about. Null if the server only repeats an error. */
  private closeCopy(
    requestId: string,
    { copies }: OpenRequest,
    server: string,
  ): RequestCopy | null {
    const deliveredFirst = [...copies.filter((each) => each.isDelivered), ...copies]
    // A server that got no copy from the client answers one that was forwarded.
    const forwarder = this.errorRoutes.get(requestId + server) ?? deliveredFirst[0]?.server
    const copy =
      deliveredFirst.find((each) => each.server === server) ??
      deliveredFirst.find((each) => each.server === forwarder)
    if (copy === undefined) return null
    this.errorRoutes.set(requestId + server, copy.server)
    copies.splice(copies.indexOf(copy), 1)
    return copy
  }

  /** An error speaks for one copy of a request. Another copy may still take effect, or be answered later. */
  private takeError(
    requestId: string,
    request: OpenRequest,
    server: string,
    body: Body,
    answer: AnswerPlace,
  ): void {
    const copy = this.closeCopy(requestId, request, server)
    const retry = copy === null || copy.isDuplicate ? undefined : request.retries.pop()
    if (!isDefiniteError(body)) {
      request.mayHappen = true
      return
    }
    request.refusedAt = answer.at
    request.resentAt = undefined
    const seen = observationOf(request.call.operation, body)
    // The swap was executed, and its copies may be executed only once in all.
    if (seen !== null && request.call.operation.type === 'cas' && !request.mayHappen)
      request.copies.length = 0
    if (request.copies.length > 0 && request.call.operation.type !== 'get')
      this.note('partialRefusal', answer.place)
    const isLast = request.copies.length === 0 && !request.mayHappen
    if (isLast) {
      this.pending.delete(requestId)
      // The client may send the same request again, as a new call.
      this.requests.delete(requestId)
    }
    const call = isLast ? request.call : (retry ?? { ...request.call })
    if (seen === null) {
      this.operations.delete(call)
      this.failed.push({ ...call, failure: answer })
      return
    }
    this.answerOnce(requestId, call, { ...answer, seen })
  }

  /** Gives a call its response, or drops the call if its request has been told the same before. */
  private answerOnce(requestId: string, call: Call, response: NonNullable<Call['response']>): void {
    const told = this.told.get(requestId) ?? new Set<string>()
    const text = JSON.stringify([call.operation, response.seen])
    if (told.has(text)) this.operations.delete(call)
    else {
      this.told.set(requestId, told.add(text))
      call.response = response
      this.operations.add(call)
    }
  }
}

function placeOf(line: number | undefined): string {
  return line === undefined ? 'a message' : `line ${line}`
}
