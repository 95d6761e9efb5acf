import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import { pack, packedPieces, unpack } from './compress'

/**
 * The tests for every platform: compressed bytes come back unchanged, and unpacking anything else stops at
 * the limit.
 */
export function describeCompression(platform: string): void {
  describe(`text in a link, packed by ${platform}`, () => {
    it('comes back, whatever it was', async () => {
      await fc.assert(
        fc.property(fc.uint8Array({ maxLength: 3000 }), async (bytes) => {
          const given = Uint8Array.from(bytes)
          const text = await pack(given)
          expect(text).toMatch(/^[\w-]*$/)
          expect(await unpack(text, 3000)).toEqual({ type: 'ok', bytes: given, isCutOff: false })
        }),
        { seed: 1, numRuns: 50 },
      )
    })

    it('marks its own end, in every kind of block', async () => {
      const noise = Uint8Array.from(await fc.sample(fc.nat(255), { seed: 1, numRuns: 70_000 }))
      const short = new TextEncoder().encode('abc abc abc')
      for (const bytes of [new Uint8Array(), short, numbers, noise, new Uint8Array(300_000)]) {
        const text = await pack(bytes)
        const [start, end] = [text.slice(0, -1), text.slice(-1)]
        expect(packedPieces([text])).toBe(1)
        expect(packedPieces([start, end, text])).toBe(2)
        expect(packedPieces([start])).toBe(0)
        expect(packedPieces([text + text])).toBe(0)
      }
    })

    it.each([
      { percent: 10, atLeast: 200 },
      { percent: 50, atLeast: 2000 },
      { percent: 90, atLeast: 4300 },
    ])('comes back to where it is cut off, here after $percent %', async (given) => {
      const text = await pack(numbers)
      const length = Math.floor((text.length * given.percent) / 100)
      const cut = await unpack(text.slice(0, length), numbers.length)
      if (cut.type !== 'ok') throw new Error(cut.type)
      expect(cut.isCutOff).toBe(true)
      expect(cut.bytes).toEqual(numbers.slice(0, cut.bytes.length))
      expect(cut.bytes.length).toBeGreaterThan(given.atLeast)
    })

    it('is given up where it would become more than was allowed', async () => {
      const bomb = await pack(new Uint8Array(50_000_000))
      expect(bomb.length).toBeLessThan(100_000)
      expect(await unpack(bomb, 1_000_000)).toEqual({ type: 'tooMuch' })
    })

    it.each([
      { text: 'æ', why: 'it is in other letters' },
      { text: '____', why: 'it is nothing deflated' },
      { text: 'a%20b', why: 'it is escaped' },
    ])('is foreign where $why', async ({ text }) => {
      expect(await unpack(text, 1000)).toEqual({ type: 'foreign' })
    })
  })
}

/** 5,000 bytes that look random and compress to about half. */
const numbers = Uint8Array.from(
  { length: 5000 },
  (_, i) => (Math.imul(i * i, 0x9e3779b1) >>> 20) % 16,
)
