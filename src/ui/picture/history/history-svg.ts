import {
  clientHistoryFrom,
  foldClients,
  historyOf,
} from '../../../judge/linearizability/client-history'
import {
  explainHistory,
  type ExplainedHistory,
} from '../../../judge/linearizability/explain-history'
import { flatHistory } from '../../../judge/linearizability/history'
import type { Recorded } from '../../../playground/debug/debugger'
import { noPlot } from '../../../playground/debug/timeline/lazy-plot'
import { extendTimeline, newTimeline } from '../../../playground/debug/timeline/timeline'
import { count } from '../../../core/explain/words'
import { emptyMap } from '../../../core/lib/persistent-map'
import { newWorld } from '../../../core/world/new-world'
import { recordedStep, pausedIfForked } from '../../../core/world/recorded-step'
import { shape, xmlOf } from '../../parts/svg-file'
import { bandsOf, type Band } from './history-bands'
import { chartOf, defaultFilter, firstColumn } from './history-chart'
import { drawHistory, legendOf } from './history-drawing'

const maxColumns = 120
const pitch = 56
const margin = 16

/** A history as an SVG file without styles or fonts. Of a long one, it has the contradiction or else the end. */
export function historySvg(history: ExplainedHistory, bands: readonly Band[] = []): string {
  const { sentence, verdict, operations } = history
  // A contradiction should be in sight without scrolling.
  const most =
    verdict === 'illegal' ? Math.min(maxColumns, 24 + 2 * history.contradiction.length) : maxColumns
  const chart = chartOf(history, bands, defaultFilter(history, bands, most))
  const columns = Math.min(most, chart.positions.length)
  const from = firstColumn(chart, columns, chart.focus)
  const inner = Math.max(760, 120 + columns * pitch, 9 * sentence.length)
  const drawing = drawHistory(chart, { width: inner, from, columns, isFile: true })
  const [width, height] = [inner + 2 * margin, drawing.height + 84]
  const isPart = columns < chart.positions.length || chart.bars.length < operations.length
  const caption = `${isPart ? 'A part of ' : ''}${count(operations.length, 'operation')}. ${legendOf(chart)}`
  const fill = verdict === 'illegal' ? 'var(--bad)' : 'var(--text)'
  const frame = { width, height, viewBox: `0 0 ${width} ${height}`, role: 'img' }
  return xmlOf(
    shape(
      'svg',
      { xmlns: 'http://www.w3.org/2000/svg', ...frame, fontFamily: 'var(--sans)', fontSize: 12 },
      shape('title', {}, sentence),
      shape('rect', { width, height, fill: 'var(--surface)' }),
      shape('text', { x: margin, y: 28, fontSize: 15, fill }, sentence),
      shape('g', { transform: `translate(${margin} 44)` }, ...drawing.shapes),
      shape('text', { x: margin, y: height - margin, fill: 'var(--muted)' }, caption),
    ),
  )
}

/** The history of a run, with its leaders and faults. Local reads count. */
export function runHistorySvg({ header, records, stood }: Recorded, isReplayExact = true): string {
  let world = newWorld(header)
  let clients = clientHistoryFrom(world)
  let timeline = { ...newTimeline(world), plot: noPlot }
  for (const record of records) {
    const step = recordedStep(pausedIfForked(world, stood), record)
    ;({ world } = step.applied)
    clients = foldClients(clients, step)
    timeline = extendTimeline(timeline, step)
  }
  const history = explainHistory({
    initial: emptyMap(),
    operations: flatHistory(historyOf(clients)),
  })
  return historySvg(
    isReplayExact ? history : { ...history, ...diverged },
    bandsOf(timeline, timeline.first.event, world.count),
  )
}

/** Replaces the verdict on a history that was folded from a replay that differs. */
export const diverged = {
  verdict: 'unknown',
  sentence: 'Not known: the run could not be replayed as it was recorded.',
} as const
