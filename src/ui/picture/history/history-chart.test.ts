import { describe, expect, it } from 'vitest'

import { append, emptyList } from '../../../core/lib/persistent-list'
import type { ExplainedHistory } from '../../../linearizability/explain-history'
import type { HistoryOperation } from '../../../linearizability/history'
import type { Timeline } from '../../../playground/story/timeline/timeline-data'
import type { Band } from '../scene/run-reader'
import { bandsOf } from './history-bands'
import { chartOf, defaultFilter, defaultZoom, firstColumn, type Chart } from './history-chart'

function read(key: string, invokedAt: number, at: number | null, client = 'A'): HistoryOperation {
  const response = at === null ? null : ({ at, seen: { type: 'kind', kind: 'ok' } } as const)
  return { client, operation: { type: 'get', key }, invokedAt, response }
}

function historyOf(
  operations: readonly HistoryOperation[],
  more: Partial<ExplainedHistory> = {},
): ExplainedHistory {
  return { operations, verdict: 'empty', sentence: '', orders: [], contradiction: [], ...more }
}

const fault = (start: number, end: number): Band => ({ label: 'fault', term: null, start, end })
const spansOf = (spans: readonly Pick<Band, 'start' | 'end'>[]) =>
  spans.map(({ start, end }) => `${start} to ${end}`)

describe('chartOf', () => {
  it('gives each call and answer a column, and a call comes before an answer at its position', () => {
    const history = historyOf([read('x', 20, 30), read('x', 10, 20), read('x', 40, null)])
    const chart = chartOf(history, [], 'all')
    expect(chart).toMatchObject({ positions: [10, 20, 20, 30, 40], focus: 4, isRegister: false })
    expect(spansOf(chart.bars)).toEqual(['0 to 2', '1 to 3', '4 to Infinity'])
  })

  it('lets bands share a column, and gives an instant no length', () => {
    const bands = [fault(5, 9), fault(-Infinity, 5), fault(7, 7)]
    const chart = chartOf(historyOf([read('x', 7, 8)]), bands, 'all')
    expect(chart.positions).toEqual([5, 7, 7, 8, 9])
    expect(spansOf(chart.bands)).toEqual(['-Infinity to 0', '0 to 4', '1 to 1'])
  })

  it.each([
    ['all', [1, 2, 3], 1, 3],
    ['contradiction', [1, 2], 0, 3],
    ['key:y', [0, 2], 1, 3],
  ] as const)('with the filter %s shows the operations %j', (filter, indexes, bands, focus) => {
    const initial = [read('y', 0, 1, 'initial'), read('x', 2, 3, 'initial')]
    const operations = [...initial, read('y', 4, 5), read('x', 6, 7)]
    const chart = chartOf(historyOf(operations, { contradiction: [1, 2] }), [fault(8, 9)], filter)
    expect(chart.bars.map(({ index }) => index)).toEqual(indexes)
    expect(chart.bands).toHaveLength(bands)
    expect(chart.focus).toBe(focus)
  })

  it('puts each point midway in the columns that the order allows, and spreads ties', () => {
    const operations = [read('x', 0, 2), read('x', 1, 3), read('x', 4, null)]
    const { bars } = chartOf(historyOf(operations, { orders: [[1, 0, 2]] }), [], 'all')
    expect(bars.map(({ point }) => point)).toEqual([1.625, 1.375, 4.5])
  })
})

describe('what a history shows at first', () => {
  // Three operations, of which two use x, and two ends of bands lie within the contradiction.
  const inside = [read('x', 10, 11), read('y', 5, 10), read('x', 19, 20)]
  const history = historyOf([...inside, read('x', 0, 9), read('x', 21, 22)], {
    contradiction: [0, 2],
  })
  const bands = [fault(0, 15), fault(15, 20)]

  it.each([
    [9, 'all'],
    [8, 'key:x'],
    [7, 'key:x'],
    [6, 'contradiction'],
  ])('in %i columns, the filter is %s', (columns, filter) => {
    expect(defaultFilter(history, bands, columns)).toBe(filter)
  })

  it('is everything if there is no contradiction', () => {
    expect(defaultFilter(historyOf(inside), bands, 1)).toBe('all')
  })

  function chartWith(length: number, shown = historyOf(inside)): Chart {
    return { ...chartOf(shown, [], 'all'), positions: Array.from({ length }, (_, i) => i) }
  }

  it('is an overview only if it is long and has no contradiction', () => {
    const charts = [chartWith(80), chartWith(81), chartWith(81, history)]
    expect(charts.map((chart) => defaultZoom(chart, 10))).toEqual([1, 1 / 8, 1])
  })

  it('ends a little after the focus, within the chart', () => {
    expect([3, 50, 99].map((focus) => firstColumn(chartWith(100), 20, focus))).toEqual([0, 33, 80])
  })
})

describe('bandsOf', () => {
  const listOf = (...items: readonly object[]) => append(emptyList<object>(), items)

  function timelineOf(parts: object): Timeline {
    const timeline: object = { lanes: {}, cuts: listOf(), marks: listOf(), ...parts }
    return timeline as Timeline
  }

  const S1 = listOf(
    { event: 0, role: 'down', term: 0 },
    { event: 2, role: 'follower', term: 0 },
    { event: 10, role: 'leader', term: 3 },
    { event: 20, role: 'down', term: 3 },
  )
  const leader = { label: 'S1, term 3', term: 3, start: 10, end: 20 }
  const down = { label: 'S1 down', term: null, start: 20, end: Infinity }

  it.each([
    [0, 20, [leader, down]],
    [10, 19, [{ ...leader, start: -Infinity, end: Infinity }]],
    [25, 30, [{ ...down, start: -Infinity }]],
  ])('finds leaders and crashes from event %i to %i', (from, until, bands) => {
    expect(bandsOf(timelineOf({ lanes: { S1 } }), from, until)).toEqual(bands)
  })

  it.each([
    [['S1>S2'], 'S1→S2 cut'],
    [['S1>S2', 'S2>S1'], 'S1–S2 cut'],
    [['S1>S2', 'S3>S2'], 'links of S2 cut'],
    [['S1>S2', 'S3>S4'], 'links cut'],
  ])('calls the cuts %j "%s"', (links, label) => {
    const cuts = listOf({ event: 4, links }, { event: 8, links: [] })
    expect(bandsOf(timelineOf({ cuts }), 0, 9)).toEqual([{ label, term: null, start: 4, end: 8 }])
  })

  it('makes instants of freezes and changes of clocks after the first event', () => {
    const kinds = ['clock', 'freeze', 'options', 'thaw', 'clock']
    const notes = kinds.map((kind, event) => ({ type: 'note', kind, event, text: kind }))
    const bands = bandsOf(timelineOf({ marks: listOf(...notes) }), 0, 9)
    expect(bands.map(({ label }) => label)).toEqual(['freeze', 'thaw', 'clock'])
    expect(spansOf(bands)).toEqual(['1 to 1', '3 to 3', '4 to 4'])
  })
})
