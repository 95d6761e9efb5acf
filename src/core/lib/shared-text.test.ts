import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

import { describe, expect, it } from 'vitest'

import { sharedText } from './shared-text'

setFlagsFromString('--expose-gc')
const collect: () => void = runInNewContext('gc')

function usedBytes(): number {
  collect()
  return process.memoryUsage().heapUsed
}

describe('a shared text', () => {
  it('is in memory once, however often it is read', () => {
    const json = JSON.stringify('v'.repeat(60_000))
    const before = usedBytes()
    const all = Array.from({ length: 500 }, () => sharedText(JSON.parse(json)))
    // Separate copies would take 30 MB.
    expect(usedBytes() - before).toBeLessThan(5e6)
    expect(new Set(all)).toEqual(new Set(['v'.repeat(60_000)]))
  })

  it('is always the text that was given', () => {
    for (let i = 0; i < 100; i++) {
      const text = String(i % 40).padEnd(i % 2 === 0 ? 10 : 2000, 'v')
      expect(sharedText(text)).toBe(text)
    }
  })
})
