import { utf8Length } from '../../../core/lib/utf8'

/**
 * Writes numbers and text into a byte array that grows as needed.
 *
 * An integer takes one byte for every seven bits. Text is UTF-8. A text with a lone surrogate, which UTF-8
 * can't represent, is written as UTF-16 code units, so that every text is read back unchanged.
 */
export interface ByteWriter {
  byte(value: number): void
  /** A whole number from 0 to 2⁵³ − 1. */
  integer(value: number): void
  /** A text, whole or in chunks that don't split a surrogate pair. */
  text(value: string | readonly string[]): void
  /** A number of 32 bits as four bytes, big-endian. */
  uint32(value: number): void
  /** A view of everything written so far. The next writer overwrites it. */
  written(): Uint8Array<ArrayBuffer>
}

/**
 * The buffer of the current writer. Writers follow one another and share it, because allocating one for each
 * record would take longer than writing the record.
 */
let bytes = new Uint8Array(4096)
/** A larger buffer is not kept. */
const maxKept = 1024 * 1024

export function createByteWriter(): ByteWriter {
  if (bytes.length > maxKept) bytes = new Uint8Array(4096)
  let end = 0
  const reserve = (count: number) => {
    if (end + count <= bytes.length) return
    const larger = new Uint8Array(Math.max(end + count, bytes.length * 2))
    larger.set(bytes)
    bytes = larger
  }
  const byte = (value: number) => {
    reserve(1)
    bytes[end++] = value
  }
  const integer = (value: number) => {
    let rest = value
    while (rest >= 0x80) {
      byte(0x80 | (rest % 0x80))
      rest = Math.floor(rest / 0x80)
    }
    byte(rest)
  }
  const uint32 = (value: number) => {
    for (let shift = 24; shift >= 0; shift -= 8) byte(value >>> shift)
  }
  const utf8 = (chunks: readonly string[], length: number) => {
    // The length comes first but is known only afterwards, so it has a fixed size of four bytes.
    // A large text is measured, with room for a checksum after it: the worst case would triple a snapshot.
    reserve(8 + (length * 3 > maxKept ? sum(chunks, utf8Length) : length * 3))
    let written = 0
    for (const chunk of chunks)
      written += encoder.encodeInto(chunk, bytes.subarray(end + 4 + written)).written
    uint32(written)
    end += written
  }
  const utf16 = (chunks: readonly string[], length: number) => {
    integer(length)
    for (const chunk of chunks) for (let i = 0; i < chunk.length; i++) integer(chunk.charCodeAt(i))
  }
  const text = (value: string | readonly string[]) => {
    const chunks = typeof value === 'string' ? [value] : value
    const length = sum(chunks, (chunk) => chunk.length)
    const hasLoneSurrogate = chunks.some((chunk) => /\p{Surrogate}/u.test(chunk))
    byte(hasLoneSurrogate ? isUtf16 : isUtf8)
    if (hasLoneSurrogate) utf16(chunks, length)
    else utf8(chunks, length)
  }
  return { byte, integer, text, uint32, written: () => bytes.subarray(0, end) }
}

function sum(chunks: readonly string[], sizeOf: (chunk: string) => number): number {
  return chunks.reduce((total, chunk) => total + sizeOf(chunk), 0)
}

/** Reads what a `ByteWriter` wrote. Each method throws `Unreadable` if the bytes hold something else. */
export interface ByteReader {
  byte(): number
  integer(): number
  text(): string
  /** The number of bytes left. */
  left(): number
}

/** The bytes don't hold what was expected. The message is the predicate of a sentence. */
export class Unreadable extends Error {
  override readonly name = 'Unreadable'
}

export function createByteReader(bytes: Uint8Array): ByteReader {
  let next = 0
  const byte = (): number => {
    const value = bytes[next++]
    if (value === undefined) throw new Unreadable('it ends too early')
    return value
  }
  const integer = (): number => {
    let value = 0
    let scale = 1
    for (;;) {
      const part = byte()
      value += (part & 0x7f) * scale
      if (!Number.isSafeInteger(value)) throw new Unreadable('it holds an impossible number')
      if (part < 0x80) return value
      scale *= 0x80
    }
  }
  const utf8 = (): string => {
    let length = 0
    for (let i = 0; i < 4; i++) length = length * 0x100 + byte()
    if (length > bytes.length - next) throw new Unreadable('it ends too early')
    const from = next
    next += length
    return decode(bytes.subarray(from, next))
  }
  const utf16 = (): string => {
    const length = integer()
    if (length > bytes.length - next) throw new Unreadable('it ends too early')
    return Array.from({ length }, () => String.fromCharCode(integer())).join('')
  }
  const text = (): string => {
    const encoding = byte()
    if (encoding === isUtf8) return utf8()
    if (encoding === isUtf16) return utf16()
    throw new Unreadable('it holds text of an unknown encoding')
  }
  return { byte, integer, text, left: () => bytes.length - next }
}

const isUtf8 = 0
const isUtf16 = 1
const encoder = new TextEncoder()
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

function decode(bytes: Uint8Array): string {
  try {
    return decoder.decode(bytes)
  } catch {
    throw new Unreadable('it holds what is not text')
  }
}
