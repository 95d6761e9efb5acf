import { brief } from '../../core/lib/near-word'
import {
  type Body,
  hasKnownCode,
  operationOf,
  writeSuccesses,
} from '../history-formats/lin-kv-messages'
import { isRoutingKey } from '../traces/fields'
import { normalize } from '../traces/spellings'

const successes: ReadonlySet<unknown> = new Set(['read_ok', 'write_ok', 'cas_ok'])
const setupRequests: ReadonlySet<unknown> = new Set(['init', 'topology'])
/** Lin-kv's own fields, and those that say who made a call or when it ran. */
const harmlessField =
  /^(key|value|createifnotexists|(client|session)(id)?|seq(no|num)?|serial|attempt|timeout.*|term|index|text)$/
const maxFields = 20

/** Notices what clients' messages have beyond the lin-kv protocol, so that no verdict passes over it in silence. */
export class UnreadParts {
  private readonly fields = new Set<string>()
  /** The first line with a request of another protocol. */
  private requestLine: number | undefined
  /** The first line with a request that a server seems to make for itself. */
  private serverRequestLine: number | undefined
  /** The first line with an error whose code is not known. */
  private errorLine: number | undefined

  /** An unread error can only hide a wrong answer, because its call counts as unanswered. */
  get mayExplainAnswer(): boolean {
    return this.fields.size > 0 || (this.requestLine ?? this.serverRequestLine) !== undefined
  }

  takeRequest(body: Body, line: number): void {
    if (operationOf(body) !== null && 'msg_id' in body) this.takeFields(body)
    else if (!setupRequests.has(body['type'])) this.skipRequest(line)
  }

  skipRequest(line: number | undefined): void {
    this.requestLine ??= line
  }

  takeServerRequest(body: Body, line: number): void {
    if (operationOf(body) !== null) this.serverRequestLine ??= line
  }

  takeAnswer(body: Body, line: number): void {
    if (successes.has(body['type'])) this.takeFields(body)
    if (writeSuccesses.has(body['type']) && body['value'] === false) this.fields.add('value')
    if (body['type'] === 'error' && !hasKnownCode(body)) this.errorLine ??= line
  }

  notes(): readonly string[] {
    const { fields, requestLine, serverRequestLine, errorLine } = this
    const notes: string[] = []
    if (fields.size > 0)
      notes.push(
        `Fields of clients' messages that were not read: ${[...fields].map(brief).join(', ')}.`,
      )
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

  private takeFields(body: Body): void {
    for (const [name, value] of Object.entries(body)) {
      const key = normalize(name)
      if (value == null || harmlessField.test(key) || isRoutingKey(key)) continue
      if (value === true && successes.has(body['type'])) continue
      if (this.fields.size < maxFields) this.fields.add(name)
    }
  }
}
