import { AssertionError } from './assert'

/**
 * A 32-bit digest of plain data: numbers, text, booleans, null, undefined, arrays and objects, whatever the
 * order of their keys. If an object has a numeric `digest` field, that field is used instead of its content,
 * so lists and maps are not walked. Digests tell states apart; they are not cryptographic.
 */
export function digest(value: unknown): number {
  switch (typeof value) {
    case 'string':
      return digestText(value)
    case 'number':
      return digestNumber(value)
    case 'boolean':
      return value ? 0x51ed270b : 0x3c6ef372
    case 'undefined':
      return 0x1f83d9ab
    case 'object':
      if (value === null) return 0x5be0cd19
      return Array.isArray(value)
        ? digestItems(combine(0x3af5a4b1, value.length), value)
        : digestObject(value)
    default:
      throw new AssertionError(`no digest of a ${typeof value}: it is not plain data`)
  }
}

/** The digest of a text. */
export function digestText(text: string): number {
  let hash = 0x811c9dc5 ^ text.length
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193)
  return mix(hash)
}

/** Combines two digests. The order matters. */
export function combine(a: number, b: number): number {
  return mix(Math.imul(a ^ 0x2545f491, 0x9e3779b1) + b)
}

function digestNumber(value: number): number {
  if ((value | 0) === value) return mix(value ^ 0x6a09e667)
  bits.setFloat64(0, value)
  return combine(combine(0x510e527f, bits.getInt32(0)), bits.getInt32(4))
}

/** Combines digests from left to right, so that adding an item costs only that item. */
export function digestItems(before: number, added: readonly unknown[]): number {
  let hash = before
  for (const item of added) hash = combine(hash, digest(item))
  return hash
}

/** Adds up the fields, so that the order of the keys doesn't matter and they need not be sorted. */
function digestObject(value: object): number {
  if (!isRecord(value)) throw new AssertionError('no digest: not a plain object')
  if (typeof value['digest'] === 'number') return value['digest']
  let sum = 0
  let count = 0
  for (const key in value) {
    sum = (sum + combine(digestKey(key), digest(value[key]))) | 0
    count++
  }
  return combine(combine(0x1b873593, count), sum)
}

/** Whether a value is a plain object. Others would look empty, a Map for example. */
function isRecord(value: object): value is Readonly<Record<string, unknown>> {
  const prototype: unknown = Object.getPrototypeOf(value)
  return prototype === Object.prototype || prototype === null
}

/** Caches the digests of field names, which are few. Keys that are data are not cached. */
function digestKey(key: string): number {
  const known = keyDigests[key]
  if (known !== undefined) return known
  const made = digestText(key)
  if (keysCached++ < 512) keyDigests[key] = made
  return made
}

/** V8 finds names in an object faster than in a `Map`. */
const keyDigests = Object.create(null) as Record<string, number>
let keysCached = 0

/** Makes every bit of the result depend on every bit of the input (the finalizer of MurmurHash3). */
function mix(hash: number): number {
  let h = hash
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b)
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35)
  return (h ^ (h >>> 16)) >>> 0
}

/** Converts a fraction into two 32-bit words. */
const bits = new DataView(new ArrayBuffer(8))
