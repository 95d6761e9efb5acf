import * as fc from 'fast-check'
import { expect, it } from 'vitest'

import { kindOfInput } from '../../input-kind'
import { explainHistory } from '../explain-history'
import { readHistory } from './read-history'

const done = (f: string, key: string, value: string) =>
  ['invoke', 'ok']
    .map(
      (type) =>
        `{:process 0, :type :${type}, :f :${f}, :key ${JSON.stringify(key)}, :value ${JSON.stringify(value)}}\n`,
    )
    .join('')

it('reads any keys and values of a key-value log', async () => {
  const write = fc.record({
    type: fc.constantFrom('put', 'append'),
    key: fc.string(),
    value: fc.string(),
  })
  await fc.assert(
    fc.property(fc.array(write, { minLength: 1 }), (writes) => {
      const text = writes.map(({ type, key, value }) => done(type, key, value)).join('')
      expect(kindOfInput(text)).toBe('history')
      expect(readHistory(text).operations.map(({ operation }) => operation)).toEqual(writes)
    }),
    { seed: 1 },
  )
})

it('blames a lost append on that append and the read alone', () => {
  const text =
    done('get', 'k', '') +
    done('append', 'k', 'a') +
    done('append', 'k', 'b') +
    done('get', 'k', 'a')
  expect(explainHistory(readHistory(text)).contradiction).toEqual([2, 3])
})

it('a pass says so if appends that no client read may have made a value too long', () => {
  function notesAfter(length: number): string {
    const append = done('append', 'k', 'x'.repeat(length))
    const history = readHistory(append + append + done('put', 'k', 'y') + done('get', 'k', 'y'))
    return explainHistory(history).notes?.join() ?? ''
  }
  expect(notesAfter(40_000)).toContain('too long')
  expect(notesAfter(4)).not.toContain('too long')
})
