import { expect, it } from 'vitest'

import { checkLinearizability } from '../linearizability'
import { readHistory } from './read-history'

/** Each call is written together with its answer. By the times, the second write overlaps the read. */
function writtenOnReturn(read: number, hasIndex: boolean): string {
  const calls = [
    { process: 0, f: 'write', value: 1, times: [1, 2] },
    { process: 1, f: 'read', value: read, times: [4, 5] },
    { process: 0, f: 'write', value: 2, times: [3, 6] },
  ]
  return calls
    .flatMap(({ times, ...call }) => [
      { ...call, type: 'invoke', time: times[0] },
      { ...call, type: 'ok', time: times[1] },
    ])
    .map((row, index) => JSON.stringify(hasIndex ? { ...row, index } : row))
    .join('\n')
}

it.each([true, false])(
  'refuses calls written on return only if that decides (index: %s)',
  (hasIndex) => {
    const verdictOn = (read: number) =>
      checkLinearizability(readHistory(writtenOnReturn(read, hasIndex))).type
    expect(() => verdictOn(2)).toThrow('seem to be written late')
    expect([verdictOn(1), verdictOn(9)]).toEqual(['linearizable', 'illegal'])
  },
)

it('assumes the order of a growing index if the times could be true as well', () => {
  expect(readHistory(writtenOnReturn(9, true)).assumes).toEqual(['lines-in-order'])
})

it('refuses an index against times that go back again and again, but never for one process', () => {
  const rows = [0, 10].flatMap((start) => [
    { process: 0, type: 'invoke', f: 'write', value: start, time: start + 1 },
    { process: 0, type: 'ok', f: 'write', value: start, time: start + 5 },
    { process: 1, type: 'invoke', f: 'read', value: null, time: start + 2 },
    { process: 1, type: 'ok', f: 'read', value: start === 0 ? null : 0, time: start + 3 },
  ])
  const text = rows.map((row, index) => JSON.stringify({ ...row, index })).join('\n')
  expect(() => readHistory(text)).toThrow('seem to be written late')
})
