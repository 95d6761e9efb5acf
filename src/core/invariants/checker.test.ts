import { describe, expect, it } from 'vitest'

import { createMemory } from './checker'

describe('memory of a checker', () => {
  it('remembers the last items, and forgets old ones', () => {
    const memory = createMemory<number, string>(3)
    for (let i = 1; i <= 7; i++) memory.set(i, `item ${i}`)
    expect([5, 6, 7].map((i) => memory.get(i))).toEqual(['item 5', 'item 6', 'item 7'])
    expect([1, 2, 3].map((i) => memory.get(i))).toEqual([undefined, undefined, undefined])
  })

  it('returns the newest of two items with the same key', () => {
    const memory = createMemory<string, number>(2)
    memory.set('a', 1)
    memory.set('b', 2)
    memory.set('a', 3)
    expect(memory.get('a')).toBe(3)
  })
})
