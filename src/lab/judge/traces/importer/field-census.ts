import { nearWord } from '../../../../core/lib/near-word'
import { printable } from '../../../../core/lib/printable'
import { isMarkedReply } from './directions'
import { Disagreements } from './disagreements'
import { type Doubt, indexRules } from '../doubt'
import {
  candidatesFor,
  contentOf,
  about,
  askForName,
  type Excerpt,
  excerptOf,
  draftField,
  draftNames,
  draftType,
  expectationOf,
  explainEntries,
  isRefusalName,
  placeholder,
} from './draft-mapping'
import { fieldsOf, firstFilled, integer, isFilled, type Leaf, leavesOf, valueAt } from './fields'
import { type Knowledge, put } from '../rules/knowledge'
import { mappedNames, type Mapping, meaningOf, parseMapping } from './mapping'
import { isLeftOut, readMessage } from './read-message'
import { type Field, fieldsOfKey, isAnswer, kindOfName, normalize } from './spellings'
import type { JsonObject } from '../trace'
import type { ImportedSend, Reading, FieldState } from './imported-event'
import type { Verdict } from '../verdict'

type UnreadLeaf = Leaf & { readonly values: Set<unknown>; readonly excerpt: Excerpt }

/** How one field appears in the messages that need it. */
class Usage {
  readonly states = new Set<FieldState>()
  /** The first message that is unreadable because it lacks the field. */
  missingIn: Excerpt | null = null
  /** The first message that leaves the field out, so that it is taken as 0. */
  assumedIn: Excerpt | null = null
  /** The first message that leaves it out when the run has come so far that 0 may be wrong. */
  riskedIn: Excerpt | null = null
  /** The first reply, for a sentence about an answer that is never a yes. */
  readonly first: Excerpt
  /** Values that were not read, in messages without the field. By path. */
  readonly unread = new Map<string, UnreadLeaf>()
  /** For each sort of message that lacks the field, the paths that may hold it. By their placeholder. */
  readonly guesses = new Map<string, readonly string[]>()
  /** Paths that occur beside the field, and so are something else. */
  readonly beside = new Set<string>()
  /** True while every message that leaves the field out has one of etcd's names. */
  isEtcd = true

  constructor(first: Excerpt) {
    this.first = first
  }
}

/** These bound the memory, whatever names and values a trace has. */
const maxKept = { paths: 24, doubts: 24, valuesPerPath: 6, textLength: 100, listItems: 3 } as const

/** A shorter name is one letter away from too many others to suggest a typo. */
const minLengthForTypo = 4

/**
 * Follows how Raft's fields appear in a trace under one mapping. Only all messages together show whether a field that
 * is left out is 0 or has another name, and which mapping would help.
 */
export class FieldCensus {
  readonly mapping: Mapping
  private readonly usages = new Map<Field, Usage>()
  /** Doubts about entries, and about messages of an unknown kind. */
  private readonly others = new Map<string, Doubt>()
  /** The mapping's paths and names that have not occurred, each with a doubt if a similar one has. */
  private readonly unseen = new Map<string, Doubt | null>()
  private readonly disagreements = new Disagreements()
  /** About the first message that may be a request or a reply. */
  private undirected: Doubt | null = null
  private hasMarkedReply = false
  private firstPrevLogIndex: number | null = null

  constructor(mapping: Mapping) {
    this.mapping = mapping
    for (const [field, { paths }] of mapping.fields)
      if (paths[0]?.length && !field.startsWith('entry')) this.unseen.set(field, null)
    for (const name of mapping.types.keys()) this.unseen.set(`types.${name}`, null)
  }

  /** Takes a message between servers, before `run` has seen it. */
  take(event: ImportedSend, run: Knowledge): void {
    if (this.unseen.size > 0) this.findMapped(event)
    const { reading } = event
    if (reading.missing.includes('types')) return this.takeUnknownKind(event, run)
    this.takeFields(event, reading, run)
    this.findUnreadTerm(event)
    this.disagreements.take(event, this.mapping)
    if (reading.isDirectionGuessed) this.undirected ??= doubtDirection(event)
    this.hasMarkedReply ||= isMarkedReply(reading, event.request, this.mapping)
  }

  doubts(): Doubt[] {
    const usages = [...this.usages]
    const missing = usages.filter(([, usage]) => usage.missingIn !== null)
    // An encoder that leaves out zeros writes none.
    const writesZero = usages.some(([field, { states }]) => field !== 'term' && states.has('zero'))
    const mayOmitZero =
      !this.mapping.omitsZero &&
      !writesZero &&
      missing.every(([field, usage]) => mayBeOmittedZero(field, usage))
    return [
      ...[...this.unseen.values()].filter((doubt) => doubt !== null),
      ...this.others.values(),
      ...(this.undirected === null || this.hasMarkedReply ? [] : [this.undirected]),
      ...this.disagreements.doubts(this.mapping),
      ...usages.flatMap(([field, usage]) =>
        usage.missingIn === null
          ? this.doubtAssumed(field, usage)
          : this.explainMissing(field, usage, usage.missingIn, mayOmitZero),
      ),
    ]
  }

  /** The fields that were taken as 0 although they never occur. */
  remarks(): Verdict['remarks'] {
    const remarks: Verdict['remarks'][number][] = []
    for (const [field, usage] of this.usages) {
      const neverOccurs = usage.states.size === 1
      if (usage.assumedIn === null || !neverOccurs) continue
      if (isAnswer(field) || isOfEmptyLog(field, usage)) continue
      const value = field === 'entries' ? 'empty' : '0'
      const text = `Line ${usage.assumedIn.line}: no message has ${field}, so it was taken as ${value}.`
      remarks.push({ name: 'never-occurs', text })
    }
    return remarks
  }

  /**
   * A reply needs no term, and a 0 may only fill a structure. But if other messages have their own names for the term,
   * a number with a similar name is probably the term of this one.
   */
  private findUnreadTerm(event: ImportedSend): void {
    const { mapping, usages } = this
    const { message, body, name } = event.reading
    const usage = usages.get('term')
    if (usage === undefined) return
    if (message.kind === 'other') {
      // Without its term, a heartbeat is not recognized, nor is a reply without a name.
      const isBareReply = name === '' && typeof fieldsOf(body, mapping).success === 'boolean'
      if (!isBareReply && kindOfName(meaningOf(name, mapping)).family !== 'heartbeat') return
    } else {
      const hasOwnNames = usage.missingIn !== null || mapping.fields.has('term')
      if (!hasOwnNames || !('term' in message) || isFilled(message.term)) return
    }
    const terms = candidatesFor('term', contentOf(event.body)).filter(
      ({ key, path, value }) =>
        isFilled(value) && expectationOf('term').hint.test(key) && !termOfEntry.test(path),
    )
    if (terms.length === 0) return
    usage.missingIn ??= excerptOf(event)
    noteGuess(usage, terms)
  }

  private takeFields(event: ImportedSend, reading: Reading, run: Knowledge): void {
    const { states, missing, message } = reading
    for (const field of ['entryTerm', 'entryIndex'] as const)
      if (missing.includes(field) && !this.others.has(field))
        this.others.set(field, {
          ...explainEntries(field, event, reading.firstEntry),
          undermines: 'all',
          from: event.line,
        })
    if (message.kind === 'AppendEntries') this.firstPrevLogIndex ??= message.prevLogIndex
    for (const key in states) {
      const field = key as Field
      const state = states[field] ?? 'set'
      const usage = this.usages.get(field) ?? put(this.usages, field, new Usage(excerptOf(event)))
      usage.states.add(state)
      if (missing.includes(field)) usage.missingIn ??= excerptOf(event)
      if (isLeftOut(state)) {
        usage.assumedIn ??= excerptOf(event)
        usage.isEtcd &&= reading.isEtcd
        if (usage.riskedIn === null && this.mayBeSet(field, reading, run))
          usage.riskedIn = excerptOf(event)
      }
      const isLacking = isLeftOut(state) || state === 'invalid'
      if (isLacking) this.noteUnread(field, usage, event, reading)
      else if (usage.unread.size > usage.beside.size)
        for (const { path } of leavesOf(event.body))
          if (usage.unread.has(path) && usage.missingIn === null) usage.beside.add(path)
    }
  }

  /** Whether the run has come so far that a field that is left out could be more than 0. */
  private mayBeSet(field: Field, { message }: Reading, run: Knowledge): boolean {
    if (field === 'entries')
      return message.kind === 'AppendEntries' && message.prevLogIndex !== this.firstPrevLogIndex
    const hasEntries = run.counts.entries > 0
    const isAcknowledged = hasEntries && run.counts.appendRepliesDelivered > 0
    return run.late || run.base > 0 || (field.startsWith('last') ? hasEntries : isAcknowledged)
  }

  private noteUnread(
    field: Field,
    usage: Usage,
    event: ImportedSend,
    { states, missing }: Reading,
  ): void {
    const leaves = contentOf(event.body).filter((leaf) => !this.isOtherField(leaf, field, states))
    if (missing.includes(field) && states[field] === 'absent') {
      const likely = leaves.filter(
        ({ path, value }) => field !== 'term' || (isFilled(value) && !termOfEntry.test(path)),
      )
      noteGuess(usage, candidatesFor(field, likely))
    }
    // The name may be the answer, as in vote_granted.
    const { name } = event.sent
    if (isAnswer(field) && name !== '')
      leaves.push({ path: this.mapping.typePath?.join('.') ?? 'type', key: 'type', value: name })
    for (const leaf of leaves) {
      if (!usage.unread.has(leaf.path) && usage.unread.size >= maxKept.paths) continue
      const value = abridged(leaf.value)
      const { values } =
        usage.unread.get(leaf.path) ??
        put(usage.unread, leaf.path, {
          ...leaf,
          value,
          values: new Set(),
          excerpt: excerptOf(event),
        })
      if (values.size < maxKept.valuesPerPath && (typeof value !== 'object' || value === null))
        values.add(value)
    }
  }

  /** Whether a leaf is one of the message's other fields, and so can't hold `field`. */
  private isOtherField({ key, path }: Leaf, field: Field, states: Reading['states']): boolean {
    for (const [other, mapped] of this.mapping.fields)
      if (
        other !== field &&
        other in states &&
        mapped.paths.some((each) => each.join('.') === path)
      )
        return true
    // etcd's `index` and `logTerm` stand for several fields, each of one type.
    if (key === 'index' && !field.endsWith('Index')) return true
    if (key === 'logterm' && !field.endsWith('Term')) return true
    // A nested term such as `prev.term` is not the message's own term.
    if (key === 'term' && /prev|last/i.test(path)) return false
    const meanings = fieldsOfKey(key).map((each) => each.field)
    return !meanings.includes(field) && meanings.some((other) => isRead(other, states))
  }

  /** A message with a list is probably AppendEntries. The draft then has its fields too. */
  private takeUnknownKind(event: ImportedSend, run: Knowledge): void {
    const { sent, body, line } = event
    const { family } = kindOfName(sent.name)
    // One structure for all messages has the list in each of them.
    const isShared = family !== 'append' && fieldsOf(body, this.mapping).success !== undefined
    const hasList = leavesOf(body).some(
      ({ value }) => Array.isArray(value) && (!isShared || value.length > 0),
    )
    const id = `types.${sent.name}`
    if (this.others.has(id) || this.others.size >= maxKept.doubts) return
    const draft = draftType(event, this.mapping, hasList ? 'AppendEntries' : undefined)
    this.others.set(id, {
      ...about(
        excerptOf(event),
        `seems to be Raft's, but its fields don't tell its kind.${askForName(draft)}`,
      ),
      draft,
      undermines: 'all',
      from: line,
    })
    if (!hasList) return
    const guess = parseMapping({ ...this.mapping.json, types: { [sent.name]: 'AppendEntries' } })
    this.takeFields(event, readMessage(sent.name, body, null, guess), run)
  }

  /** Ticks off the mapping's paths and names that this message has, and looks for typos in the others. */
  private findMapped({ sent, body, reading, line }: ImportedSend): void {
    const { mapping, unseen } = this
    for (const [key, doubt] of unseen) {
      const paths = mapping.fields.get(key as Field)?.paths ?? []
      const [path] = paths
      const mapped = path?.join('.') ?? key.slice('types.'.length)
      const isSeen = path
        ? firstFilled(paths, body, reading.body) !== undefined || path.join() === 'type'
        : normalize(mapped) === normalize(sent.name)
      if (isSeen) unseen.delete(key)
      if (isSeen || doubt !== null || mapped.length < minLengthForTypo) continue
      const names = path
        ? contentOf(body).flatMap((leaf) => (fieldsOfKey(leaf.key).length > 0 ? [] : leaf.path))
        : [sent.name].filter((name) => meaningOf(name, mapping) === name)
      const near = nearWord(mapped, names, 1)
      if (near === null) continue
      unseen.set(key, {
        text: `Line ${line}: the mapping has "${printable(mapped, 60)}", which never occurs. Does it mean "${printable(near, 60)}"? Correct or remove it.`,
        undermines: 'all',
      })
    }
  }

  private explainMissing(field: Field, usage: Usage, message: Excerpt, omits: boolean): Doubt {
    const names = mappedNames(field, this.mapping)
    const list = this.draftList(field, usage)
    const draft = omits ? { omitsZero: true } : (list ?? draftOf(field, usage))
    let advice = ''
    if (omits) advice = ' If fields that are 0 or false are left out, use omitsZero.'
    else if (list !== null) advice = ' If it has several names, list them in the mapping.'
    else if (names.length > 0)
      advice = ` The mapping reads it from "${printable(names.join('" or "'), 60)}": check that, and the type of its value.`
    else if (draft === null) {
      const mayBeNull = field !== 'term' && !isAnswer(field)
      advice = ` Write it in every such message${mayBeNull ? ', as null if there is no entry' : ''}.`
    } else if (valueAt(draft, [field, 'field']) === '<type>')
      advice = ' Write it in every reply. If a name means yes, use the mapping instead.'
    return {
      ...about(message, `has no ${field} that is ${expectationOf(field).type}.${advice}`),
      undermines: 'all',
      from: message.line,
      draft,
    }
  }

  /** The part of a mapping for a field that no single name finds in all messages. Otherwise null. */
  private draftList(field: Field, { guesses, unread }: Usage): JsonObject | null {
    const { mapping } = this
    const [first, ...others] = guesses.values()
    if (first === undefined || this.unseen.has(field)) return null
    if (mappedNames(field, mapping).length === 0) {
      const hasCommonName = first.some(
        (path) => unread.has(path) && others.every((paths) => paths.includes(path)),
      )
      const needsYes = isAnswer(field) && typeof unread.get(first[0] ?? '')?.value !== 'boolean'
      if (hasCommonName || needsYes) return null
    }
    return draftNames(field, [...guesses.keys()], mapping)
  }

  /** Taking a left-out field as 0 is safe only if other messages have the field when it is not 0. */
  private doubtAssumed(field: Field, usage: Usage): Doubt[] {
    const { states, assumedIn, riskedIn, first, isEtcd } = usage
    const isNamed = this.mapping.fields.has(field)
    const doubt = (message: Excerpt, predicate: string, advice: string): Doubt => ({
      ...about(message, `${predicate}. ${advice}`),
      undermines: 'all',
      from: assumedIn?.line ?? first.line,
    })
    const isLogEmpty = isOfEmptyLog(field, usage)
    const { hint } = expectationOf(field)
    const suspect = suspectsOf(field, usage).find(({ key }) => !isLogEmpty || hint.test(key))
    const mayBeHeartbeats = field === 'entries' && !isNamed && riskedIn === null
    if (suspect !== undefined && !mayBeHeartbeats) {
      const advice = `It is not taken as 0, since ${printable(suspect.path, 60)} may hold it. Name its field in the mapping.`
      const message = usage.unread.get(suspect.path)?.excerpt ?? first
      return [{ ...doubt(message, `has no ${field}`, advice), draft: draftOf(field, usage) }]
    }
    if (isAnswer(field)) {
      const isAlwaysBoolean =
        assumedIn === null && this.mapping.fields.get(field)?.yes === undefined
      const isEverYes = states.has('set') || states.has('implied')
      if (isAlwaysBoolean || isEverYes) return []
      const advice = `No reply's ${field} is ever a yes. Check its field in the mapping, and the value of "yes".`
      return [{ ...doubt(first, 'is read as a refusal', advice), draft: draftOf(field, usage) }]
    }
    if (assumedIn === null || (isEtcd && field !== 'entries')) return []
    if (states.has('zero') && field !== 'entries') {
      const advice = `Other messages write 0 there, so it means something else. Write null for "no entry".`
      return [doubt(assumedIn, `leaves out ${field}`, advice)]
    }
    if (states.size > 1 || isNamed) return []
    const advice = `No message has it, so it is not taken as 0. Record it. If it is always 0, name it in the mapping.`
    if (riskedIn !== null) return [doubt(riskedIn, `has no ${field}`, advice)]
    const undermines = misleads[field] ?? []
    return [{ ...doubt(assumedIn, `has no ${field}`, advice), undermines, allowsPass: true }]
  }
}

function doubtDirection(event: ImportedSend): Doubt {
  const text = 'may be a request or a reply. Give replies "re", or a name of their own.'
  const sign = about(excerptOf(event), text)
  return { ...sign, undermines: 'all', from: event.line, allowsPass: true, remark: 'direction' }
}

/** Names for the term of an entry, which is not the sender's term. */
const termOfEntry = /conflict|log|last|prev|entry|snap|hint|match|first|^x_?term/i

function noteGuess({ guesses }: Usage, candidates: readonly Leaf[]): void {
  if (candidates.length > 0 && guesses.size < maxKept.paths)
    guesses.set(
      placeholder(candidates),
      candidates.map(({ path }) => path),
    )
}

/** Before any entry is sent, a candidate's log is empty, so its lastLogIndex and lastLogTerm are rightly 0. */
function isOfEmptyLog(field: Field, { riskedIn }: Usage): boolean {
  return field.startsWith('lastLog') && riskedIn === null
}

/** Whether an encoder that leaves out zeros would explain why a field is missing. */
function mayBeOmittedZero(field: Field, usage: Usage): boolean {
  if (field === 'term' || usage.states.has('invalid')) return false
  if (suspectsOf(field, usage).length > 0) return false
  // Such an encoder writes the field when it is not zero.
  if (usage.states.has('set')) return true
  return usage.riskedIn === null && !isAnswer(field)
}

/** The rules that a wrong 0 can mislead even before an entry is acknowledged. */
const misleads: Partial<Record<Field, Doubt['undermines']>> = {
  prevLogIndex: ['entry-differs', 'leader-rewrites', 'acks-too-much'],
  prevLogTerm: ['malformed'],
  entries: indexRules,
}

/** Enough of a value to tell its type. */
function abridged(value: unknown): unknown {
  if (typeof value === 'string') return value.length > maxKept.textLength ? '…' : value
  return Array.isArray(value) ? value.slice(0, maxKept.listItems).map(integer) : value
}

/** Whether a message of the kind that has these `states` has a use for a field. */
const isRead = (field: Field, states: Reading['states']): boolean =>
  field in states ||
  field === 'term' ||
  (field === 'matchIndex' && ('success' in states || 'voteGranted' in states))

/** The unread values that may well be the field. If it occurs elsewhere, their names must suggest it. */
function suspectsOf(field: Field, { unread, beside, states, isEtcd }: Usage): readonly Leaf[] {
  const { hint } = expectationOf(field)
  const occurs = states.has('set') || states.has('zero')
  const leaves = [...unread.values()].filter(({ path, key, value, values }) => {
    if (beside.has(path) || key === 'type') return false
    if (!isEtcd) return true
    // Every message of etcd has these fields, and others that are always zero.
    if (/^(snapshot\.|reject|context$|vote$|responses$)/i.test(path)) return false
    return Array.isArray(value) || [...values].some(Boolean)
  })
  return candidatesFor(field, leaves).filter(({ path, value }) => {
    const isHinted = hint.test(normalize(path))
    if (isAnswer(field)) return typeof value === 'boolean' || (!occurs && isHinted)
    return !occurs || isHinted
  })
}

/** The part of a mapping that would find the field, in the body or in the message's name. */
function draftOf(field: Field, { unread, beside }: Usage): JsonObject | null {
  const leaves = [...unread.values()].filter(({ path }) => !beside.has(path))
  const inBody = candidatesFor(
    field,
    leaves.filter(({ key }) => key !== 'type'),
  )
  // A vote may be sent only for a yes. A follower must be able to refuse, so a single name can't be its answer.
  const isBareVote =
    field === 'voteGranted' && inBody.every(({ key }) => fieldsOfKey(key).length > 0)
  const mayBeAnswer = (name: unknown): boolean =>
    kindOfName(String(name)).isReply ? isAnswerName(name) : isBareVote
  const names = leaves.filter(
    ({ key, values }) => key === 'type' && (values.size > 1 || mayBeAnswer([...values][0])),
  )
  const { hint } = expectationOf(field)
  const isLikelyInBody = inBody.some(
    ({ path, value }) => typeof value === 'boolean' || hint.test(normalize(path)),
  )
  const candidates = names.length > 0 && !isLikelyInBody ? names : inBody
  if (candidates[0] === undefined) return null
  const values = [...(unread.get(candidates[0].path)?.values ?? [])]
  const likely = values.filter((value) => candidates !== names || !isRefusalName(value))
  return draftField(field, candidates, likely)
}

const isAnswerName = (name: unknown): boolean => !/re(s|sp|sponse|sult|ply)$/i.test(String(name))
