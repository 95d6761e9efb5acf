import { expect, it } from 'vitest'

import type { RecordedStep } from '../../../core/world/recorded-step'
import { keyOf, readDetails, summaryOf } from './row-sentences'
import type { RunRow } from './run-rows'

const rowOf = (fields: object) => ({ from: 3, event: 9, ...fields }) as RunRow
const winner = { server: 'S1', term: 2 }

it.each([
  [['S2'], null, 'S2 asks for votes, no winner so far'],
  [['S3', 'S2'], null, 'S2, S3 ask for votes, no winner so far'],
  [['S1'], winner, 'S1 becomes the leader of term 2'],
  [['S3', 'S1'], winner, 'S1 becomes the leader of term 2; S3 also tried'],
])('sums up an election of %j that %j wins', (candidates, won, text) => {
  expect(summaryOf(rowOf({ type: 'election', candidates, winner: won }))).toMatchObject({
    key: 'election 3',
    sentence: { text, isMilestone: true },
  })
})

it('counts what a fold hides, which is no milestone', () => {
  expect(summaryOf(rowOf({ type: 'fold', commands: 2, commits: 1 })).sentence).toMatchObject({
    text: '2 commands and 1 commit before',
    isMilestone: false,
  })
})

it('tells the violations of one event apart', () => {
  const mark = { type: 'violation', invariant: 'logMatching' }
  expect(keyOf(rowOf({ type: 'mark', mark }))).toBe('violation 9logMatching')
})

it('has a row with its own key for each replacement of entries in a step', async () => {
  const truncated = { type: 'truncated', fromIndex: 4, oldTerm: 1, newTerm: 2 }
  const decisions = [
    { ...truncated, toIndex: 4 },
    { type: 'committed' },
    { ...truncated, toIndex: 6 },
  ]
  const applied: object = { decisions }
  const events = () => Promise.resolve([{ applied } as RecordedStep])
  const row = rowOf({ type: 'mark', mark: { type: 'truncation', server: 'S2' } })
  const rows = await readDetails({ events }, 'main', row)
  expect(rows.map(({ key, sentence }) => `${key}: ${sentence.text}`)).toEqual([
    'truncation 9: replaces index 4: it had term 1 there, the leader has term 2',
    'truncation 9.1: replaces index 4 to 6: it had term 1 there, the leader has term 2',
  ])
})

it.each([
  [{ type: 'mark' }, 9],
  [{ type: 'election' }, 3],
  [{ type: 'election', event: 5000 }, 3000],
])('reads the row %j from event %i, and is empty if that is gone', async (fields, first) => {
  const reads: number[] = []
  function events(from: number): Promise<never> {
    reads.push(from)
    return Promise.reject(new Error('The events are no longer stored.'))
  }
  expect(await readDetails({ events }, 'main', rowOf(fields))).toEqual([])
  expect(reads).toEqual([first])
})
