import { expect, it } from 'vitest'

import { decodeCommand } from './command'

const put = (value: string) => JSON.stringify(['C1', 1, 1, 'put', 'x', value])

it('caches a large command, and evicts it when the cache is full', () => {
  const text = put('v'.repeat(60_000))
  const decoded = decodeCommand(text)
  expect(decodeCommand(text) === decoded).toBe(true)
  for (let i = 0; i < 100; i++) decodeCommand(put(String(i).padEnd(60_000, 'v')))
  expect(decodeCommand(text) === decoded).toBe(false)
})

it.each(['v', '"', '\\', 'a\n', '🛶', '"]'])('decodes a large value made of %j', (part) => {
  const value = part.repeat(2000)
  expect(decodeCommand(put(value))).toMatchObject({ operation: { value } })
})
