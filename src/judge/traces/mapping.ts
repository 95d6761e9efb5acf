import { CannotJudge, meantField } from '../../core/lib/cannot-judge'
import { printable } from '../../core/lib/printable'
import { type Field, kindOfName, normalize, spellings } from './spellings'
import { isObject, type JsonObject } from './trace'

/** Says how to read what the usual spellings don't cover. */
export interface Mapping {
  readonly fields: ReadonlyMap<Field, FieldMapping>
  /** From the author's name for a message to a name that the judge knows, or to `ignore`. */
  readonly types: ReadonlyMap<string, string>
  /** Where a message has its name, if not in `type`. */
  readonly typePath: readonly string[] | null
  /** The index of the first entry, which tells what a null index is. */
  readonly firstIndex: 0 | 1 | null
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

/** Checks a mapping that was parsed from JSON. Throws CannotJudge with the wrong key. */
export function parseMapping(parsed: unknown): Mapping {
  if (!isObject(parsed))
    throw new CannotJudge(null, 'A mapping is a JSON object, such as {"success": "ok"}.')
  const json = Object.fromEntries(Object.entries(parsed).map(([key, to]) => [keyNamed(key), to]))
  const { type, types = {}, omitsZero = false, firstIndex = null, ...fields } = json
  if (typeof omitsZero !== 'boolean') throw mappingError('omitsZero', 'must be true or false')
  if (firstIndex !== null && firstIndex !== 0 && firstIndex !== 1)
    throw mappingError('firstIndex', 'must be the number 0 or 1')
  if (!isObject(types))
    throw mappingError('types', 'must be an object, such as {"AE": "AppendEntries"}')
  return {
    fields: new Map(Object.entries(fields).map(([key, to]) => [key as Field, parseField(key, to)])),
    types: new Map(Object.entries(types).map(([name, to]) => [name, parseType(name, to)])),
    typePath: type === undefined ? null : parseField('type', type).path,
    firstIndex,
    omitsZero,
    json,
  }
}

/** What `types` says that a message's name means. Null if it doesn't have the name. */
export function mappedType(name: string, { types }: Mapping): string | null {
  const exact = types.get(name)
  if (exact !== undefined || types.size === 0 || normalize(name) === '') return exact ?? null
  for (const [key, to] of types) if (normalize(key) === normalize(name)) return to
  return null
}

export const meaningOf = (name: string, mapping: Mapping): string =>
  mappedType(name, mapping) ?? name

const keys = [...Object.keys(spellings), 'type', 'types', 'firstIndex', 'omitsZero']

function keyNamed(key: string): string {
  const known = keys.find((each) => normalize(each) === normalize(key))
  if (known !== undefined) return known
  const meant = meantField(key, {
    ...Object.fromEntries(keys.map((each) => [each, []])),
    ...Object.fromEntries(Object.entries(spellings).map(([to, names]) => [to, names.split(' ')])),
    type: ['typeField', 'typeKey', 'msgType', 'messageType', 'kind'],
  })
  throw mappingError(
    key,
    meant === null
      ? `is unknown. The keys are ${keys.join(', ')}`
      : `is unknown. If it means "${meant}", call it that`,
  )
}

function parseField(key: string, value: unknown): FieldMapping {
  if (value === null) return { path: null }
  const { field, yes, ...rest }: JsonObject = isObject(value) ? value : { field: value }
  if ([field, yes].some(isPlaceholder))
    throw mappingError(key, 'still has a <placeholder> to fill in')
  const isAnswer = key === 'success' || key === 'voteGranted' || key === 'preVote'
  const isPath = (typeof field === 'string' && field !== '') || typeof field === 'number'
  const isYesValid = yes === undefined || (isAnswer && (yes === null || typeof yes !== 'object'))
  if (isPath && isYesValid && Object.keys(rest).length === 0)
    return { path: field === '.' ? [] : String(field).split('.'), yes }
  throw mappingError(
    key,
    `must be a field's name${isAnswer ? ', or like {"field": "Err", "yes": 1}' : ''}`,
  )
}

function parseType(name: string, to: unknown): string {
  if (typeof to === 'string' && !isPlaceholder(to) && kindOfName(to).family !== null) return to
  throw mappingError(
    `types.${name}`,
    'must be RequestVote, AppendEntries, InstallSnapshot or Heartbeat, one of them with Reply, PreVote or ignore',
  )
}

const isPlaceholder = (value: unknown): boolean => typeof value === 'string' && /^<.*>$/.test(value)

const mappingError = (key: string, problem: string): CannotJudge =>
  new CannotJudge(null, `In the mapping, "${printable(key, 60)}" ${problem}.`)
