import { deflateLength } from './deflate-length'

/** The result of `unpack`. */
export type Unpacked =
  | { readonly type: 'ok'; readonly bytes: Uint8Array<ArrayBuffer>; readonly isCutOff: boolean }
  /** The text was not made by `pack`, or is cut off before the first bytes. */
  | { readonly type: 'foreign' }
  /** The content is longer than allowed. The rest was not unpacked. */
  | { readonly type: 'tooMuch' }

/** Compresses bytes into a text that may be part of an address: deflate, then base64url. */
export async function pack(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const stream = new CompressionStream('deflate-raw')
  const whole = new Response(stream.readable).arrayBuffer()
  const writer = stream.writable.getWriter()
  await Promise.all([writer.write(bytes), writer.close()])
  return toBase64(new Uint8Array(await whole))
}

/**
 * Reads a text made by `pack`. If the text is cut off, returns what can still be read. The output is counted
 * piece by piece, so that a few bytes that would expand to gigabytes are given up early.
 */
export async function unpack(text: string, maxBytes: number): Promise<Unpacked> {
  const packed = fromBase64(text)
  if (packed === null) return { type: 'foreign' }
  const stream = new DecompressionStream('deflate-raw')
  const [unpacked] = await Promise.all([
    readAll(stream.readable.getReader(), maxBytes),
    writeAll(stream.writable.getWriter(), packed),
  ])
  return unpacked
}

/** How many of the pieces the first result of `pack` among them takes. 0 if it doesn't end with a piece. */
export function packedPieces(pieces: readonly string[]): number {
  const bytes = deflateLength(fromBase64(pieces.join('')) ?? new Uint8Array())
  if (bytes === null) return 0
  const characters = Math.ceil((bytes * 4) / 3)
  let sum = 0
  return pieces.findIndex((piece) => (sum += piece.length) === characters) + 1
}

async function readAll(
  reader: ReadableStreamDefaultReader<Uint8Array>,
  maxBytes: number,
): Promise<Unpacked> {
  const bytes = new Uint8Array(maxBytes)
  let length = 0
  try {
    for (;;) {
      const { done, value } = await reader.read()
      if (done) return { type: 'ok', bytes: bytes.slice(0, length), isCutOff: false }
      if (length + value.length > maxBytes) break
      bytes.set(value, length)
      length += value.length
    }
  } catch {
    // The data is not deflate data, or is cut off.
    if (length === 0) return { type: 'foreign' }
    return { type: 'ok', bytes: bytes.slice(0, length), isCutOff: true }
  }
  await reader.cancel()
  return { type: 'tooMuch' }
}

/**
 * Writes in small pieces, towards the end byte by byte, and closes only after everything was read. An error
 * discards the output that was not read yet; in Node that is the output of the last write.
 */
async function writeAll(
  writer: WritableStreamDefaultWriter<BufferSource>,
  packed: Uint8Array<ArrayBuffer>,
): Promise<void> {
  try {
    for (let from = 0; from < packed.length;) {
      const count = Math.min(maxAtOnce, Math.ceil((packed.length - from) / 2))
      await writer.write(packed.slice(from, from + count))
      from += count
    }
    await writer.write(new Uint8Array())
    await writer.close()
  } catch {
    // The reader reports the error.
  }
}

/** Bytes given to the decompressor at a time. They can expand a thousandfold. */
const maxAtOnce = 1024

function toBase64(bytes: Uint8Array): string {
  let text = ''
  for (const byte of bytes) text += String.fromCharCode(byte)
  return btoa(text).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}

/**
 * null if the text is not base64url. A single leftover character at the end of a cut-off text carries no byte
 * and is ignored.
 */
function fromBase64(text: string): Uint8Array<ArrayBuffer> | null {
  if (!/^[\w-]*$/.test(text)) return null
  const whole = text.length % 4 === 1 ? text.slice(0, -1) : text
  const binary = atob(whole.replaceAll('-', '+').replaceAll('_', '/'))
  return Uint8Array.from(binary, (letter) => letter.charCodeAt(0))
}
