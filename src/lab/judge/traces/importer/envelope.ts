import { fieldsOf, mappedValue, nameOf, valueAt } from './fields'
import { parseObject } from './json-lines'
import { type Mapping, meaningOf } from './mapping'
import { kindOfName, normalize } from './spellings'
import { isObject, type JsonObject } from '../trace'

/** One way to read a message: by the fields of its body, or of an object inside it. */
export interface View {
  readonly name: string
  readonly body: JsonObject
  /** The innermost object. `body` may also have the fields around it. */
  readonly inner: JsonObject
  /** The term outside is not the term inside. */
  readonly hasTwoTerms: boolean
}

const maxDepth = 2
const maxViews = 16

const envelopeKey =
  /^(payload|body|args|arguments|data|message|msg|params|request|req|reply|response|resp|result|rpc|content|inner|raft|fields)$/

/**
 * The objects inside a body that may hold the message, as in `{"payload": {…}}` or `{"RequestVote": {…}}`, each
 * alone and with the fields around it.
 */
export function innerViews(outer: View, isReply: boolean, mapping: Mapping, depth = 0): View[] {
  const views: View[] = []
  for (const key in outer.inner) {
    const value = outer.inner[key]
    const inner = typeof value === 'string' && value.startsWith('{') ? parseObject(value) : value
    if (!isObject(inner) || depth > maxDepth || views.length > maxViews) continue
    const { term } = fieldsOf(outer.body, mapping)
    const isKind = (name: string): boolean => kindOfName(meaningOf(name, mapping)).family !== null
    const innerName = typeIn(inner, mapping) ?? ''
    const name =
      [outer.name, innerName, key].find(isKind) ?? (outer.name === '' ? innerName : outer.name)
    // Beside a term, other objects are parts of the message: an entry, a position or a snapshot.
    const mayHoldMessage =
      term === undefined
        ? isKind(name) || isReply || outer.name === ''
        : isKind(key) && normalize(key) !== 'snapshot'
    const isEnvelope = mayHoldMessage || envelopeKey.test(normalize(key))
    if (!isEnvelope) continue
    const { [key]: _, ...around } = outer.body
    const innerTerm = fieldsOf(inner, mapping).term
    const hasTwoTerms = term !== undefined && innerTerm !== undefined && term !== innerTerm
    const merged = { name, body: { ...around, ...inner }, inner, hasTwoTerms }
    if (term === undefined) views.push({ ...merged, body: inner })
    views.push(merged, ...innerViews(merged, isReply, mapping, depth + 1))
  }
  return views
}

/** The author's name for the message of a `send` event, or ''. */
export function messageName(event: JsonObject, body: JsonObject, mapping: Mapping): string {
  const mapped = mapping.typePath && nameOf(mappedValue(mapping.typePath, body, event))
  if (mapped !== null) return mapped
  const outer = nameOf(event.type)
  const inner = typeIn(body, mapping)
  if (outer === null || inner === null) return outer ?? inner ?? ''
  // A transport may have one name for all messages, such as Raft.Step.
  const meaning = meaningOf(inner, mapping)
  const { family, isEtcd } = kindOfName(meaning)
  const isInnerSpecific = meaning !== inner || isEtcd || family === 'preVote'
  const isOuterMapped = meaningOf(outer, mapping) !== outer
  return isInnerSpecific && !isOuterMapped ? inner : outer
}

function typeIn(body: JsonObject, mapping: Mapping): string | null {
  const mapped = mapping.typePath && valueAt(body, mapping.typePath)
  const plain = nameOf(mapped ?? body.type ?? body.Type)
  if (plain !== null) return plain
  const key = Object.keys(body).find((each) => /^(msg|message|rpc|)type$/.test(normalize(each)))
  const value = key === undefined ? undefined : body[key]
  const isTinyKv =
    typeof value === 'number' &&
    meaningOf(String(value), mapping) === String(value) &&
    'to' in body &&
    Object.keys(body).every((each) => eraftpbKey.test(normalize(each)))
  return (isTinyKv ? eraftpbTypes[value] : undefined) ?? nameOf(value)
}

const eraftpbKey =
  /^(msgtype|to|from|term|logterm|index|entries|commit|snapshot|reject|rejecthint|context)$/

/** Go's JSON writes the MessageType of TinyKV's eraftpb.proto as a number. Its versions agree on these. */
const eraftpbTypes: Readonly<Partial<Record<number, string>>> = {
  2: 'MsgPropose',
  3: 'MsgAppend',
  4: 'MsgAppendResponse',
  5: 'MsgRequestVote',
  6: 'MsgRequestVoteResponse',
  7: 'MsgSnapshot',
  8: 'MsgHeartbeat',
  9: 'MsgHeartbeatResponse',
}

/** The body of a `send` event, which may be JSON in a string. Null if it has none. */
export function bodyOf(event: JsonObject): JsonObject | null {
  const value = event.body ?? event.payload ?? event.message ?? event.msg
  if (typeof value === 'string') return parseObject(value)
  return isObject(value) ? value : null
}
