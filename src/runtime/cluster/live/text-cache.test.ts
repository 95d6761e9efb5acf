import * as fc from 'fast-check'
import { expect, it } from 'vitest'

import { createCachedDecoder, createCachedEncoder } from './text-cache'

const padding = 'x'.repeat(600)

it('decodes every message as it was, also texts that differ only in the middle', async () => {
  const anyText = fc.constantFrom('short', ...['a', 'b', 'cc'].map((c) => padding + c + padding))
  const anyMessage = fc.array(fc.record({ value: fc.option(anyText) }))
  const property = fc.property(fc.array(anyMessage), (messages) => {
    const [encode, decode] = [createCachedEncoder(), createCachedDecoder()]
    expect(messages.map((message) => decode(structuredClone(encode(message))))).toEqual(messages)
  })
  await fc.assert(property)
})

it('sends only the long texts that are new', () => {
  const encode = createCachedEncoder()
  const [first, second] = ['1', '2'].map((digit) => digit + padding + padding)
  encode([first])
  const { json, added } = encode([first, second])
  expect([...added.values()]).toEqual([second])
  expect(json.length).toBeLessThan(200)
})
