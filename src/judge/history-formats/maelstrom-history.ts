import type { Operation } from '../../core/kv/operation'
import { meantField } from '../../core/lib/cannot-judge'
import { emptyMap } from '../../core/lib/persistent-map'
import { sortedJson } from '../../core/lib/sorted-json'
import type { History, HistoryOperation, Observation } from '../linearizability/history'

type Body = Readonly<Record<string, unknown>>
type Message = { readonly src: string; readonly dest: string; readonly body: unknown }
type Call = { -readonly [K in keyof HistoryOperation]: HistoryOperation[K] }
type AnswerPlace = { readonly at: number; readonly place?: string }

interface OpenRequest {
  readonly call: Call
  /** Those that were sent and have got no error. */
  copies: number
  /** A copy has got an error that leaves its outcome unknown. */
  mayHappen: boolean
  /** The copies that were sent after such an error, and have got no answer. */
  readonly retries: Call[]
}

/**
 * Collects the history of Maelstrom's lin-kv clients from a trace's messages. Keys and values become their JSON.
 *
 * An answer counts from any server, and however late it comes. An operation with a definite error goes to
 * `failed`. One with another error, or without an answer, has an unknown outcome. Unlike
 * Maelstrom, this also keeps what errors 20 and 22 say about the key's value. A request or answer that it
 * can't read makes the history `unread`.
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
  private readonly told = new Set<string>()
  private unread: string | undefined

  constructor(isServer: (name: string) => boolean) {
    this.isServer = isServer
  }

  /** Takes each sent message of a trace, in order. `at` is its position, and `line` its line in a file. */
  add({ src, dest, body }: Message, at: number, line?: number): void {
    if (typeof body !== 'object' || body === null) return
    if (!this.isServer(dest)) this.complete(dest, body as Body, at, line)
    else if (!this.isServer(src)) this.invoke(src, body as Body, at, line)
  }

  history(): History {
    const { operations, failed, unread } = this
    return {
      initial: emptyMap(),
      operations: [...operations],
      failed: [...failed],
      ...(unread !== undefined && operations.size > 0 && { unread }),
    }
  }

  private cannotRead(line: number | undefined, problem: string): void {
    this.unread ??= `${line === undefined ? 'a message' : `line ${line}`} has ${problem}.`
  }

  private invoke(client: string, body: Body, at: number, line?: number): void {
    const operation = operationOf(body)
    const id = body['msg_id']
    if (operation === null || id === undefined) {
      // Requests of other protocols make no history at all.
      if (isLikeOperation(body))
        this.cannotRead(
          line,
          "a client's request that is not lin-kv's read, write or cas, with all its fields and a msg_id",
        )
      return
    }
    // Some recorders show a forwarded request under the client's name again.
    const requestId = requestIdOf(client, id)
    const text = JSON.stringify(operation)
    const open = this.pending.get(requestId)
    // A client that has restarted may use an id again, once every copy has got an error.
    const isNewUse = open !== undefined && open.copies <= 0 && this.requests.get(requestId) !== text
    const earlier = isNewUse ? undefined : this.requests.get(requestId)
    if (earlier !== undefined && earlier !== text)
      this.cannotRead(line, 'a request with the msg_id of another request of its client')
    if (open !== undefined && !isNewUse) this.addCopy(open)
    if (earlier !== undefined) return
    this.requests.set(requestId, text)
    const call = { client, operation, invokedAt: at, response: null, callLine: line }
    this.operations.add(call)
    this.pending.set(requestId, { call, copies: 1, mayHappen: false, retries: [] })
    this.lastRequests.set(client, requestId)
    const first = this.firstCalls.get(requestId)
    if (first === undefined) this.firstCalls.set(requestId, call)
    else if (JSON.stringify(first?.operation) !== text) this.firstCalls.set(requestId, null)
  }

  /** After a timeout, a server may repeat its first answer, or execute the request a second time. Both are allowed. */
  private addCopy(request: OpenRequest): void {
    request.copies++
    if (!request.mayHappen) return
    const retry = { ...request.call }
    request.retries.push(retry)
    this.operations.add(retry)
  }

  private complete(client: string, body: Body, at: number, line?: number): void {
    if (body['in_reply_to'] === undefined && this.pending.has(this.lastRequests.get(client) ?? ''))
      this.cannotRead(line, 'an answer without in_reply_to')
    const requestId = requestIdOf(client, body['in_reply_to'])
    const request = this.pending.get(requestId)
    const answer = { at, ...(line !== undefined && { place: `line ${line}` }) }
    if (!this.firstCalls.has(requestId) && writeSuccesses.has(body['type']))
      this.strayAnswerLine ??= line
    if (request === undefined) return this.takeRepeatedAnswer(requestId, body, answer)
    if (body['type'] === 'error') return this.takeError(requestId, request, body, answer)
    this.pending.delete(requestId)
    const seen = observationOf(request.call.operation, body)
    if (seen !== null) request.call.response = { ...answer, seen }
    else
      this.cannotRead(line, "an answer that is neither lin-kv's answer to its request nor an error")
  }

  /** A further answer to a read must be true at some moment since the read was first sent. */
  private takeRepeatedAnswer(requestId: string, body: Body, answer: AnswerPlace): void {
    const first = this.firstCalls.get(requestId)
    if (first?.operation.type !== 'get') return
    const seen = observationOf(first.operation, body)
    if (seen === null || JSON.stringify(seen) === JSON.stringify(first.response?.seen)) return
    this.answerOnce(requestId, { ...first }, { ...answer, seen })
  }

  /** An error speaks for one copy of a request. Another copy may still take effect, or be answered later. */
  private takeError(
    requestId: string,
    request: OpenRequest,
    body: Body,
    answer: AnswerPlace,
  ): void {
    request.copies--
    const retry = request.retries.pop()
    if (!definiteErrors.has(errorCodeOf(body))) {
      request.mayHappen = true
      return
    }
    const isLast = request.copies <= 0 && !request.mayHappen
    if (isLast) {
      this.pending.delete(requestId)
      // The client may send the same request again, as a new call.
      this.requests.delete(requestId)
    }
    const call = isLast ? request.call : (retry ?? { ...request.call })
    const seen = observationOf(call.operation, body)
    if (seen === null) {
      this.operations.delete(call)
      this.failed.push({ ...call, failure: answer })
      return
    }
    this.answerOnce(requestId, call, { ...answer, seen })
  }

  /** Gives a call its response, or drops the call if its request has been told the same before. */
  private answerOnce(requestId: string, call: Call, response: NonNullable<Call['response']>): void {
    const told = JSON.stringify([requestId, call.operation, response.seen])
    if (this.told.has(told)) this.operations.delete(call)
    else {
      this.told.add(told)
      call.response = response
      this.operations.add(call)
    }
  }
}

/** A server may echo a number as text. */
function requestIdOf(client: string, id: unknown): string {
  return JSON.stringify([client, typeof id === 'number' ? String(id) : id])
}

const isLikeOperation = (body: Body): boolean =>
  ['read', 'write', 'cas', 'txn'].includes(String(body['type'])) ||
  Object.keys(body).some((name) => name === 'key' || meantField(name, { key: [] }) !== null)

/** The errors which promise that the operation never happens (Maelstrom's `doc/protocol.md`). */
const definiteCodes = {
  nodeNotFound: 1,
  notSupported: 10,
  temporarilyUnavailable: 11,
  malformedRequest: 12,
  abort: 14,
  keyDoesNotExist: 20,
  keyAlreadyExists: 21,
  preconditionFailed: 22,
  txnConflict: 30,
}
const { keyDoesNotExist, preconditionFailed } = definiteCodes
const definiteErrors: ReadonlySet<unknown> = new Set(Object.values(definiteCodes))
const writeSuccesses: ReadonlySet<unknown> = new Set(['write_ok', 'cas_ok'])

function operationOf(body: Body): Operation | null {
  const key = textOf(body['key'])
  if (key === null) return null
  if (body['type'] === 'read') return { type: 'get', key }
  const value = textOf(body[body['type'] === 'cas' ? 'to' : 'value'])
  if (body['type'] === 'write' && 'value' in body)
    return value === null ? { type: 'delete', key } : { type: 'put', key, value }
  if (body['type'] !== 'cas' || value === null || !('from' in body)) return null
  if (body['create_if_not_exists'] === true) return null
  return { type: 'cas', key, expected: textOf(body['from']), value }
}

function observationOf(operation: Operation, reply: Body): Observation | null {
  const { type } = operation
  const code = errorCodeOf(reply)
  if (type === 'get') {
    if (code === keyDoesNotExist) return { type: 'outcome', outcome: { type: 'ok', value: null } }
    if (reply['type'] !== 'read_ok' || !('value' in reply)) return null
    return { type: 'outcome', outcome: { type: 'ok', value: textOf(reply['value']) } }
  }
  if (operation.type === 'cas' && operation.expected !== null && code === keyDoesNotExist)
    return { type: 'outcome', outcome: { type: 'mismatch', actual: null } }
  if (type === 'cas' && code === preconditionFailed) return { type: 'kind', kind: 'mismatch' }
  const isOk = reply['type'] === (type === 'cas' ? 'cas_ok' : 'write_ok')
  return isOk ? { type: 'kind', kind: 'ok' } : null
}

function errorCodeOf(reply: Body): unknown {
  const code = reply['type'] === 'error' ? reply['code'] : undefined
  if (typeof code !== 'string') return code
  if (/^\d+$/.test(code)) return Number(code)
  // An enum may be written by its name, such as KEY_DOES_NOT_EXIST.
  const letters = code.replaceAll(/[^a-z]/gi, '').toLowerCase()
  return Object.entries(definiteCodes).find(([name]) => name.toLowerCase() === letters)?.[1]
}

/** JSON with sorted keys, so that equal values have equal texts. null stands for an absent key, as in Jepsen. */
function textOf(value: unknown): string | null {
  return value === null || value === undefined ? null : sortedJson(value)
}
