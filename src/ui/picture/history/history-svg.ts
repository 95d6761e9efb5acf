import { clientHistoryFrom, foldClients, historyOf } from '../../../linearizability/client-history'
import {
  describeCalls,
  explainHistory,
  headlineOf,
  sentenceWithAdvice,
  type ExplainedHistory,
} from '../../../linearizability/explain-history'
import { flatHistory } from '../../../linearizability/history'
import { noPlot } from '../../../playground/story/timeline/teller'
import { extendTimeline, newTimeline } from '../../../playground/story/timeline/timeline'
import { count } from '../../../core/explain/words'
import { emptyMap } from '../../../core/lib/persistent-map'
import { newWorld } from '../../../core/world/new-world'
import { replay, type Recorded } from '../../../core/world/replay'
import { shape, xmlOf } from '../../parts/files/svg-file'
import type { Band } from '../scene/run-reader'
import { bandsOf } from './history-bands'
import { chartOf, defaultFilter, firstColumn } from './history-chart'
import { drawHistory, legendOf } from './history-drawing'

const maxColumns = 120
const pitch = 56
const margin = 16
const heading = { charWidth: 9, lineHeight: 21 } as const

/** A history as an SVG file without styles or fonts. Of a long one, it has the contradiction or else the end. */
export function historySvg(history: ExplainedHistory, bands: readonly Band[] = []): string {
  const { verdict, operations, failed = [], contradiction } = history
  const sentence = headlineOf(history) + sentenceWithAdvice(history, 'commandLine')
  // A contradiction should be in sight without scrolling.
  const most =
    contradiction.length > 0 ? Math.min(maxColumns, 24 + 2 * contradiction.length) : maxColumns
  const chart = chartOf(history, bands, defaultFilter(history, bands, most))
  const columns = Math.min(most, chart.positions.length)
  const from = firstColumn(chart, columns, chart.focus)
  const inner = Math.max(failed.length > 0 ? 1000 : 760, 120 + columns * pitch)
  const lines = wrap(sentence, Math.floor(inner / heading.charWidth))
  const top = 23 + heading.lineHeight * lines.length
  const drawing = drawHistory(chart, { width: inner, from, columns })
  const [width, height] = [inner + 2 * margin, top + drawing.height + 40]
  const isPart =
    columns < chart.positions.length || chart.bars.length < operations.length + failed.length
  const total = failed.length > 0 ? describeCalls(history) : count(operations.length, 'operation')
  const caption = `${isPart ? 'A part of ' : ''}${total}. ${legendOf(chart)}`
  const fill = verdict === 'illegal' ? 'var(--bad)' : 'var(--text)'
  const frame = { width, height, viewBox: `0 0 ${width} ${height}`, role: 'img' }
  return xmlOf(
    shape(
      'svg',
      { xmlns: 'http://www.w3.org/2000/svg', ...frame, fontFamily: 'var(--sans)', fontSize: 12 },
      shape('title', {}, sentence),
      shape('rect', { width, height, fill: 'var(--surface)' }),
      ...lines.map((line, i) =>
        shape('text', { x: margin, y: 28 + heading.lineHeight * i, fontSize: 15, fill }, line),
      ),
      shape('g', { transform: `translate(${margin} ${top})` }, ...drawing.shapes),
      shape('text', { x: margin, y: height - margin, fill: 'var(--muted)' }, caption),
    ),
  )
}

/** Breaks a text at spaces, because SVG doesn't. */
function wrap(text: string, length: number): readonly string[] {
  return text.match(new RegExp(`\\S.{0,${length - 1}}(?= |$)|\\S+`, 'g')) ?? []
}

/** The history of a run, with its leaders and faults. Local reads count. */
export function runHistorySvg(run: Recorded, isReplayExact = true): string {
  let world = newWorld(run.header)
  let clients = clientHistoryFrom(world)
  let timeline = { ...newTimeline(world), plot: noPlot }
  for (const step of replay(run)) {
    world = step.applied.world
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
