import { parseJson } from '../../core/lib/json'

/**
 * Writes values or reads them back, so that a record's layout is described only once. For writing,
 * a method gets the value; for reading, it gets null. It returns the value in both cases.
 */
export interface Coder {
  readonly isWriting: boolean
  /** A whole number from 0 on, with seven bits in each byte. */
  count(value: number | null): number
  /** A whole number that is probably close to `expected`: the closer, the shorter. */
  near(value: number | null, expected: number): number
  text(value: string | null): string
  /** An element of a list, as its position. */
  oneOf<T>(value: T | null, all: readonly T[]): T
  /**
   * An object that is probably equal to `expected`. Only fields that differ are written, as JSON.
   */
  changes<T extends object>(value: T | null, expected: T): T
}

/** A value cannot be written in the short form, or the bytes contain an impossible one. */
export class CodecError extends Error {
  override readonly name = 'CodecError'
}

/** The bytes end in the middle of a value. */
export class EndOfBytes extends CodecError {}

export interface Writer extends Coder {
  /** Returns the bytes written since the last call. */
  take(): readonly number[]
}

export function createWriter(): Writer {
  let bytes: number[] = []
  const count = (value: number | null): number => {
    if (value === null || !Number.isSafeInteger(value) || value < 0)
      throw new CodecError('not a whole number')
    let rest = value
    for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes.push(0x80 | (rest % 0x80))
    bytes.push(rest)
    return value
  }
  const near = (value: number | null, expected: number): number => {
    if (value === null) throw new CodecError('missing value')
    const away = value - expected
    count(away < 0 ? -2 * away - 1 : 2 * away)
    return value
  }
  const text = (value: string | null): string => {
    if (value === null || /\p{Surrogate}/u.test(value)) throw new CodecError('invalid text')
    const written = encoder.encode(value)
    count(written.length)
    for (const byte of written) bytes.push(byte)
    return value
  }
  return {
    isWriting: true,
    count,
    near,
    text,
    oneOf(value, all) {
      const place = all.findIndex((each) => each === value)
      const found = all[place]
      if (found === undefined) throw new CodecError('value is not in the list')
      count(place)
      return found
    },
    changes(value, expected) {
      if (value === null) throw new CodecError('missing value')
      const known = new Map<string, unknown>(Object.entries(expected))
      const changed = Object.entries(value).filter(([name, each]) => !isSame(each, known.get(name)))
      text(changed.length === 0 ? '' : JSON.stringify(Object.fromEntries(changed)))
      return value
    },
    take() {
      const taken = bytes
      bytes = []
      return taken
    },
  }
}

export interface Reader extends Coder {
  /** Whether all bytes are read. */
  isAtEnd(): boolean
}

export function createReader(bytes: Uint8Array): Reader {
  let next = 0
  const count = (): number => {
    let value = 0
    for (let scale = 1; ; scale *= 0x80) {
      const byte = bytes[next++]
      if (byte === undefined) throw new EndOfBytes('it ends too early')
      value += (byte & 0x7f) * scale
      if (!Number.isSafeInteger(value)) throw new CodecError('invalid number')
      if (byte < 0x80) return value
    }
  }
  const text = (): string => {
    const length = count()
    const from = next
    next += length
    if (next > bytes.length) throw new EndOfBytes('it ends too early')
    try {
      return decoder.decode(bytes.subarray(from, next))
    } catch {
      throw new CodecError('invalid text')
    }
  }
  return {
    isWriting: false,
    count,
    near(_, expected) {
      const away = count()
      const value = expected + (away % 2 === 1 ? -(away + 1) / 2 : away / 2)
      if (!Number.isSafeInteger(value)) throw new CodecError('invalid number')
      return value
    },
    text,
    oneOf(_, all) {
      const found = all[count()]
      if (found === undefined) throw new CodecError('index is outside the list')
      return found
    },
    changes(_, expected) {
      const changed = text()
      return changed === '' ? expected : { ...expected, ...parsedObject(changed) }
    },
    isAtEnd: () => next >= bytes.length,
  }
}

/** Reads a record in which everything is as expected. */
export const asExpected: Coder = {
  isWriting: false,
  count: () => 0,
  near: (_, expected) => expected,
  text: () => '',
  oneOf(_, [first]) {
    if (first === undefined) throw new CodecError('no value is expected here')
    return first
  },
  changes: (_, expected) => expected,
}

const encoder = new TextEncoder()
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

/** Parses a JSON object. Its fields are checked by the caller. */
export function parsedObject(text: string): object {
  const value = parseJson(text)
  if (typeof value === 'object' && value !== null) return value
  throw new CodecError('invalid JSON')
}

/** Whether two values of plain data are equal, whatever the order of their fields. */
export function isSame(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a) !== Array.isArray(b)) return false
  const fields = Object.entries(a)
  const others = new Map<string, unknown>(Object.entries(b))
  return (
    fields.length === others.size &&
    fields.every(([name, value]) => others.has(name) && isSame(value, others.get(name)))
  )
}
