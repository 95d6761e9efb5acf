import type { Operation } from '../../core/kv/operation'
import { meantField } from '../../core/lib/cannot-judge'
import { emptyMap } from '../../core/lib/persistent-map'
import { sortedJson } from '../../core/lib/sorted-json'
import type { History, HistoryOperation, Observation } from '../linearizability/history'

type Body = Readonly<Record<string, unknown>>
type Message = { readonly src: string; readonly dest: string; readonly body: unknown }
type Call = { -readonly [K in keyof HistoryOperation]: HistoryOperation[K] }

interface OpenRequest {
  readonly call: Call
  /** Those that were sent and have got no error. */
  copies: number
  /** A copy has got an error that leaves its outcome unknown. */
  mayHappen: boolean
  /** What the refusal of a copy of a swap has told about the value. */
  mismatch: Observation | null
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
  private readonly isServer: (name: string) => boolean
  private readonly operations = new Set<Call>()
  private readonly failed: Call[] = []
  /** By the id of the request. */
  private readonly pending = new Map<string, OpenRequest>()
  /** By client, the id of its latest request. */
  private readonly lastRequests = new Map<string, string>()
  private readonly requests = new Map<string, string>()
  /** By request, the call that was told the value in an error. A retry may get that same answer again. */
  private readonly toldByError = new Map<string, Call>()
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
    const earlier = this.requests.get(requestId)
    if (earlier !== undefined && earlier !== text)
      this.cannotRead(line, 'a request with the msg_id of another request of its client')
    const open = this.pending.get(requestId)
    if (open !== undefined) this.addCopy(open)
    if (earlier !== undefined) return
    this.requests.set(requestId, text)
    const invokedAt = this.toldByError.get(requestId)?.invokedAt ?? at
    const call = { client, operation, invokedAt, response: null, callLine: line }
    this.operations.add(call)
    this.pending.set(requestId, { call, copies: 1, mayHappen: false, mismatch: null })
    this.lastRequests.set(client, requestId)
  }

  /** After a timeout, a server may repeat its first answer, or execute the request a second time. Both are allowed. */
  private addCopy(request: OpenRequest): void {
    if (request.mayHappen) this.operations.add({ ...request.call })
    request.copies++
  }

  private complete(client: string, body: Body, at: number, line?: number): void {
    if (body['in_reply_to'] === undefined && this.pending.has(this.lastRequests.get(client) ?? ''))
      this.cannotRead(line, 'an answer without in_reply_to')
    const requestId = requestIdOf(client, body['in_reply_to'])
    const request = this.pending.get(requestId)
    if (request === undefined) return
    const { operation } = request.call
    let seen = observationOf(operation, body)
    // An error speaks for one copy of the request. Another copy may still take effect, or be answered later.
    const isAbsentKey = operation.type === 'get' && seen !== null
    if (body['type'] === 'error' && !isAbsentKey) {
      request.mayHappen ||= !definiteErrors.has(errorCodeOf(body))
      request.mismatch ??= seen
      request.copies = Math.max(0, request.copies - 1)
      if (request.copies > 0 || request.mayHappen) return
      seen = request.mismatch
    }
    this.pending.delete(requestId)
    // After an error, the client may send the same request to another server.
    if (body['type'] === 'error') this.requests.delete(requestId)
    if (body['type'] === 'error' && seen !== null) this.toldByError.set(requestId, request.call)
    const answer = { at, ...(line !== undefined && { place: `line ${line}` }) }
    if (seen !== null) request.call.response = { ...answer, seen }
    else if (definiteErrors.has(errorCodeOf(body))) {
      this.operations.delete(request.call)
      this.failed.push({ ...request.call, failure: answer })
    } else
      this.cannotRead(line, "an answer that is neither lin-kv's answer to its request nor an error")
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
const definiteErrors: ReadonlySet<unknown> = new Set([1, 10, 11, 12, 14, 20, 21, 22, 30])
const keyDoesNotExist = 20
const preconditionFailed = 22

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
  return typeof code === 'string' && /^\d+$/.test(code) ? Number(code) : code
}

/** JSON with sorted keys, so that equal values have equal texts. null stands for an absent key, as in Jepsen. */
function textOf(value: unknown): string | null {
  return value === null || value === undefined ? null : sortedJson(value)
}
