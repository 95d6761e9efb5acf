/**
 * The number of bytes that the raw deflate stream at the start of `bytes` takes (RFC 1951). Null if it is invalid, or
 * doesn't end. `DecompressionStream` can't tell this, and platforms differ in what it does with the bytes after the end.
 * A library would have to inflate the stream, which may grow a thousandfold. This only skips its symbols.
 */
export function deflateLength(bytes: Uint8Array): number | null {
  const bits: Bits = { bytes, taken: 0 }
  try {
    for (let isLast = false; !isLast;) {
      isLast = take(bits, 1) === 1
      const type = take(bits, 2)
      if (type === 3) return null
      if (type === 0) skipStored(bits)
      else skipCoded(bits, type === 1 ? fixedLengths : readLengths(bits))
    }
  } catch (error) {
    if (error instanceof RangeError) return null
    throw error
  }
  return bits.taken > 8 * bytes.length ? null : Math.ceil(bits.taken / 8)
}

interface Bits {
  readonly bytes: Uint8Array
  taken: number
}

/** The length of each symbol's code. 0 is an unused symbol. */
interface CodeLengths {
  readonly literals: readonly number[]
  readonly distances: readonly number[]
}

const endOfBlock = 256

/** §3.2.6 */
const fixedLengths: CodeLengths = {
  literals: Array.from({ length: 288 }, (_, i) => (i < 144 || i >= 280 ? 8 : i < 256 ? 9 : 7)),
  distances: Array.from({ length: 30 }, () => 5),
}

function take(bits: Bits, count: number): number {
  let value = 0
  for (let i = 0; i < count; i++, bits.taken++) {
    const byte = bits.bytes[bits.taken >> 3]
    if (byte === undefined) throw new RangeError('the stream is cut off')
    value |= ((byte >> (bits.taken & 7)) & 1) << i
  }
  return value
}

/** §3.2.4 */
function skipStored(bits: Bits): void {
  take(bits, -bits.taken & 7)
  const length = take(bits, 16)
  bits.taken += 16 + 8 * length
}

/** §3.2.5 */
function skipCoded(bits: Bits, { literals, distances }: CodeLengths): void {
  const [nextLiteral, nextDistance] = [decoder(bits, literals), decoder(bits, distances)]
  for (let symbol = nextLiteral(); symbol !== endOfBlock; symbol = nextLiteral()) {
    if (symbol < endOfBlock) continue
    take(bits, symbol < 265 || symbol === 285 ? 0 : (symbol - 261) >> 2)
    take(bits, Math.max(0, (nextDistance() >> 1) - 1))
  }
}

/** §3.2.7 */
function readLengths(bits: Bits): CodeLengths {
  const [literals, distances, given] = [take(bits, 5) + 257, take(bits, 5) + 1, take(bits, 4) + 4]
  const order = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15]
  const own = order.map(() => 0)
  for (const symbol of order.slice(0, given)) own[symbol] = take(bits, 3)
  const next = decoder(bits, own)
  const lengths: number[] = []
  const repeat = (length: number, count: number) =>
    lengths.push(...Array.from({ length: count }, () => length))
  while (lengths.length < literals + distances) {
    const symbol = next()
    if (symbol < 16) lengths.push(symbol)
    else if (symbol === 16) repeat(lengths.at(-1) ?? 0, 3 + take(bits, 2))
    else repeat(0, symbol === 17 ? 3 + take(bits, 3) : 11 + take(bits, 7))
  }
  return { literals: lengths.slice(0, literals), distances: lengths.slice(literals) }
}

/** Returns a function that reads the next symbol of a Huffman code (§3.2.2). */
function decoder(bits: Bits, lengths: readonly number[]): () => number {
  const byLength = Array.from({ length: 15 }, (): number[] => [])
  for (const [symbol, length] of lengths.entries()) byLength[length - 1]?.push(symbol)
  return () => {
    // The place of the code among those of its length.
    let place = 0
    for (const symbols of byLength) {
      place = 2 * place + take(bits, 1)
      const symbol = symbols[place]
      if (symbol !== undefined) return symbol
      place -= symbols.length
    }
    throw new RangeError('no symbol has this code')
  }
}
