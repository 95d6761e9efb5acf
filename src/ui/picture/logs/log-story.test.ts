import { describe, expect, it } from 'vitest'

import { encodeCommand } from '../../../core/kv/command'
import { logAfter, logIndex, term, type Entry, type Log } from '../../../core/raft/index'
import { columnsSeen, followedIndex, placesFrom, shareWidth } from './log-columns'
import { paneLogs } from './log-layout'
import { firstConflict, retriesIn } from './log-story'
import { fitText } from './log-texts'

const noop = (n: number): Entry => ({ type: 'noop', term: term(n) })
const logOf = (entries: readonly Entry[], base = 0): Log =>
  logAfter(logIndex(base), term(base === 0 ? 0 : 1), entries)
const range = (first: number, last: number) =>
  Array.from({ length: last - first + 1 }, (_, i) => first + i)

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

describe('two puts to a leader that is cut off', () => {
  const shared = [noop(1), put(1, '0'), put(2, '1')]
  const attempts = range(0, 19).map((i) => put(3 + (i % 2), String(2 + (i % 2))))
  const logs = [logOf([...shared, ...attempts]), logOf([...shared, noop(3)])]
  const span = { start: 1, end: 23, seen: 16 }

  it('keep the conflict in view, and show each command once', () => {
    const conflict = firstConflict(logs)
    const places = placesFrom(span, followedIndex(span, conflict, 4), conflict)
    expect(places).toEqual([...range(3, 17), 'more'])
    const rows = logs.map((log) => ({ log, retries: retriesIn(log, range(3, 17)) }))
    const columns = shareWidth(places, rows, { room: 372, narrow: 20, conflict })
    const read = columns.flatMap((it) =>
      it.type === 'entries' && it.showsCommands ? it.index : [],
    )
    expect(read).toEqual([3, 4, 5])
    expect(columns.reduce((sum, { width }) => sum + width, 0)).toBeLessThanOrEqual(372)
  })

  it('can be read on a phone', () => {
    const lengths = { commandLength: 3, valuesLength: 6, votersLength: 0, termLength: 1 }
    const layout = paneLogs({ ...lengths, indexLength: 2, rows: 5, columns: 23 }, false)
    const places = range(3, 2 + columnsSeen(240, layout))
    const rows = logs.map((log) => ({ log, retries: retriesIn(log, places) }))
    const columns = shareWidth(places, rows, { room: 240, narrow: 20, conflict: 4 })
    expect(columns.slice(1, 3)).toMatchObject([{ showsCommands: true }, { showsCommands: true }])
  })

  it('stay in view beside the newest entries when the majority goes on', () => {
    const long = { ...span, end: 200 }
    const places = placesFrom(long, followedIndex(long, 4, 200), 4)
    expect(places).toEqual([4, 5, 6, 7, 'gap', ...range(190, 200)])
  })
})

it.each([3, 7, 9])('340 pixels show 12 entries with commands of %i letters', (commandLength) => {
  const lengths = { valuesLength: 9, votersLength: 0, indexLength: 3, termLength: 1 }
  const layout = paneLogs({ ...lengths, commandLength, rows: 5, columns: 200 }, false)
  expect(columnsSeen(340, layout)).toBeGreaterThan(12)
})

it.each([
  ['k19=199', 7, 'k19=199'],
  ['k19=199', 6, 'k19=…'],
  ['k19=199', 4, 'k19…'],
  ['k19=199', 3, 'k…'],
  ['x=12 if 11', 4, 'x=…'],
  ['x…12345', 4, 'x…'],
  ['username=alice', 7, 'userna…'],
  ['write 1 199', 7, 'write…'],
  ['123456789', 7, '…'],
  ['x=日本語', 7, 'x=…'],
])('%s in %i characters is %s', (text, room, fitted) => {
  expect(fitText(text, room)).toBe(fitted)
})
