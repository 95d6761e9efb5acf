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
      throw new Error(`This file is compressed with ${archive}. Unpack it first, or use gzip.`)
    yield* magic.startsWith('1f8b') ? inflate(all()) : all()
  } finally {
    await source.return?.()
  }
}

async function* inflate(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const damaged = new Error('This gzip file is cut off or damaged. Unpack it, and look at its end.')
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
  // The file ends with the size of its last part. Node would skip text that was appended.
  if (trailer > size) throw damaged
}
