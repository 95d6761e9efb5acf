import { describe, expect, it } from 'vitest'

import { encodeCommand } from '../../../core/kv/command'
import { logAfter, logIndex, term, type Entry, type Log } from '../../../core/raft/index'
import { firstConflict, retriesIn } from './log-story'
import { fitText } from './log-texts'

const noop = (n: number): Entry => ({ type: 'noop', term: term(n) })
const logOf = (entries: readonly Entry[], base = 0): Log =>
  logAfter(logIndex(base), term(base === 0 ? 0 : 1), entries)

function put(serial: number, value: string, client = 'C1', lowest = 0): Entry {
  const operation = { type: 'put', key: 'x', value } as const
  const command = encodeCommand({ type: 'operation', client, serial, lowest, operation })
  return { type: 'command', term: term(1), command }
}

describe('the first conflict', () => {
  it.each([
    { logs: [], conflict: null },
    { logs: ['112', '1', ''], conflict: null },
    { logs: ['1113', '1111111'], conflict: 4 },
    { logs: ['11144', '1111', '112'], conflict: 3 },
    { logs: ['1', '12', '13'], conflict: 2 },
  ])('of the terms $logs is $conflict', ({ logs, conflict }) => {
    const entries = logs.map((terms) => terms.split('').map(Number).map(noop))
    expect(firstConflict(entries.map((each) => logOf(each)))).toBe(conflict)
  })

  it('is not sought in compacted entries', () => {
    const compacted = logOf([noop(1), noop(3)], 2)
    expect(firstConflict([compacted, logOf([noop(1)])])).toBeNull()
    expect(firstConflict([compacted, logOf([1, 1, 1, 2].map(noop))])).toBe(4)
  })
})

it('a retry has the session and serial number of an earlier entry, also of one out of view', () => {
  const log = logOf([put(1, '7'), put(2, '7'), put(1, '7', 'C2'), put(1, '7', 'C1', 1), noop(1)])
  expect([...retriesIn(log, [4, 5, 6])]).toEqual([[4, 1]])
})

it.each([
  ['k19=199', 7, 'k19=199'],
  ['k19=199', 6, 'k19=…'],
  ['k19=199', 4, 'k19…'],
  ['k19=199', 3, 'k…'],
  ['x=12 if 11', 4, 'x=…'],
  ["x+'12345'", 6, 'x+…'],
  ['username=alice', 7, 'userna…'],
  ['write 1 199', 7, 'write…'],
  ['123456789', 7, '…'],
  ['x=1,000,000', 9, 'x=…'],
  ['x=-199', 5, 'x=…'],
  ['x=１２３４５', 7, 'x=…'],
  ['x=日本語', 7, 'x=日本…'],
  ['x=“hi there”', 9, 'x=“hi th…'],
  ['x=“hi there”', 4, 'x=…'],
  ['x=“room 101”', 10, 'x=“room…'],
])('%s in %i characters is %s', (text, room, fitted) => {
  expect(fitText(text, room)).toBe(fitted)
})
