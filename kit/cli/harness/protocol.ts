import * as v from 'valibot'

import { parseJson } from '../../../src/core/lib/json'
import { ellipsize } from '../../../src/core/lib/printable'
import { sortedJson } from '../../../src/core/lib/sorted-json'
import { parseExact } from '../lin-kv-json'

export type Body = Readonly<Record<string, unknown>>

/** A line of a node's standard output. */
type Output =
  | { readonly type: 'message'; readonly message: NodeMessage }
  | { readonly type: 'apply'; readonly fields: Body }

/** A message of Maelstrom's protocol. */
export type NodeMessage = v.InferOutput<typeof messageSchema>

export const messageSchema = v.looseObject({
  src: v.string(),
  dest: v.string(),
  body: v.record(v.string(), v.unknown()),
})
const applySchema = v.looseObject({
  ev: v.literal('apply'),
  index: v.pipe(v.number(), v.safeInteger()),
})
const services = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso']

/**
 * Reads a line that a node printed. Its `src` is not used, since a node may forward a request under the client's name.
 * Errors continue a sentence that begins with the node's name.
 */
export function parseOutput(line: string, addresses: readonly string[]): Output {
  const value = parseJson(line)
  const refusal = (reason: string) => new Error(`${reason}\n  | ${excerpt(line)}`)
  if (value === undefined)
    throw refusal(
      /\}\s*\{/.test(line)
        ? 'printed several messages on one line. Print each with its newline, under a lock.'
        : 'printed a line that is not JSON. Standard output takes one message a line; log to standard error.',
    )
  if (v.is(applySchema, value)) return { type: 'apply', fields: value }
  if (v.is(v.pick(applySchema, ['ev']), value))
    throw refusal('printed an apply line without a whole number as its index.')
  if (!v.is(messageSchema, value))
    throw refusal(
      'printed JSON that is not a message. It needs the strings src and dest, and the object body.',
    )
  if (services.includes(value.dest))
    throw refusal(
      `sent a message to Maelstrom's ${value.dest} service. This test has no services: the nodes must keep the data themselves.`,
    )
  if (!addresses.includes(value.dest))
    throw refusal('sent a message to a dest that is neither a node nor a client.')
  return { type: 'message', message: value }
}

/** The fields of each answer besides `type`, `msg_id` and `in_reply_to`. */
const answerFields = new Map<unknown, readonly string[]>([
  ['read_ok', ['value']],
  ['write_ok', []],
  ['cas_ok', []],
])

/**
 * What Maelstrom rejects in a message that this test can use, as words that follow the node's name. Its schemas allow no
 * further keys (`net.clj`, `client.clj` and `workload/lin_kv.clj` in its source). It doesn't check errors or `init_ok`.
 */
export function maelstromObjection(
  message: NodeMessage,
  addresses: readonly string[],
  nodes: readonly string[],
): string | null {
  const { src, dest, body } = message
  const extraIn = (object: Body, allowed: readonly string[]) =>
    Object.keys(object).find((key) => !allowed.includes(key))
  const isBadId = (object: Body, key: string) => key in object && !Number.isInteger(object[key])
  const beside = extraIn(message, ['src', 'dest', 'body', 'id'])
  if (beside !== undefined) return `sent the field ${quote(beside)} beside src, dest and body`
  if (isBadId(message, 'id')) return 'sent an id that is not a whole number'
  if (!addresses.includes(src)) return 'sent a src that is neither a node nor a client'
  const fields = nodes.includes(dest) ? undefined : answerFields.get(body['type'])
  if (fields === undefined) return null
  const type = String(body['type'])
  const extra = extraIn(body, ['type', 'msg_id', 'in_reply_to', ...fields])
  if (extra !== undefined) return `sent ${type} with the extra field ${quote(extra)}`
  return isBadId(body, 'msg_id') ? `sent ${type} with a msg_id that is not a whole number` : null
}

const quote = (text: string): string => excerpt(JSON.stringify(text))

/** A message's line with the `id` that the network gives it, as in Maelstrom. All numbers keep their digits. */
export function withId(line: string, id: number): string {
  const hasOwnId = line.includes('"id"') && Object.hasOwn(JSON.parse(line) as Body, 'id')
  return hasOwnId
    ? sortedJson({ ...(parseExact(line) as Body), id })
    : `{"id":${id},${line.slice(1)}`
}

/** Throws, as `parseOutput` does, unless the reply has a form that the protocol allows for this type of request. */
export function checkReply(requestType: string, reply: Body): void {
  const refusal = (need: string) =>
    new Error(`answered ${requestType} without ${need}.\n  | ${excerpt(JSON.stringify(reply))}`)
  if (!Number.isInteger(reply['in_reply_to'])) throw refusal("the request's msg_id in in_reply_to")
  if (reply['type'] === 'error' && requestType !== 'init') {
    if (!Number.isInteger(reply['code'])) throw refusal('a number as the code of its error')
  } else if (reply['type'] !== `${requestType}_ok`) throw refusal(`the type ${requestType}_ok`)
  else if (requestType === 'read' && !('value' in reply)) throw refusal('a value')
}

const batchSchema = v.object({
  type: v.literal('raft'),
  envelopes: v.pipe(
    v.array(v.object({ message: v.looseObject({ type: v.string() }) })),
    v.nonEmpty(),
  ),
})

/** The messages in a body. Our own `lin-kv` sends batches, and the trace has a line for each of their messages. */
export function unbatch(body: Body): readonly Body[] {
  return v.is(batchSchema, body) ? body.envelopes.map(({ message }) => message) : [body]
}

export function excerpt(text: string): string {
  return ellipsize(text, 200)
}
