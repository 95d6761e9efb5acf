import { useMemo, useState } from 'react'

import type { ExplainedHistory } from '../../../linearizability/explain-history'
import type { Band } from '../scene/run-reader'
import {
  chartOf,
  defaultFilter,
  defaultZoom,
  firstColumn,
  type HistoryFilter,
} from './history-chart'
import { columnWidth } from './history-drawing'

/** The part of a history that is in sight. It follows the moment or the wrong answer until the user moves it. */
export function useViewport(
  history: ExplainedHistory,
  bands: readonly Band[],
  width: number,
  moment: number | undefined,
) {
  const [chosen, setChosen] = useState<HistoryFilter | null>(null)
  const [chosenZoom, setZoom] = useState<number | null>(null)
  const [scrolled, setScrolled] = useState<{ from: number; moment: number | undefined } | null>(
    null,
  )
  const fitting = (width - 100) / columnWidth
  const filter = useMemo(
    () => chosen ?? defaultFilter(history, bands, fitting),
    [chosen, history, bands, fitting],
  )
  const chart = useMemo(() => chartOf(history, bands, filter), [history, bands, filter])
  const zoom = chosenZoom ?? defaultZoom(chart, fitting)
  const columns = Math.max(4, Math.floor(fitting / zoom))
  const cursor =
    moment === undefined ? undefined : chart.positions.findLastIndex((at) => at <= moment)
  const last = Math.max(0, chart.positions.length - columns)
  const from =
    scrolled !== null && scrolled.moment === moment
      ? Math.max(0, Math.min(last, scrolled.from))
      : firstColumn(chart, columns, cursor ?? chart.focus)
  // At the end, the view follows new operations.
  const scrollTo = (column: number) =>
    setScrolled({ from: column >= last ? Infinity : column, moment })
  const stayAt = (event: number) => setScrolled({ from, moment: event })

  function choose(next: HistoryFilter | null): void {
    setChosen(next)
    setScrolled(null)
  }

  const place = { width, from, last, columns, cursor, zoom, isScrolled: scrolled !== null }
  return { ...place, chart, filter, choose, scrollTo, stayAt, setZoom }
}
