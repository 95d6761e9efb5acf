import { brief } from '../../../core/lib/near-word'
import {
  type Body,
  hasKnownCode,
  operationOf,
  writeSuccesses,
} from '../../../linearizability/history-formats/lin-kv-messages'
import { isEmpty, mayExplainAnswer } from '../../../linearizability/history-formats/unread-fields'
import { isRoutingKey } from '../traces/importer/fields'
import { normalize } from '../traces/importer/spellings'
import type { JsonObject } from '../traces/trace'
import type { ImportedSend } from '../traces/importer/imported-event'

const successes: ReadonlySet<unknown> = new Set(['read_ok', 'write_ok', 'cas_ok'])
const setupRequests: ReadonlySet<unknown> = new Set(['init', 'topology'])
/** Lin-kv's own fields, and those that say who made a call or when it ran. */
const harmlessField =
  /^(key|value|createifnotexists|(client|session)(id)?|seq(no|num)?|serial|attempt|timeout.*|term|(log|commit|applied)?index|text|(latency|elapsed|duration).*)$/
const successField = /^(ok|success|succeeded|swapped|applied|committed|found|exists)$/
const eventFields = 'ev t id re src dest dst body payload message msg codeLine'.split(' ')
const maxFields = 20
const maxRecorderFields = 100

/** Notices what clients' messages have beyond the lin-kv protocol, so that no verdict passes over it in silence. */
export class UnreadParts {
  private readonly fields = new Set<string>()
  /** What stands beside the bodies of Raft's messages too is the recorder's own, such as a logger's `level`. */
  private readonly recorderFields = new Set(eventFields)
  private readonly fieldsBesideBody = new Set<string>()
  /** The names that have got a request, and so may pass it on. */
  private readonly receivers = new Set<string>()
  /** The first line with a request of another protocol. */
  private requestLine: number | undefined
  /** The first line with a request that a server seems to make for itself. */
  private serverRequestLine: number | undefined
  /** The first line with an error whose code is not known. */
  private errorLine: number | undefined

  /** An unread error can only hide a wrong answer, because its call counts as unanswered. */
  get mayExplainAnswer(): boolean {
    return (
      this.unreadFields().length > 0 || (this.requestLine ?? this.serverRequestLine) !== undefined
    )
  }

  takeRequest(body: Body, { json, line }: ImportedSend): void {
    if (operationOf(body) !== null && 'msg_id' in body) this.takeFields(body, json)
    else if (!setupRequests.has(body['type'])) this.skipRequest(line)
  }

  skipRequest(line: number | undefined): void {
    this.requestLine ??= line
  }

  addReceiver(name: string): void {
    this.receivers.add(name)
  }

  takeServerRequest({ sent: { src, dest }, body, line }: ImportedSend): void {
    if (operationOf(body) === null) return
    if (src === dest || !this.receivers.has(src)) this.serverRequestLine ??= line
    this.addReceiver(dest)
  }

  takeRaftEvent(json: JsonObject): void {
    if (this.recorderFields.size >= maxRecorderFields) return
    for (const name in json) if (!isEmpty(json[name])) this.recorderFields.add(name)
  }

  takeAnswer(body: Body, { json, line }: ImportedSend): void {
    if (successes.has(body['type'])) this.takeFields(body, json)
    if (writeSuccesses.has(body['type']) && body['value'] === false) this.fields.add('value')
    if (body['type'] === 'error' && !hasKnownCode(body)) this.errorLine ??= line
  }

  notes(): readonly string[] {
    const fields = this.unreadFields()
    const { requestLine, serverRequestLine, errorLine } = this
    const notes: string[] = []
    if (fields.length > 0)
      notes.push(`Fields of clients' messages that were not read: ${fields.map(brief).join(', ')}.`)
    if (requestLine !== undefined)
      notes.push(
        `Not read: requests other than lin-kv's read, write and cas with type and msg_id in the body, the first in line ${requestLine}.`,
      )
    if (serverRequestLine !== undefined)
      notes.push(
        `In line ${serverRequestLine}, a server's request counts as a forward, and is not read. If it is the server's own call, record it with a client's name as src.`,
      )
    if (errorLine !== undefined)
      notes.push(
        `Not checked: errors without one of Maelstrom's codes in "code", the first in line ${errorLine}. An absent key has code 20, and a failed swap 22.`,
      )
    return notes
  }

  private unreadFields(): string[] {
    const beside = [...this.fieldsBesideBody].filter((name) => !this.recorderFields.has(name))
    return [...new Set([...this.fields, ...beside])]
  }

  private takeFields(body: Body, event: JsonObject): void {
    const isSuccess = successes.has(body['type'])
    const { fields, fieldsBesideBody, recorderFields } = this
    for (const [name, value] of Object.entries(body))
      if (fields.size < maxFields && mayMatter(name, value, isSuccess)) fields.add(name)
    for (const [name, value] of Object.entries(event)) {
      if (recorderFields.has(name) || fieldsBesideBody.size >= maxFields) continue
      if (mayMatter(name, value, isSuccess) && mayExplainAnswer(name)) fieldsBesideBody.add(name)
    }
  }
}

function mayMatter(name: string, value: unknown, isInSuccess: boolean): boolean {
  const key = normalize(name)
  if (isEmpty(value) || (isInSuccess && value === true && successField.test(key))) return false
  return !harmlessField.test(key) && !isRoutingKey(key)
}
