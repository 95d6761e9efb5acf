import { describe, expect, it } from 'vitest'

import type { ClientVerdict } from '../../../playground/debug/verdicts/watch-clients'
import { brokenWords, replayWords, safetyWords } from './verdict-words'

const fine: ClientVerdict = { wrong: [], unknown: null, progress: 'current', isCut: false }
const operation = { type: 'get', key: 'x' } as const
const stale = {
  ...fine,
  wrong: [{ client: 'C', serial: 1, event: 7, operation, sentence: 'Old.' }],
}
const broken = [{ invariant: 'Log Matching', detail: 'Differs.', event: 9 }]

describe('the safety verdict', () => {
  it.each([
    ['nothing is wrong', safetyWords([], fine, false), 'ok', null],
    ['an invariant is broken', safetyWords(broken, fine, false), 'bad', 9],
    ['a read is stale', safetyWords([], stale, false), 'bad', 7],
    ['both are wrong', safetyWords(broken, stale, false), 'bad', 7],
    ['the search gave up', safetyWords([], { ...fine, unknown: 'Why.' }, false), 'unknown', null],
    ['the replay differs', safetyWords([], fine, true), 'unknown', null],
    ['a replay that differs breaks an invariant', safetyWords(broken, fine, true), 'unknown', null],
    ['a replay that differs has a stale read', safetyWords([], stale, true), 'unknown', null],
    ['the check is behind', safetyWords([], { ...fine, progress: 'behind' }, false), 'open', null],
  ])('if %s', (_, words, state, event) => {
    expect(words).toMatchObject({ state, event })
  })
})

it('names the assumption of a check in parts, only if the history was cut', () => {
  expect(safetyWords([], fine, false).detail).not.toMatch(/assumes|1,000/u)
  expect(safetyWords([], { ...fine, isCut: true }, false).detail).toContain(
    'This assumes that no wrong answer lies near the start of a part',
  )
})

it('does not count a wrong answer as an invariant', () => {
  expect(safetyWords(broken, stale, false).text).toBe('1 safety rule broken')
})

it.each([
  [[], fine, 'Safe so far', ''],
  [[], stale, 'a read was wrong', ''],
  [['Exactly Once'], fine, '1 safety rule broken', 'Broken: Exactly Once (a command ran twice)'],
  [
    ['Terms and Votes', 'Election Safety'],
    stale,
    '2 safety rules broken',
    'Broken: Terms and Votes (a term or vote was not kept), Election Safety',
  ],
  [
    ['Leader Completeness', 'State Machine Safety', 'Leader Completeness'],
    stale,
    '2 safety rules broken',
    'Broken: Leader Completeness, State Machine Safety',
  ],
])('a slide counts what it lists: %j', (names, clients, header, list) => {
  const violations = names.map((invariant) => ({ invariant, detail: '', event: 9 }))
  expect(safetyWords(violations, clients, false).text).toBe(header)
  expect(brokenWords(violations)).toBe(list)
})

describe('the replay verdict', () => {
  const same = { divergence: null, isCompared: true }

  it.each([
    ['ok', same, null],
    ['open', { ...same, isCompared: false }, null],
    ['bad', { ...same, divergence: { event: 1, sentence: 'Differs.' } }, null],
    ['ok', same, { divergence: null, hashesCompared: 1 }],
    ['open', same, { divergence: null, hashesCompared: 0 }],
    ['bad', same, { divergence: 'Differs.', hashesCompared: 1 }],
  ])('is %s for %j and the audit %j', (state, branch, audit) => {
    expect(replayWords(branch, audit).state).toBe(state)
  })
})
