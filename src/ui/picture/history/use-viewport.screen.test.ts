import { expect, it } from 'vitest'

import type { ExplainedHistory } from '../../../linearizability/explain-history'
import { renderHook } from '../testing/render-hook'
import { useViewport } from './use-viewport'

/** Reads that follow each other, so that column n has the position n. */
function historyOf(length: number): ExplainedHistory {
  const operations = Array.from({ length }, (_, i) => ({
    client: 'A',
    operation: { type: 'get', key: 'x' } as const,
    invokedAt: 2 * i,
    response: { at: 2 * i + 1, seen: { type: 'kind', kind: 'ok' } } as const,
  }))
  return { operations, verdict: 'empty', sentence: '', orders: [], contradiction: [] }
}

/** Ten of forty columns are in sight. */
function open(moment?: number) {
  const shown = { history: historyOf(20), moment }
  return { shown, ...renderHook(() => useViewport(shown.history, [], 540, shown.moment)) }
}

it('shows the end of a history, or the shown moment', () => {
  const end = { from: 30, last: 30, columns: 10, cursor: undefined, isScrolled: false }
  expect(open().result()).toMatchObject(end)
  expect(open(20).result()).toMatchObject({ from: 12, cursor: 20 })
})

it('stays where the user scrolled, until the moment or the filter changes', () => {
  const { shown, after } = open(20)
  expect(after(({ scrollTo }) => scrollTo(-3))).toMatchObject({ from: 0, isScrolled: true })
  expect(after(() => (shown.moment = 25)).from).toBe(17)
  after(({ stayAt }) => stayAt(18))
  expect(after(() => (shown.moment = 18)).from).toBe(17)
  expect(after(({ choose }) => choose('key:x'))).toMatchObject({ from: 10, filter: 'key:x' })
})

it.each([
  [29, 29],
  [30, 40],
])('scrolled to column %i, it is at %i after five more operations', (column, from) => {
  const { shown, after } = open()
  after(({ scrollTo }) => scrollTo(column))
  expect(after(() => (shown.history = historyOf(25))).from).toBe(from)
})

it('shows fewer columns when it zooms in, but at least four', () => {
  const { after } = open()
  const columns = [0.5, 2, 4].map((zoom) => after(({ setZoom }) => setZoom(zoom)).columns)
  expect(columns).toEqual([20, 5, 4])
})
