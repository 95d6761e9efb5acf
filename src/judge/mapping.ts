import { printable } from './json-lines'
import { type Field, kindOfName, spellings } from './spellings'
import { isObject, type JsonObject, TraceError } from './trace'

/** Says how to read what the usual spellings don't cover. */
export interface Mapping {
  readonly fields: ReadonlyMap<Field, FieldMapping>
  /** From the author's name for a message to a name that the judge knows, or to `ignore`. */
  readonly types: ReadonlyMap<string, string>
  /** The encoder leaves out fields that are 0, false or empty. */
  readonly omitsZero: boolean
  readonly json: JsonObject
}

interface FieldMapping {
  /** null if the field must not be read. */
  readonly path: readonly string[] | null
  /** The value that means yes. */
  readonly yes?: unknown
}

/** Checks a mapping that was parsed from JSON. Throws a TraceError that names the wrong key. */
export function parseMapping(json: unknown): Mapping {
  if (!isObject(json))
    throw new TraceError('A mapping is a JSON object, such as {"success": "ok"}.')
  const { types = {}, omitsZero = false, ...fields } = json
  if (typeof omitsZero !== 'boolean') throw wrong('omitsZero', 'must be true or false')
  if (!isObject(types)) throw wrong('types', 'must be an object, such as {"AE": "AppendEntries"}')
  return {
    fields: new Map(
      Object.entries(fields).map(([key, to]) => [fieldNamed(key), parseField(key, to)]),
    ),
    types: new Map(Object.entries(types).map(([name, to]) => [name, parseType(name, to)])),
    omitsZero,
    json,
  }
}

function fieldNamed(key: string): Field {
  if (Object.hasOwn(spellings, key)) return key as Field
  throw wrong(
    key,
    `is unknown. The keys are ${Object.keys(spellings).join(', ')}, types and omitsZero`,
  )
}

function parseField(key: string, value: unknown): FieldMapping {
  if (value === null) return { path: null }
  const { field, yes, ...rest }: JsonObject = isObject(value) ? value : { field: value }
  if ([field, yes].some(isPlaceholder)) throw wrong(key, 'still has a <placeholder> to fill in')
  const isAnswer = key === 'success' || key === 'voteGranted'
  const isPath = (typeof field === 'string' && field !== '') || typeof field === 'number'
  const isYesValid = yes === undefined || (isAnswer && (yes === null || typeof yes !== 'object'))
  if (isPath && isYesValid && Object.keys(rest).length === 0)
    return { path: field === '.' ? [] : String(field).split('.'), yes }
  throw wrong(
    key,
    `must be a field's name${isAnswer ? ', or like {"field": "Err", "yes": 1}' : ''}`,
  )
}

function parseType(name: string, to: unknown): string {
  if (typeof to === 'string' && !isPlaceholder(to) && kindOfName(to).family !== null) return to
  throw wrong(
    `types.${name}`,
    'must be RequestVote, AppendEntries, InstallSnapshot or Heartbeat, one of them with Reply, PreVote or ignore',
  )
}

const isPlaceholder = (value: unknown): boolean => typeof value === 'string' && /^<.*>$/.test(value)

const wrong = (key: string, problem: string): TraceError =>
  new TraceError(`In the mapping, "${printable(key, 60)}" ${problem}.`)
