import { clip } from '../../judge/trace-run/trace-words'
import { isObject, type JsonObject } from '../../judge/traces/trace'

const maxLength = 300

/** The fields of the message in a trace's `send` line, as the learner's code wrote them, without its type. */
export function sentFields(traceLine: string): string {
  const { body, extra } = JSON.parse(traceLine) as {
    readonly body?: unknown
    readonly extra?: unknown
  }
  if (!isObject(body)) return ''
  const fields = Object.entries({ ...asInCode(body), ...(isObject(extra) && extra) })
    .filter(([name]) => name !== 'type')
    .map(([name, value]) => `${name}: ${valueText(name, value)}`)
  return clip(fields.join(', '), maxLength)
}

/** A trace has the clients' messages with Maelstrom's fields. */
function asInCode(body: JsonObject): JsonObject {
  const isAnswer = 'in_reply_to' in body
  if (!isAnswer && !('msg_id' in body)) return body
  const value = 'value' in body && { [isAnswer ? 'result' : 'value']: body.value }
  return { id: body.in_reply_to ?? body.msg_id, ...value }
}

/** Entries are shown by their terms alone, because their commands would fill the line. */
function valueText(name: string, value: unknown): string {
  if (name !== 'entries' || !Array.isArray(value)) return JSON.stringify(value)
  const terms = value.map((entry) => (isObject(entry) ? `term ${JSON.stringify(entry.term)}` : '?'))
  return `[${terms.join(', ')}]`
}
