import { printable } from '../../../../core/lib/printable'
import { type Doubt, indexRules } from '../doubt'
import { about, draftNames, type Excerpt, excerptOf, placeholder } from './draft-mapping'
import { integer, isFilled, type Leaf, mappedValue } from './fields'
import { put } from '../rules/knowledge'
import { mappedNames, type Mapping } from './mapping'
import { type Field, fieldsOfKey, isAnswer } from './spellings'
import type { ImportedSend } from './imported-event'

/** Two names of one field in one kind of message. */
interface Pair {
  readonly field: Field
  readonly read: string
  readonly other: string
  readonly isMapped: boolean
  isReadFilled: boolean
  isOtherFilled: boolean
  isOtherAlwaysTrue: boolean
  /** The first message in which their values differ. */
  differsIn: Excerpt | null
}

type Named = Pick<Leaf, 'path' | 'value'>

const maxPairs = 64

/** Finds the messages that have a needed field under two names, with different values. */
export class Disagreements {
  private readonly pairs = new Map<string, Pair>()

  take(event: ImportedSend, mapping: Mapping): void {
    const { repeated, message, states } = event.reading
    for (const field of repeated) {
      if (
        !('term' in message) ||
        !(field in states || (field === 'nextIndex' ? 'matchIndex' : field) in message)
      )
        continue
      const mapped = mappedValues(field, event, mapping)
      const [read, ...others] = mapped ?? spelledValues(field, event, mapping)
      if (read === undefined) continue
      for (const other of others) this.compare(field, read, other, mapped !== null, event)
    }
  }

  doubts(mapping: Mapping): Doubt[] {
    // A field that is always zero only fills a structure.
    const pairs = [...this.pairs.values()].filter(
      (pair) => pair.isOtherFilled && pair.differsIn !== null && !isAboutCall(pair),
    )
    return pairs.flatMap((pair) => {
      const { field, read, other, differsIn } = pair
      if (differsIn === null) return []
      const ofField = pairs.filter((each) => each.field === field)
      const names = `${printable(read, 60)} and ${printable(other, 60)}`
      return {
        ...about(
          differsIn,
          `has ${names}, which disagree. Say in a mapping which of them is ${field}.`,
        ),
        undermines: isAboutLog(field) ? [...indexRules, 'applies-out-of-order'] : 'all',
        from: differsIn.line,
        allowsPass: !mayHideMistake(pair),
        draft: draftNames(
          field,
          ofField.flatMap(guessesFor),
          mapping,
          ofField.some(({ isMapped }) => isMapped),
        ),
      }
    })
  }

  private compare(
    field: Field,
    read: Named,
    other: Named,
    isMapped: boolean,
    event: ImportedSend,
  ): void {
    const readValue = comparable(field, read.value)
    const otherValue = comparable(field, other.value)
    if (readValue === null || typeof readValue !== typeof otherValue) return
    const key = [event.reading.message.kind, field, read.path, other.path].join('\n')
    if (!this.pairs.has(key) && this.pairs.size >= maxPairs) return
    const pair =
      this.pairs.get(key) ??
      put(this.pairs, key, {
        field,
        read: read.path,
        other: other.path,
        isMapped,
        isReadFilled: false,
        isOtherFilled: false,
        isOtherAlwaysTrue: true,
        differsIn: null,
      })
    pair.isReadFilled ||= isFilled(readValue)
    pair.isOtherFilled ||= isFilled(otherValue)
    pair.isOtherAlwaysTrue &&= otherValue === true
    if (readValue !== otherValue) pair.differsIn ??= excerptOf(event)
  }
}

/** An `ok` that is true beside both a yes and a no only says that the call has returned. */
function isAboutCall({ isMapped, isReadFilled, isOtherAlwaysTrue }: Pair): boolean {
  return !isMapped && isReadFilled && isOtherAlwaysTrue
}

/** Votes and terms are judged without such a field. */
function isAboutLog(field: Field): boolean {
  return !['term', 'preVote', 'reject'].includes(field) && !isAnswer(field)
}

/** The values under the mapping's names that must agree. Null if the mapping leaves this message to the usual spellings. */
function mappedValues(
  field: Field,
  { body, reading }: ImportedSend,
  mapping: Mapping,
): Named[] | null {
  const mapped = mapping.fields.get(field)
  if (mapped === undefined) return null
  const values = mapped.paths.map((path) => ({
    path: path.join('.'),
    value: mappedValue(path, body, reading.body),
  }))
  if (values.length > 0 && values.every(({ value }) => value === undefined)) return null
  return mapped.isRanked ? [] : values.filter(({ value }) => isFilled(value))
}

/** The one that is read comes first. A later one that the mapping gives another meaning is left out. */
function spelledValues(field: Field, { reading }: ImportedSend, mapping: Mapping): Named[] {
  const rankOf = (key: string): number =>
    fieldsOfKey(key).find((each) => each.field === field)?.rank ?? -1
  const taken = new Set([...mapping.fields.keys()].flatMap((each) => mappedNames(each, mapping)))
  return Object.keys(reading.body)
    .filter((key) => rankOf(key) >= 0)
    .sort((a, b) => rankOf(a) - rankOf(b))
    .filter((key, at) => at === 0 || !taken.has(key))
    .map((path) => ({ path, value: reading.body[path] }))
}

/** Entries are compared by their number. Null for a value that can't be this field. */
function comparable(field: Field, value: unknown): unknown {
  if (isAnswer(field)) return typeof value === 'object' ? null : value
  return field === 'entries' && Array.isArray(value) ? value.length : integer(value ?? 0)
}

/** The other name may just mean something else, unless the author has listed it, or it alone ever has a value. */
function mayHideMistake({ field, other, isMapped, isReadFilled }: Pair): boolean {
  if (isMapped) return true
  // `log` may be the whole log, and `voted` may be about another candidate.
  return !isReadFilled && !isAnswer(field) && !/^logs?$/i.test(other)
}

function guessesFor({ field, read, other, isReadFilled }: Pair): string[] {
  if (isReadFilled) return [placeholder([{ path: read }, { path: other }])]
  // Messages of another kind may have their term under the name that is 0 here.
  if (field === 'term') return [other, read].map((path) => placeholder([{ path }]))
  return [placeholder([{ path: other }, { path: read }])]
}
