import { RequestError } from '../../core/lib/request-error'

/** The first bytes, in hex, of archives that can't be unpacked here. */
const otherArchives = { zip: '504b0304', zstd: '28b52ffd', xz: 'fd377a58', bzip2: '425a6839' }

/** Unpacks a file if it is compressed with gzip, and passes other files on. Throws if it is damaged. */
export async function* gunzip(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const source = chunks[Symbol.asyncIterator]()
  const first: Uint8Array[] = []
  let magic = ''
  while (magic.length < 8) {
    const { done, value } = await source.next()
    if (done) break
    first.push(value)
    for (const byte of value.subarray(0, 4)) magic += byte.toString(16).padStart(2, '0')
  }
  async function* all(): AsyncGenerator<Uint8Array> {
    yield* first
    yield* { [Symbol.asyncIterator]: () => source }
  }
  try {
    const [archive] = Object.entries(otherArchives).find(([, hex]) => magic.startsWith(hex)) ?? []
    if (archive !== undefined)
      throw new RequestError(
        `This file is compressed with ${archive}. Unpack it first, or use gzip.`,
      )
    yield* magic.startsWith('1f8b') ? inflate(all()) : all()
  } finally {
    await source.return?.()
  }
}

/**
 * Files that were joined with `cat`, and those of `bgzip`, have several members (RFC 1952, §2.2). A `DecompressionStream`
 * refuses all but the first. So each member gets a stream of its own.
 */
async function* inflate(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const pieces = splitAtMembers(chunks)
  let hasMore = true
  async function* member(): AsyncGenerator<Uint8Array> {
    for (;;) {
      const { done, value } = await pieces.next()
      hasMore = done !== true
      if (done === true || value === 'next member') return
      yield value
    }
  }
  while (hasMore) yield* inflateMember(member())
}

const headerLength = 10

async function* splitAtMembers(
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array | 'next member'> {
  let rest = new Uint8Array()
  for await (const chunk of chunks) {
    const bytes = new Uint8Array(rest.length + chunk.length)
    bytes.set(rest)
    bytes.set(chunk, rest.length)
    // A header may continue in the next chunk, so the bytes after this place wait for it.
    const last = Math.max(0, bytes.length - headerLength)
    let start = 0
    for (let at = 1; at <= last; at++) {
      if (bytes[at] !== 0x1f || !isHeader(bytes.subarray(at))) continue
      yield bytes.subarray(start, at)
      yield 'next member'
      start = at
    }
    yield bytes.subarray(start, last)
    rest = bytes.subarray(last)
  }
  yield rest
}

/**
 * Whether the bytes look like the usual header of a member, with at most a name or an extra field (§2.3.1). Compressed data
 * looks like this about once in 10¹² bytes. That file would be refused as damaged, and not misread.
 */
function isHeader(bytes: Uint8Array): boolean {
  const [id1, id2, method, flags = 0] = bytes
  // Four bytes with a time lie in between.
  const [level = 0, system = 0] = bytes.subarray(8)
  const isDeflate = id1 === 0x1f && id2 === 0x8b && method === 8
  const isKnownSystem = system < 20 || system === 255
  return isDeflate && [0, 4, 8].includes(flags) && [0, 2, 4].includes(level) && isKnownSystem
}

async function* inflateMember(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const damaged = new RequestError(
    'This gzip file is cut off or damaged. Unpack it, and look at its end.',
  )
  const stream = new DecompressionStream('gzip')
  const [reader, writer] = [stream.readable.getReader(), stream.writable.getWriter()]
  let trailer = 0
  async function writeAll(): Promise<void> {
    for await (const chunk of chunks) {
      for (const byte of chunk.subarray(-4)) trailer = (trailer >>> 8) + byte * 2 ** 24
      // A piece can expand a thousandfold before the reader gets to count it.
      for (let at = 0; at < chunk.length; at += 4096)
        await writer.write(new Uint8Array(chunk.subarray(at, at + 4096)))
    }
    await writer.close()
  }
  const written = writeAll().catch((error: unknown) => writer.abort(error).catch(() => {}))
  let size = 0
  try {
    for (;;) {
      const { done, value } = await reader.read().catch(() => Promise.reject(damaged))
      if (done) break
      size += value.length
      yield value
    }
  } finally {
    await reader.cancel().catch(() => {})
  }
  await written
  // A member ends with its size.
  if (trailer > size) throw damaged
}
