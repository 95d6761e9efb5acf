import { expect, it } from 'vitest'

import { slice, type List } from '../../../core/lib/persistent-list'
import type { TraceRun } from '../../judge/trace-run/trace-run'
import { traceTimeline } from './trace-timeline'
import { targetOf } from './use-cursor'

/** A step after which the server n1 has this state. */
function stepOf(
  event: number,
  role: string | null,
  term: number | null,
  commit: number | null = null,
) {
  return { event, node: 'n1', mark: null, servers: new Map([['n1', { role, term, commit }]]) }
}

const steps: readonly object[] = [
  stepOf(2, null, null),
  stepOf(3, 'follower', 1),
  stepOf(4, 'leader', 1, 1),
  stepOf(5, 'leader', 1, 1),
  { ...stepOf(6, 'leader', 1, 2), mark: 'proof' },
  { event: 7, type: 'partition', node: null, mark: null, note: 'n1 alone' },
  { event: 8, type: 'heal', node: null, mark: null },
  stepOf(9, 'down', 1),
  { ...stepOf(10, 'follower', 1), mark: 'forbidden' },
  stepOf(12, 'follower', 1),
]
const servers: readonly string[] = ['n1']
const run = { servers, steps } as TraceRun
const timeline = traceTimeline(run)
const itemsOf = <T>(list: List<T> | undefined) => (list ? slice(list, 0, list.size) : [])

it('starts a stretch where the role or the term changes', () => {
  const stretches = itemsOf(timeline.lanes['n1'])
  expect(stretches.map(({ event, role, term }) => `${event} ${role} ${term}`)).toEqual([
    '0 follower 0',
    '3 follower 1',
    '4 leader 1',
    '9 down 1',
    '10 follower 1',
  ])
})

it('marks leaders, faults, restarts, new commits and forbidden lines', () => {
  const marks = itemsOf(timeline.marks).map(({ event, type }) => `${event} ${type}`)
  expect(marks).toEqual(['4 role', '7 cut', '8 heal', '9 role', '10 role', '12 note'])
  expect(itemsOf(timeline.cuts).map(({ links }) => links)).toEqual([['n1 alone'], []])
  expect(itemsOf(timeline.commits)).toEqual([4, 6])
  expect(timeline.violations.map(({ event }) => event)).toEqual([10])
})

it.each([
  ['start', 3, 2],
  ['end', 3, 12],
  ['previous', 0, 2],
  ['previous', 9, 10],
  ['next', 0, 3],
  ['next', 9, 12],
  ['nextMilestone', 3, 6],
  ['nextMilestone', 4, 9],
  ['previousMilestone', 5, 6],
  ['previousMilestone', 4, 4],
] as const)('the move to %s from step %i leads to line %i', (move, index, line) => {
  expect(targetOf(move, run.steps, timeline, index)).toBe(line)
})
