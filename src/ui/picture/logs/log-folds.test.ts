import { describe, expect, it } from 'vitest'

import { encodeCommand } from '../../../core/kv/command'
import { logAfter, logIndex, term, type Entry, type Log } from '../../../core/raft/index'
import { foldsOf, runsOf } from './log-folds'

/** A digit is a put with that serial number, and a dot is a no-op. After a bar, the next term begins. */
function logOf(entries: string): Log {
  const all = entries.split('|').flatMap((ofTerm, i) =>
    ofTerm.split('').map((sign): Entry => {
      if (sign === '.') return { type: 'noop', term: term(i + 1) }
      const operation = { type: 'put', key: 'x', value: sign } as const
      const sent = { client: 'C1', serial: Number(sign), lowest: 0, operation }
      const command = encodeCommand({ type: 'operation', ...sent })
      return { type: 'command', term: term(i + 1), command }
    }),
  )
  return logAfter(logIndex(0), term(0), all)
}

it.each([
  ['attempts of one command are one run', '.1222', [], '1-1 2-2 3-5'],
  ['no-ops are never one run', '..', [], '1-1 2-2'],
  ['retries of several commands leave their first attempts alone', '121212', [], '1-1 2-2 3-6*'],
  ['a first attempt is not hidden among other retries', '11221', [], '1-2 3-4 5-5'],
  ['a run has one term', '11|11', [], '1-2 3-4'],
  ['a run ends where the committed entries do', '1111', [3], '1-2 3-4'],
])('%s', (_, entries, breaks, runs) => {
  const found = runsOf(logOf(entries), breaks)
  expect(found.map((run) => `${run.first}-${run.last}${run.isMixed ? '*' : ''}`).join(' ')).toBe(
    runs,
  )
})

describe('indexes share a column', () => {
  it.each([
    ['after the end of the other logs', ['..1222222222', '..1|.3'], [1, 2, 3, 4, 5, 6, 13]],
    ['up to the end of a shorter run', ['111111', '111'], [1, 4, 7]],
    ['never beside different entries', ['111', '|234'], [1, 2, 3, 4]],
    ['in the middle of a log', ['.111.', '.111'], [1, 2, 5, 6]],
  ])('%s', (_, entries, firsts) => {
    const logs = entries.map(logOf).map((log) => ({ log, snapshotIndex: 0, runs: runsOf(log, []) }))
    const { indexOf, columnOf } = foldsOf(logs)
    expect(firsts.map((_first, i) => indexOf(i + 1))).toEqual(firsts)
    expect(firsts.map((first) => columnOf(first - 1))).toEqual(firsts.map((_first, i) => i))
  })
})
