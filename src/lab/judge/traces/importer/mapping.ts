import { CannotJudge, meantField } from '../../../../core/lib/cannot-judge'
import { printable } from '../../../../core/lib/printable'
import { type Field, isAnswer, kindOfName, normalize, spellings } from './spellings'
import { isObject, type JsonObject } from '../trace'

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
  /** Empty if the field must not be read. Of several, the first that is filled in counts. */
  readonly paths: readonly (readonly string[])[]
  /** The author has put the paths in order with `firstOf`, so their values may differ. */
  readonly isRanked?: boolean
  /** The value that means yes. */
  readonly yes?: unknown
}

/** Checks a mapping that was parsed from JSON. Throws CannotJudge with the wrong key. */
export function parseMapping(parsed: unknown): Mapping {
  if (!isObject(parsed))
    throw new CannotJudge(null, 'A mapping is a JSON object, such as {"success": "ok"}.')
  const json = Object.fromEntries(Object.entries(parsed).map(([key, to]) => [keyNamed(key), to]))
  const { type, types = {}, omitsZero = false, firstIndex: first = null, ...fields } = json
  // The draft's placeholder is in quotes, which may stay.
  const firstIndex = first === '0' || first === '1' ? Number(first) : first
  if (typeof omitsZero !== 'boolean') throw mappingError('omitsZero', 'must be true or false')
  if (firstIndex !== null && firstIndex !== 0 && firstIndex !== 1)
    throw mappingError('firstIndex', 'must be the number 0 or 1')
  if (!isObject(types))
    throw mappingError('types', 'must be an object, such as {"AE": "AppendEntries"}')
  const typePaths = parseField('type', type ?? null).paths
  if (typePaths.length > 1) throw mappingError('type', "must be one field's name")
  return {
    fields: new Map(Object.entries(fields).map(([key, to]) => [key as Field, parseField(key, to)])),
    types: new Map(Object.entries(types).map(([name, to]) => [name, parseType(name, to)])),
    typePath: typePaths[0] ?? null,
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

/** Whether `types` has a name for the replies to the requests of this name. */
export function hasReplyName(name: string, mapping: Mapping): boolean {
  const { family } = kindOfName(meaningOf(name, mapping))
  for (const to of mapping.types.values())
    if (kindOfName(to).isReply && kindOfName(to).family === family) return true
  return false
}

/** The names that a mapping gives for a field. */
export const mappedNames = (field: Field, { fields }: Mapping): readonly string[] =>
  fields.get(field)?.paths.map((path) => path.join('.')) ?? []

const keys = [...Object.keys(spellings), 'type', 'types', 'firstIndex', 'omitsZero']

function keyNamed(key: string): string {
  const known = keys.find((each) => normalize(each) === normalize(key))
  if (known !== undefined) return known
  const meant = meantField(key, {
    ...Object.fromEntries(keys.map((each) => [each, []])),
    ...Object.fromEntries(Object.entries(spellings).map(([to, names]) => [to, names.split(' ')])),
    nextIndex: ['nextIdx'],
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
  if (value === null) return { paths: [] }
  const { field, firstOf, yes, ...rest }: JsonObject = isObject(value) ? value : { field: value }
  const names = [field ?? firstOf].flat()
  if ([...names, yes].some(isPlaceholder))
    throw mappingError(key, 'still has a <placeholder> to fill in, without < and >')
  const isFlag = isAnswer(key) || key === 'preVote' || key === 'busy'
  const isRanked = firstOf !== undefined
  const hasPaths = names.length > 0 && names.every(isPath) && !(isRanked && field !== undefined)
  const isYesValid = yes === undefined || (isFlag && (yes === null || typeof yes !== 'object'))
  if (hasPaths && isYesValid && Object.keys(rest).length === 0)
    return {
      paths: [...new Set(names.map(String))].map((name) => (name === '.' ? [] : name.split('.'))),
      isRanked,
      yes,
    }
  throw mappingError(
    key,
    `must be a field's name or a list of names${isFlag ? ', or like {"field": "Err", "yes": 1}' : ''}`,
  )
}

function parseType(name: string, to: unknown): string {
  // A draft's list of choices is no choice, also without its brackets.
  const isChosen = typeof to === 'string' && !isPlaceholder(to) && !to.endsWith(', or ignore')
  if (isChosen && kindOfName(to).family !== null) return to
  throw mappingError(
    `types.${name}`,
    'must be RequestVote, AppendEntries, InstallSnapshot or Heartbeat, one of them with Reply, PreVote or ignore',
  )
}

const isPath = (name: unknown): boolean =>
  (typeof name === 'string' && name !== '') || typeof name === 'number'

const isPlaceholder = (value: unknown): boolean => typeof value === 'string' && /^<.*>$/.test(value)

const mappingError = (key: string, problem: string): CannotJudge =>
  new CannotJudge(null, `In the mapping, "${printable(key, 60)}" ${problem}.`)
