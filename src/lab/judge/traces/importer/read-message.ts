import { innerViews, type View } from './envelope'
import {
  type Fields,
  fieldsOf,
  firstFilled,
  flagOf,
  integer,
  isFilled,
  isRoutingKey,
  leavesOf,
  valueAt,
} from './fields'
import { hasReplyName, mappedType, type Mapping, meaningOf } from './mapping'
import { type Field, fieldsOfKey, kindOfName, type NameKind } from './spellings'
import type { JsonObject, Message, TraceEntry } from '../trace'
import type { FieldState, Reading } from './imported-event'
import { readEntryCommand } from './operands'

type Kind = Exclude<Message['kind'], 'zombie'>

export const isLeftOut = (state?: FieldState): boolean => state === 'absent' || state === 'implied'

interface Context {
  /** The whole body, with any envelope. */
  readonly root: JsonObject
  readonly request: Message | null
  readonly mapping: Mapping
  /** The index that null stands for. */
  readonly noEntry: number
}

/** One view of a message while it is read. */
interface DraftReading extends Context, View {
  readonly fields: Fields
  readonly named: NameKind
  readonly omitsZero: boolean
  readonly states: Reading['states']
  readonly missing: string[]
  readonly entries: TraceEntry[]
}

/**
 * Tells what a message is by its fields, its name and the request that it answers. It never guesses a value: a
 * message that seems to be Raft's and lacks a field is `unreadable`. The fields may be inside an envelope.
 */
export function readMessage(
  name: string,
  body: JsonObject,
  request: Message | null,
  mapping: Mapping,
  noEntry = -1,
): Reading {
  const context = { root: body, request, mapping, noEntry }
  const outer = { name, body, inner: body, hasTwoTerms: false }
  let best = readView(outer, context)
  const { family } = kindOfName(meaningOf(name, mapping))
  if (family === 'ignore' || best.message.kind === 'PreVote' || flawsOf(best) === 0) return best
  for (const view of innerViews(outer, request !== null && 'term' in request, mapping)) {
    const reading = readView(view, context)
    // An object that only resembles a message may be a client's value.
    const onlyResembles = best.message.kind === 'other' && reading.missing.includes('types')
    if (!onlyResembles && flawsOf(reading) < flawsOf(best)) best = reading
  }
  return best
}

/** The view with the lowest sum of these is taken as the message. */
const flawWeights = {
  notRaft: 1000,
  unknownKind: 100,
  missingField: 10,
  /** A heartbeat may be an AppendEntries whose position is in an inner object. */
  heartbeat: 5,
  leftOutField: 1,
} as const

/** 0 for a message that has all its fields. */
function flawsOf({ message, states, missing }: Reading): number {
  if (message.kind === 'other') return flawWeights.notRaft
  let flaws = missing.includes('types')
    ? flawWeights.unknownKind
    : missing.length * flawWeights.missingField
  for (const field in states)
    if (isLeftOut(states[field as Field])) flaws += flawWeights.leftOutField
  if ('term' in message && message.term === null) flaws += flawWeights.leftOutField
  if (message.kind === 'Heartbeat') flaws += flawWeights.heartbeat
  return flaws
}

function readView(view: View, context: Context): Reading {
  const { name, body, inner, hasTwoTerms } = view
  const { root, request, mapping, noEntry } = context
  const named = kindOfName(meaningOf(name, mapping))
  const repeated: Field[] = []
  const fields = fieldsOf(body, mapping, root, repeated)
  const omitsZero = named.isEtcd || mapping.omitsZero
  const states: DraftReading['states'] = {}
  const missing: string[] = []
  const entries: TraceEntry[] = []
  // prettier-ignore
  const draft: DraftReading = { name, body, inner, hasTwoTerms, root, request, mapping, noEntry, fields, named, omitsZero, states, missing, entries }
  let message = readKind(draft, kindOf(draft))
  if (hasTwoTerms && !mapping.fields.has('term') && 'term' in message)
    markMissing(draft, 'term', null)
  if (message.kind === 'unreadable') missing.push('types')
  if (missing.length > 0) message = { kind: 'unreadable', missing }
  const firstEntry: unknown = Array.isArray(fields.entries) ? fields.entries[0] : undefined
  const isFirst = states.prevLogIndex === 'null'
  return {
    message,
    name,
    body,
    entries: missing.length > 0 ? [] : entries,
    firstEntry,
    firstEntryIndex: isFirst ? integer(fieldsOf(firstEntry, mapping).entryIndex) : null,
    commitIndex: 'leaderCommit' in message ? message.leaderCommit : integer(fields.leaderCommit),
    states,
    missing,
    isEtcd: named.isEtcd,
    repeated,
    answerInRequest: message.kind in replyKinds ? answerIn(draft, message.kind) : null,
  }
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

function kindOf(draft: DraftReading): Kind {
  const { name, fields, named, request, mapping } = draft
  const { family, isReply, isEtcd } = named
  const has = (field: Field): boolean => fields[field] !== undefined
  const isMapped = mappedType(name, mapping) !== null
  if (family === 'ignore') return 'other'
  if (family === 'preVote' || isPreVote(draft)) return 'PreVote'
  const asRequest = family === null ? undefined : requestKinds[family]
  const asReply = asRequest === undefined ? undefined : replyKinds[asRequest]
  // The kind that a reply to `request` has.
  const expectedReply = request === null ? undefined : replyKinds[request.kind]
  const hasPrevious = has('prevLogIndex') || has('prevLogTerm')
  // Some implementations use etcd's names with the paper's fields.
  const hasPaperFields = hasPrevious || has('success') || typeof fields.voteGranted === 'boolean'
  if (isEtcd && !hasPaperFields) return (isReply ? asReply : asRequest) ?? 'other'
  // A reply may repeat its request's fields, and a request may have `in_reply_to`. So a yes-or-no field counts most.
  const answers = (['voteGranted', 'success', 'reject'] as const).filter((field) =>
    isInName(draft, field) ? isYes(name, mapping.fields.get(field)?.yes) : has(field),
  )
  // If the name is the answer, then a name that doesn't mean yes may be a refusal.
  const isAnswerInName = isInName(draft, 'voteGranted') || isInName(draft, 'success')
  const isLikeRequest = isMapped || hasPrevious || has('lastLogTerm')
  const isNamedReply = isAnswerInName && (expectedReply !== undefined || !isLikeRequest)
  const hasAnswer =
    answers.length > 0 || (isNamedReply && family !== 'heartbeat' && !has('lastIncludedIndex'))
  if (isMapped && !isReply && asRequest !== undefined)
    return mappedKindOf(draft, asRequest, hasAnswer)
  // An implementation with one structure for all messages writes the fields of a request and of a reply. Only the name can tell.
  const isUnion =
    hasAnswer && has('prevLogTerm') && has('leaderCommit') && expectedReply === undefined
  if (isUnion && !isReply && request?.kind !== 'PreVote')
    return isEtcd && asRequest !== undefined ? asRequest : 'unreadable'
  if (hasAnswer || isReply) {
    if (request?.kind === 'PreVote') return 'PreVote'
    if (expectedReply !== undefined) return expectedReply
    if (family === 'heartbeat' && hasAnswer) return 'AppendEntriesReply'
    if (asReply !== undefined) return asReply
    if (answers.includes('voteGranted')) return 'RequestVoteReply'
    if (!has('term')) return 'other'
    return answers.includes('success') ? 'AppendEntriesReply' : 'unreadable'
  }
  const nameFitsReply = family === null || asReply === expectedReply
  const isEcho = request?.kind === 'AppendEntries' && request.prevLogIndex === fields.prevLogIndex
  if (expectedReply !== undefined && nameFitsReply && (isEcho || !has('prevLogTerm')))
    return expectedReply
  return requestKindOf(draft)
}

/** The mapping's `types` calls the message a request. That decides, unless it is a reply that has its request's name. */
function mappedKindOf(draft: DraftReading, named: Kind, hasAnswer: boolean): Kind {
  const { name, body, fields, request, mapping } = draft
  const hasEntries = Array.isArray(fields.entries) && fields.entries.length > 0
  const kind = named === 'Heartbeat' && hasEntries ? 'AppendEntries' : named
  const isAccepted = answerIn(draft, kind) === true
  const isLikeRequest = hasRequestFields(draft, kind)
  if (hasReplyName(name, mapping) && !isAccepted && (isLikeRequest || request === null)) return kind
  if (request?.kind === 'PreVote' && kind === 'RequestVote' && hasAnswer) return 'PreVote'
  const expectedReply = request === null ? undefined : replyKinds[request.kind]
  const isSameRpc =
    request?.kind === named || (named === 'Heartbeat' && request?.kind === 'AppendEntries')
  if (expectedReply !== undefined && isSameRpc) return expectedReply
  if (isLikeRequest) return kind
  if (hasAnswer)
    return (
      expectedReply ?? (kind === 'Heartbeat' ? 'AppendEntriesReply' : (replyKinds[kind] ?? kind))
    )
  const isBareTerm =
    kind === 'InstallSnapshot' &&
    leavesOf(body).filter(({ key }) => !isRoutingKey(key)).length === 1
  return isBareTerm ? 'InstallSnapshotReply' : kind
}

function hasRequestFields(draft: DraftReading, kind: Kind): boolean {
  const { body, fields } = draft
  if (kind === 'Heartbeat' && answerIn(draft, kind) !== true) return true
  const positions = [fields.lastLogTerm, fields.prevLogIndex, fields.prevLogTerm]
  if (kind === 'InstallSnapshot')
    positions.push(fields.lastIncludedIndex, valueAt(body, ['snapshot']))
  return positions.some((value) => value !== undefined) || valueAt(body, ['logterm']) !== undefined
}

/** What the message would answer if it were the reply to a request of this kind. A zero is no yes, since it may only fill the field. */
function answerIn(draft: DraftReading, kind: Message['kind']): boolean | null {
  const { fields, mapping } = draft
  const field =
    kind === 'RequestVote' && fields.voteGranted !== undefined ? 'voteGranted' : 'success'
  const value = fields[field]
  if (value === undefined) return fields.reject === undefined ? null : false
  const isAccepted = Boolean(value) && isYes(value, mapping.fields.get(field)?.yes ?? true)
  return !isAccepted && isInName(draft, field) ? null : isAccepted
}

function requestKindOf({ body, fields, named: { family }, request }: DraftReading): Kind {
  const has = (field: Field): boolean => fields[field] !== undefined
  const hasPrevious = has('prevLogIndex') || has('prevLogTerm')
  if (family === 'snapshot') {
    if (has('lastIncludedIndex') || request === null) return 'InstallSnapshot'
    return request.kind === 'AppendEntriesReply' ? 'InstallSnapshot' : 'InstallSnapshotReply'
  }
  const hasLog = has('entries') || has('leaderCommit') || has('lastIncludedIndex')
  const isCandidacy = has('term') && has('lastLogTerm') && !hasLog
  if (family === 'vote' || (family === null && isCandidacy)) return 'RequestVote'
  // It may be a forwarded operation of a key-value store.
  if (family === 'append' && !hasPrevious && !has('term')) return 'unreadable'
  if (hasPrevious || family === 'append' || (has('entries') && has('term'))) return 'AppendEntries'
  if (family === 'heartbeat') return has('term') ? 'Heartbeat' : 'other'
  if (has('lastIncludedIndex')) return 'InstallSnapshot'
  if (has('lastLogIndex') && has('lastLogTerm')) return 'RequestVote'
  // A message with a term and a commit index may only announce a commit. If it has a list too, that may be entries.
  const isNotice = has('leaderCommit') && !Object.values(body).some(Array.isArray)
  return has('term') && !isNotice ? 'unreadable' : 'other'
}

function isPreVote(draft: DraftReading): boolean {
  const { fields, mapping } = draft
  const { yes } = mapping.fields.get('preVote') ?? {}
  if (yes !== undefined) return isYes(fields.preVote, yes)
  const flag = flagOf(fields.preVote)
  if (flag === null) markMissing(draft, 'preVote', fields.preVote)
  return flag === true
}

/** A request for votes that says in some other way that it may be a pre-vote must not count as a real one. */
function readVoteRequest(draft: DraftReading): Message {
  const { root, fields, mapping } = draft
  const isSettled =
    fields.preVote !== undefined || mapping.fields.get('preVote')?.paths.length === 0
  for (const { key, value } of isSettled ? [] : leavesOf(root)) {
    const isNamed = typeof value === 'string' && /^(campaign)?pre.?(vote|elect)/i.test(value)
    const isFlag = /pre(vot|elect|cand)|^(is)?(pre|dryrun|probe|trial)$/.test(key)
    if (isNamed && fieldsOfKey(key).length === 0 && !key.endsWith('id')) return { kind: 'PreVote' }
    if (isFlag && flagOf(value) !== false) markMissing(draft, 'preVote', value)
  }
  return {
    kind: 'RequestVote',
    term: required(draft, 'term'),
    lastLogIndex: required(draft, 'lastLogIndex', 'index'),
    lastLogTerm: positionTerm(draft, 'lastLogTerm'),
  }
}

/** Whether the mapping takes an answer from the message's name. */
function isInName({ mapping }: DraftReading, field: Field): boolean {
  const paths = mapping.fields.get(field)?.paths
  return paths?.length === 1 && paths[0]?.join('.') === (mapping.typePath?.join('.') ?? 'type')
}

const isYes = (value: unknown, yes: unknown): boolean =>
  typeof value === 'string' && typeof yes === 'string'
    ? value.toLowerCase() === yes.toLowerCase()
    : value === yes

function readKind(draft: DraftReading, kind: Kind): Message {
  switch (kind) {
    case 'RequestVote':
      return readVoteRequest(draft)
    case 'RequestVoteReply':
      return { kind, term: optional(draft, 'term'), voteGranted: answer(draft, 'voteGranted') }
    case 'AppendEntries':
      return readAppend(draft)
    case 'AppendEntriesReply':
      return readAppendReply(draft)
    case 'InstallSnapshot':
      return readSnapshot(draft)
    case 'InstallSnapshotReply':
      return {
        kind,
        term: optional(draft, 'term'),
        matchIndex: mappedMatchIndex(draft) ?? optional(draft, 'matchIndex'),
      }
    case 'Heartbeat':
      return { kind, term: required(draft, 'term'), leaderCommit: optional(draft, 'leaderCommit') }
    case 'HeartbeatReply':
      return { kind, term: optional(draft, 'term'), matchIndex: mappedMatchIndex(draft) }
    case 'unreadable':
      return { kind, missing: [] }
    default:
      return { kind }
  }
}

function readAppend(draft: DraftReading): Message {
  const prevLogIndex = required(draft, 'prevLogIndex', 'index')
  return {
    kind: 'AppendEntries',
    term: required(draft, 'term'),
    prevLogIndex,
    prevLogTerm: positionTerm(draft, 'prevLogTerm'),
    entryCount: readEntries(draft, prevLogIndex),
    leaderCommit: required(draft, 'leaderCommit'),
  }
}

function readEntries(draft: DraftReading, prevLogIndex: number): number {
  const { inner, fields, mapping, states, missing, entries } = draft
  if (fields.entries === undefined) {
    // A heartbeat may leave the field out, but any list or object beside it could be the entries.
    const mayHide = Object.entries(inner).some(
      ([key, value]) => (typeof value === 'object' && value !== null) || /entr(y|ies)/i.test(key),
    )
    states.entries = 'absent'
    if (mayHide && !draft.named.isEtcd && !mapping.fields.has('entries')) missing.push('entries')
    return 0
  }
  states.entries = 'set'
  if (fields.entries === null) return 0
  if (!Array.isArray(fields.entries)) {
    const count = integer(fields.entries) ?? -1
    if (count < 0) markMissing(draft, 'entries', fields.entries)
    return count
  }
  const hasPrevious = states.prevLogIndex !== 'null' && !missing.includes('prevLogIndex')
  for (const entry of fields.entries) {
    const { entryTerm, entryIndex, entryCommand } = fieldsOf(entry, mapping)
    const term = integer(entryTerm)
    // Some implementations send the previous entry along. Counting from prevLogIndex would then misplace all of them.
    const isShifted =
      hasPrevious &&
      entries.length === 0 &&
      (prevLogIndex > 0 || (term ?? 0) <= 0) &&
      entryIndex === prevLogIndex
    const isIndexInvalid = entryIndex != null && integer(entryIndex) === null
    if (term === null || isShifted || isIndexInvalid) {
      missing.push(term === null ? 'entryTerm' : 'entryIndex')
      break
    }
    const { command, unreadOperand } = readEntryCommand(entryCommand, entry, mapping)
    entries.push({
      term: Math.max(0, term),
      command,
      unreadOperand,
      skipsIndex: (integer(entryIndex) ?? -Infinity) > prevLogIndex + entries.length + 1,
    })
  }
  return entries.length
}

function readAppendReply(draft: DraftReading): Message {
  const { body, fields, named, mapping } = draft
  const term = optional(draft, 'term')
  const success = answer(draft, 'success')
  const mapped = success ? mappedMatchIndex(draft) : null
  if (mapped !== null) {
    const isMatchAmbiguous = mapped !== integer(fields.matchIndex)
    return { kind: 'AppendEntriesReply', term, success, matchIndex: mapped, isMatchAmbiguous }
  }
  const written =
    mapping.fields.has('matchIndex') || fields.matchIndex != null
      ? optional(draft, 'matchIndex')
      : integer(valueAt(body, ['index']) ?? valueAt(body, ['lastlogidx']))
  // In a structure that requests use too, a 0 may only fill the field.
  const matchIndex = written === 0 && fields.prevLogTerm !== undefined ? null : written
  // etcd tells a deposed leader the new term with an empty MsgAppResp, which accepts nothing.
  const isEtcd = named.isEtcd && fields.success === undefined
  if (isEtcd && success && (matchIndex ?? 0) === 0) return { kind: 'HeartbeatReply', term }
  const isMatchAmbiguous = fields.matchIndex === undefined && !isEtcd
  const busy = !success && mapping.fields.has('busy') && { isBusy: isBusy(draft) }
  return { kind: 'AppendEntriesReply', term, success, matchIndex, isMatchAmbiguous, ...busy }
}

/** Without `yes` in the mapping, any value that is filled in means busy. */
function isBusy({ fields, mapping }: DraftReading): boolean {
  const yes = mapping.fields.get('busy')?.yes
  return yes === undefined ? isFilled(fields.busy) : isYes(fields.busy, yes)
}

/** The index that a reply acknowledges in a field that the mapping names. A nextIndex of 0 was not filled in. */
function mappedMatchIndex(draft: DraftReading): number | null {
  const matchIndex = draft.mapping.fields.has('matchIndex') ? optional(draft, 'matchIndex') : null
  const nextIndex = optional(draft, 'nextIndex') ?? 0
  return !matchIndex && nextIndex > 0 ? nextIndex - 1 : matchIndex
}

function readSnapshot(draft: DraftReading): Message {
  const { body, fields, mapping } = draft
  const snapshot = valueAt(body, ['snapshot', 'metadata']) ?? valueAt(body, ['snapshot'])
  const inner = fieldsOf(snapshot, mapping)
  fields.lastIncludedIndex ??= inner.lastIncludedIndex ?? inner.entryIndex ?? fields.lastLogIndex
  fields.lastIncludedTerm ??= inner.lastIncludedTerm ?? inner.term
  return {
    kind: 'InstallSnapshot',
    term: required(draft, 'term'),
    lastIncludedIndex: required(draft, 'lastIncludedIndex'),
    lastIncludedTerm: optional(draft, 'lastIncludedTerm'),
  }
}

type AnswerField = 'success' | 'voteGranted'

/** Reads the yes or no of a reply. A number is no answer without a mapping: some implementations write 0 for yes, others 1. */
function answer(draft: DraftReading, field: AnswerField): boolean {
  const { paths = [], yes } = draft.mapping.fields.get(field) ?? {}
  const isMapped = paths.length > 0 && yes !== undefined
  if (!isMapped) return booleanAnswer(draft, field)
  // The mapping says where the answer is, and which value means yes.
  const value = isInName(draft, field) ? draft.name : firstFilled(paths, draft.root, draft.body)
  // If null means yes, as for an error, then any other value means no.
  const isComparable =
    typeof value === typeof yes || value === null || (yes === null && value !== undefined)
  if (isComparable) return markAnswer(draft, field, isYes(value, yes) ? 'set' : 'zero')
  if (value !== undefined || !draft.omitsZero) return markMissing(draft, field, value)
  // The encoder has left out a 0, false or '', which is a yes if the mapping says so.
  return markAnswer(draft, field, yes ? 'absent' : 'implied')
}

function booleanAnswer(draft: DraftReading, field: AnswerField): boolean {
  const { fields, named, mapping } = draft
  // A vote may be answered with `success`.
  const value = fields[field] ?? (isInName(draft, 'success') ? undefined : fields.success)
  if (typeof value === 'boolean') return markAnswer(draft, field, value ? 'set' : 'zero')
  if (typeof fields.reject === 'boolean')
    return markAnswer(draft, field, fields.reject ? 'zero' : 'set')
  const invalid = value ?? fields.reject
  if (invalid !== undefined || !draft.omitsZero) return markMissing(draft, field, invalid)
  // The encoder has left out a false. That is a yes if the field is `reject`.
  const isAccepted = named.isEtcd || mapping.fields.has('reject')
  return markAnswer(draft, field, isAccepted ? 'implied' : 'absent')
}

/** Returns whether the answer is a yes. */
function markAnswer({ states }: DraftReading, field: AnswerField, state: FieldState): boolean {
  states[field] = state
  return state === 'set' || state === 'implied'
}

/** Reads a number that the message must have. If it has none, the field is marked as missing, and the result is 0. */
function required(draft: DraftReading, field: Field, etcdName?: string): number {
  const { body, fields, omitsZero, states } = draft
  let value = fields[field]
  if (value === undefined && etcdName !== undefined) value = valueAt(body, [etcdName])
  // A position may be null or left out, but the message's own term may not.
  if (field !== 'term' && value === null) {
    states[field] = 'null'
    return field.endsWith('Term') ? 0 : draft.noEntry
  }
  if (field !== 'term' && value === undefined && omitsZero) {
    states[field] = 'absent'
    return 0
  }
  const number = integer(value)
  if (number === null) markMissing(draft, field, value)
  else states[field] = number === 0 ? 'zero' : 'set'
  return number ?? 0
}

/** Reads a number that the message may leave out. A value of another type makes the message unreadable. */
function optional(draft: DraftReading, field: Field): number | null {
  const value = draft.fields[field] ?? null
  const number = integer(value)
  if (number === null && value !== null && !draft.missing.includes(field))
    markMissing(draft, field, value)
  return number
}

const positionTerm = (draft: DraftReading, field: Field): number =>
  Math.max(0, required(draft, field, 'logterm'))

function markMissing({ states, missing }: DraftReading, field: Field, value: unknown): false {
  states[field] = value === undefined ? 'absent' : 'invalid'
  missing.push(field)
  return false
}
