import * as fc from 'fast-check'
import { expect, it } from 'vitest'

import { copyPlainData } from './copy-data'

it('copies as JSON does and within its length, or leaves it to JSON', async () => {
  const values = fc.anything({
    withMap: true,
    withSet: true,
    withDate: true,
    withSparseArray: true,
  })
  await fc.assert(
    fc.property(values, fc.nat(3000), (value, maxLength) => {
      const copy = copyPlainData({ value }, maxLength)
      fc.pre(copy !== undefined)
      const json = JSON.stringify({ value })
      expect(copy).toStrictEqual(JSON.parse(json))
      expect(json.length).toBeLessThanOrEqual(maxLength)
    }),
    { seed: 1, numRuns: 500 },
  )
})

it('shares nothing with the original, and ends on data that contains itself', () => {
  const message = { entries: [{ command: { id: 1 } }] }
  const copy = copyPlainData(message, 1000)
  for (const { command } of message.entries) Object.assign(command, { id: 2, message })
  expect(copy).toEqual({ entries: [{ command: { id: 1 } }] })
  expect(copyPlainData(message, 1e9)).toBeUndefined()
})

it('leaves out fields whose key is a symbol', () => {
  expect(copyPlainData({ term: 1, [Symbol.for('acks')]: [] }, 1000)).toStrictEqual({ term: 1 })
})
