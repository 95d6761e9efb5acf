import type { Mapping } from './mapping'
import { type Field, fieldsOfKey, normalize } from './spellings'
import { isObject, type JsonObject } from '../trace'

export type Fields = Partial<Record<Field, unknown>>

/**
 * The values of a message or an entry under the paper's names. A mapping's paths start at `root`, or else at `value`.
 * The fields that may be there under two names are added to `repeated`.
 */
export function fieldsOf(
  value: unknown,
  mapping: Mapping,
  root = value,
  repeated?: Field[],
): Fields {
  const fields: Fields = {}
  if (isObject(value)) {
    const ranks: Partial<Record<Field, number>> = {}
    for (const key in value)
      for (const { field, rank } of fieldsOfKey(key)) {
        if (ranks[field] !== undefined) repeated?.push(field)
        if (rank >= (ranks[field] ?? Infinity)) continue
        ranks[field] = rank
        fields[field] = value[key]
      }
  }
  for (const [field, { paths }] of mapping.fields) {
    const mapped = firstFilled(paths, root, value)
    if (paths.length === 0 || mapped !== undefined) fields[field] = mapped
    if (paths.length > 1) repeated?.push(field)
  }
  return fields
}

/** One structure for all messages has all the names, with zeros in those that a message doesn't use. */
export function firstFilled(
  paths: readonly (readonly string[])[],
  root: unknown,
  inner: unknown,
): unknown {
  let zero: unknown
  for (const path of paths) {
    const value = mappedValue(path, root, inner)
    if (isFilled(value)) return value
    if (value !== undefined) zero ??= value
  }
  return zero
}

export const isFilled = (value: unknown): boolean =>
  Array.isArray(value) ? value.length > 0 : Boolean(value) && value !== '0'

export function mappedValue(path: readonly string[], root: unknown, inner: unknown): unknown {
  const value = valueAt(root, path)
  return value === undefined && inner !== root ? valueAt(inner, path) : value
}

/** Keys are compared without case and punctuation. */
export function valueAt(root: unknown, path: readonly string[]): unknown {
  if (path.length > 1 && isObject(root) && Object.hasOwn(root, path.join('.')))
    return root[path.join('.')]
  return path.reduce<unknown>((value, step) => {
    if (Array.isArray(value)) return value[Number(step)]
    if (!isObject(value)) return undefined
    if (Object.hasOwn(value, step)) return value[step]
    const normalStep = normalize(step)
    for (const key in value)
      if (normalStep !== '' && normalize(key) === normalStep) return value[key]
    return undefined
  }, root)
}

/** A value in a body that is not an object. */
export interface Leaf {
  /** As a mapping would name it. */
  readonly path: string
  /** The last key of the path, in lower case and without punctuation. */
  readonly key: string
  readonly value: unknown
}

const maxLeaves = 100
const maxLeafDepth = 3

/** The first leaves of a body, without those that are nested too deeply. A list is one leaf. */
export function leavesOf(body: JsonObject): readonly Leaf[] {
  const leaves: Leaf[] = []
  function visit(object: JsonObject, prefix: string, depth: number): void {
    for (const key in object) {
      const value = object[key]
      if (leaves.length >= maxLeaves) return
      if (!isObject(value)) leaves.push({ path: prefix + key, key: normalize(key), value })
      else if (depth < maxLeafDepth) visit(value, `${prefix}${key}.`, depth + 1)
    }
  }
  visit(body, '', 0)
  return leaves
}

/** Whether a key names a sender, a receiver, an id, a type or a time, and so is none of Raft's fields. */
export const isRoutingKey = (key: string): boolean =>
  /^(type|inreplyto|from|to|src|dest|source|sender|leader|candidate|follower|node|peer|server|t|ts|time|timestamp)$|(msg|message|rpc|req|request|leader|candidate|follower|voter|node|peer|server|sender|store|region|group|cluster|^)(id|type)$/.test(
    key,
  )

/** Protobuf's JSON writes 64-bit integers as strings. */
export function integer(value: unknown): number | null {
  const number = typeof value === 'string' && /^-?\d+$/.test(value) ? Number(value) : value
  return typeof number === 'number' && Number.isSafeInteger(number) ? number : null
}

/** A flag that is set or not, such as `preVote`. Null if its value says neither. */
export function flagOf(value: unknown): boolean | null {
  if (value === undefined || value === null) return false
  if (typeof value === 'object') return null
  const json = JSON.stringify(value)
  if (/^"?(true|1)"?$/i.test(json)) return true
  return /^"?(false|0|)"?$/i.test(json) ? false : null
}

export const nameOf = (value: unknown): string | null =>
  (typeof value === 'string' && value !== '') || typeof value === 'number' ? String(value) : null
