import { RequestError } from '../../core/lib/request-error'

/** A piece can expand a thousandfold before the caller gets to count it. */
const pieceSize = 4096

/** Whether a file that begins with these bytes is compressed with gzip (RFC 1952, §2.3.1). */
export function isGzip(start: Uint8Array): boolean {
  return start[0] === 0x1f && start[1] === 0x8b
}

/**
 * Unpacks a gzip file. Throws if it is cut off or damaged, or if anything follows its first member, as in files that
 * were joined with `cat`. A `DecompressionStream` reports all of these with the same error.
 */
export async function* gunzip(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const stream = new DecompressionStream('gzip')
  const reader = stream.readable.getReader()
  const writer = stream.writable.getWriter()
  async function writeAll(): Promise<void> {
    for await (const chunk of chunks)
      for (let at = 0; at < chunk.length; at += pieceSize)
        await writer.write(new Uint8Array(chunk.subarray(at, at + pieceSize)))
    await writer.close()
  }
  // The reader gets every error of the writer.
  writeAll().catch((error: unknown) => writer.abort(error).catch(() => {}))
  try {
    // Safari 17 can't iterate over a stream.
    for (;;) {
      const { done, value } = await reader.read()
      if (done) return
      yield value
    }
  } catch {
    throw new RequestError(
      'This gzip file is cut off or damaged, or was joined from several. Unpack it first.',
    )
  } finally {
    await reader.cancel().catch(() => {})
  }
}
