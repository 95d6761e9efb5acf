import { canonicalCommand } from './json-lines'
import type { Mapping } from './mapping'
import { type Field, fieldsOfKey, kindOfName, type NameKind, normalize } from './spellings'
import { isObject, type JsonObject, type Message, type TraceEntry } from './trace'

type Kind = Exclude<Message['kind'], 'zombie'>
type Fields = Partial<Record<Field, unknown>>

/** One message while it is read. */
interface Reading {
  readonly body: JsonObject
  readonly fields: Fields
  readonly mapping: Mapping
  readonly named: NameKind
  readonly omitsZero: boolean
  readonly missing: string[]
  readonly entries: TraceEntry[]
}

/**
 * Tells what a message is by its fields, its name and the request that it answers. It never guesses a value: a
 * message that seems to be Raft's and lacks a field is `unreadable`.
 */
export function readMessage(
  name: string,
  body: JsonObject,
  request: Message | null,
  mapping: Mapping,
): { message: Message; entries: readonly TraceEntry[]; commitIndex: number | null } {
  const named = kindOfName(mapping.types.get(name) ?? name)
  const fields = fieldsOf(body, mapping)
  if (fields.term === undefined && named.family !== 'ignore') {
    // {"type": "vote", "args": {…}}, or {"RequestVote": {…}}
    for (const key in body) {
      const inner = body[key]
      const isWrapper = named.family !== null || kindOfName(key).family !== null
      if (isWrapper && isObject(inner) && fieldsOf(inner, mapping).term !== undefined)
        return readMessage(named.family === null ? key : name, inner, request, mapping)
    }
  }
  const omitsZero = named.isEtcd || mapping.omitsZero
  const reading: Reading = { body, fields, mapping, named, omitsZero, missing: [], entries: [] }
  const message = readKind(reading, kindOf(reading, request, mapping.types.has(name)))
  const { missing, entries } = reading
  if (missing.length > 0)
    return { message: { kind: 'unreadable', missing }, entries: [], commitIndex: null }
  return {
    message,
    entries,
    commitIndex: 'leaderCommit' in message ? message.leaderCommit : integer(fields.leaderCommit),
  }
}

function fieldsOf(value: unknown, mapping: Mapping): Fields {
  const fields: Fields = {}
  if (isObject(value)) {
    const ranks: Partial<Record<Field, number>> = {}
    for (const key in value)
      for (const { field, rank } of fieldsOfKey(key)) {
        if (rank >= (ranks[field] ?? Infinity)) continue
        ranks[field] = rank
        fields[field] = value[key]
      }
  }
  for (const [field, { path }] of mapping.fields) {
    const mapped = path === null ? undefined : valueAt(value, path)
    if (path === null || mapped !== undefined) fields[field] = mapped
  }
  return fields
}

function valueAt(root: unknown, path: readonly string[]): unknown {
  return path.reduce<unknown>((value, step) => {
    if (Array.isArray(value)) return value[Number(step)]
    if (!isObject(value)) return undefined
    if (Object.hasOwn(value, step)) return value[step]
    const wanted = normalize(step)
    for (const key in value) if (wanted !== '' && normalize(key) === wanted) return value[key]
    return undefined
  }, root)
}

const requestKinds = {
  vote: 'RequestVote',
  append: 'AppendEntries',
  snapshot: 'InstallSnapshot',
  heartbeat: 'Heartbeat',
} as const

const replyKinds: Partial<Record<Message['kind'], Kind>> = {
  RequestVote: 'RequestVoteReply',
  AppendEntries: 'AppendEntriesReply',
  InstallSnapshot: 'InstallSnapshotReply',
  Heartbeat: 'HeartbeatReply',
}

function kindOf({ fields, named }: Reading, request: Message | null, isMapped: boolean): Kind {
  const { family, isReply, isEtcd } = named
  const has = (field: Field): boolean => fields[field] !== undefined
  if (family === 'ignore') return 'other'
  if (family === 'preVote' || fields.preVote === true) return 'PreVote'
  const asRequest = family === null ? undefined : requestKinds[family]
  const asReply = asRequest === undefined ? undefined : replyKinds[asRequest]
  if (isEtcd) return (isReply ? asReply : asRequest) ?? 'other'
  const answered = request === null ? undefined : replyKinds[request.kind]
  // Replies may carry a request's fields, and requests `in_reply_to`: the yes-or-no field comes first.
  const hasAnswer = has('voteGranted') || has('success') || has('reject')
  const hasPrevious = has('prevLogIndex') || has('prevLogTerm')
  // One structure for all messages has the fields of both, and only the name can tell.
  const isUnion = hasAnswer && has('prevLogTerm') && has('leaderCommit') && answered === undefined
  if (isUnion && !isReply) return (isMapped ? asRequest : undefined) ?? 'unreadable'
  if (hasAnswer || isReply) {
    if (request?.kind === 'PreVote') return 'PreVote'
    if (answered !== undefined) return answered
    if (family === 'heartbeat' && hasAnswer) return 'AppendEntriesReply'
    if (asReply !== undefined) return asReply
    if (has('voteGranted')) return 'RequestVoteReply'
    if (!has('term')) return 'other'
    return has('success') ? 'AppendEntriesReply' : 'unreadable'
  }
  if (answered !== undefined && (family === null || asReply === answered) && !has('prevLogTerm'))
    return answered
  if (family === 'snapshot') {
    if (has('lastIncludedIndex') || request === null) return 'InstallSnapshot'
    return request.kind === 'AppendEntriesReply' ? 'InstallSnapshot' : 'InstallSnapshotReply'
  }
  if (family === 'vote') return 'RequestVote'
  // It may be a forwarded operation of a key-value store.
  if (family === 'append' && !isMapped && !hasPrevious && !has('term')) return 'unreadable'
  if (hasPrevious || family === 'append' || (has('entries') && has('term'))) return 'AppendEntries'
  if (family === 'heartbeat') return has('term') ? 'Heartbeat' : 'other'
  if (has('lastIncludedIndex')) return 'InstallSnapshot'
  if (has('lastLogIndex') && has('lastLogTerm')) return 'RequestVote'
  return has('term') && !has('leaderCommit') ? 'unreadable' : 'other'
}

function readKind(reading: Reading, kind: Kind): Message {
  const { fields } = reading
  switch (kind) {
    case 'RequestVote':
      return {
        kind,
        term: required(reading, 'term'),
        lastLogIndex: required(reading, 'lastLogIndex', 'index'),
        lastLogTerm: positionTerm(reading, 'lastLogTerm'),
      }
    case 'RequestVoteReply':
      return { kind, term: integer(fields.term), voteGranted: answer(reading, 'voteGranted') }
    case 'AppendEntries':
      return readAppend(reading)
    case 'AppendEntriesReply':
      return readAppendReply(reading)
    case 'InstallSnapshot':
      return readSnapshot(reading)
    case 'InstallSnapshotReply':
      return { kind, term: integer(fields.term), matchIndex: integer(fields.matchIndex) }
    case 'Heartbeat':
      return { kind, term: required(reading, 'term'), leaderCommit: integer(fields.leaderCommit) }
    case 'HeartbeatReply':
      return { kind, term: integer(fields.term) }
    case 'unreadable':
      return { kind, missing: ['types'] }
    default:
      return { kind }
  }
}

function readAppend(reading: Reading): Message {
  const prevLogIndex = required(reading, 'prevLogIndex', 'index')
  return {
    kind: 'AppendEntries',
    term: required(reading, 'term'),
    prevLogIndex,
    prevLogTerm: positionTerm(reading, 'prevLogTerm'),
    entryCount: readEntries(reading, prevLogIndex),
    leaderCommit: required(reading, 'leaderCommit'),
  }
}

function readEntries(reading: Reading, prevLogIndex: number): number {
  const { body, fields, mapping, missing, entries } = reading
  if (fields.entries === null) return 0
  if (fields.entries === undefined) {
    // A heartbeat may leave the field out, but any list or object beside it could be the entries.
    const mayHide = Object.entries(body).some(
      ([key, value]) => (typeof value === 'object' && value !== null) || /entr(y|ies)/i.test(key),
    )
    if (mayHide && !reading.named.isEtcd && !mapping.fields.has('entries')) missing.push('entries')
    return 0
  }
  if (!Array.isArray(fields.entries)) {
    const count = integer(fields.entries) ?? -1
    if (count < 0) missing.push('entries')
    return count
  }
  for (const entry of fields.entries) {
    const { entryTerm, entryIndex, entryCommand } = fieldsOf(entry, mapping)
    const term = integer(entryTerm)
    // Some send the previous entry along. Counting from prevLogIndex would then misplace all of them.
    const isShifted =
      entries.length === 0 && (prevLogIndex > 0 || (term ?? 0) <= 0) && entryIndex === prevLogIndex
    if (term === null || isShifted) {
      missing.push(term === null ? 'entryTerm' : 'entryIndex')
      break
    }
    entries.push({
      term: Math.max(0, term),
      command: canonicalCommand(
        mapping.fields.has('entryCommand') ? entryCommand : withOperands(entryCommand, entry),
      ),
    })
  }
  return entries.length
}

/** In {op: "put", key, value}, all three are the command. A read's value may be its result, filled in later. */
function withOperands(op: unknown, entry: unknown): unknown {
  const key = typeof op === 'string' ? valueAt(entry, ['key']) : undefined
  if (typeof op !== 'string' || key === undefined) return op
  return { op, key, value: /get|read/i.test(op) ? null : valueAt(entry, ['value']) }
}

function readAppendReply(reading: Reading): Message {
  const { body, fields, named, mapping } = reading
  const term = integer(fields.term)
  const success = answer(reading, 'success')
  const matchIndex = integer(
    mapping.fields.has('matchIndex')
      ? fields.matchIndex
      : (fields.matchIndex ?? valueAt(body, ['index']) ?? valueAt(body, ['lastlogidx'])),
  )
  // etcd tells a deposed leader the new term with an empty MsgAppResp, which accepts nothing.
  if (named.isEtcd && success && (matchIndex ?? 0) === 0) return { kind: 'HeartbeatReply', term }
  const isMatchAmbiguous = fields.matchIndex === undefined && !named.isEtcd
  return { kind: 'AppendEntriesReply', term, success, matchIndex, isMatchAmbiguous }
}

function readSnapshot(reading: Reading): Message {
  const { body, fields, mapping } = reading
  const snapshot = valueAt(body, ['snapshot', 'metadata']) ?? valueAt(body, ['snapshot'])
  const inner = fieldsOf(snapshot, mapping)
  fields.lastIncludedIndex ??= inner.lastIncludedIndex ?? inner.entryIndex ?? fields.lastLogIndex
  return {
    kind: 'InstallSnapshot',
    term: required(reading, 'term'),
    lastIncludedIndex: required(reading, 'lastIncludedIndex'),
    lastIncludedTerm: integer(fields.lastIncludedTerm ?? inner.lastIncludedTerm ?? inner.term),
  }
}

/** A number is no answer without a mapping: some write 0 for yes, others 1. */
function answer(reading: Reading, field: 'success' | 'voteGranted'): boolean {
  const { body, fields, mapping, named, omitsZero } = reading
  const { path = null, yes } = mapping.fields.get(field) ?? {}
  if (path !== null && yes !== undefined) {
    const value = valueAt(body, path)
    if (value === undefined && omitsZero) return !yes
    if (typeof value === typeof yes || value === null || (yes === null && value !== undefined))
      return value === yes
  } else {
    const value = fields[field] ?? fields.success
    if (typeof value === 'boolean') return value
    if (typeof fields.reject === 'boolean') return !fields.reject
    if (value === undefined && fields.reject === undefined && omitsZero)
      return named.isEtcd || mapping.fields.has('reject')
  }
  reading.missing.push(field)
  return false
}

function required(reading: Reading, field: Field, etcdName?: string): number {
  const { body, fields, omitsZero } = reading
  const value = fields[field] ?? (etcdName === undefined ? undefined : valueAt(body, [etcdName]))
  const number = value === undefined && omitsZero && field !== 'term' ? 0 : integer(value)
  if (number === null) reading.missing.push(field)
  return number ?? 0
}

const positionTerm = (reading: Reading, field: Field): number =>
  reading.fields[field] === null ? 0 : Math.max(0, required(reading, field, 'logterm'))

/** Protobuf's JSON writes 64-bit integers as strings. */
export function integer(value: unknown): number | null {
  const number = typeof value === 'string' && /^-?\d+$/.test(value) ? Number(value) : value
  return typeof number === 'number' && Number.isSafeInteger(number) ? number : null
}
