import { clientName } from '../../../linearizability/contradiction-words'
import type { HistoryOperation } from '../../../linearizability/history'
import { kindOf, overwrites } from '../../../linearizability/kv-model'
import { describeSeen, showText } from '../../../linearizability/linearizability-words'
import { count } from '../../../core/explain/words'
import { type Operation, withTexts } from '../../../core/kv/operation'
import { describeOperation } from '../../../core/kv/spelling'
import { ellipsize } from '../../../core/lib/printable'
import { type Shape, shape } from '../../parts/files/svg-file'
import { failures } from '../commands/client-texts'
import type { Band } from '../scene/run-reader'
import type { Bar, Chart } from './history-chart'

interface Viewport {
  readonly width: number
  readonly from: number
  readonly columns: number
  /** The column after which the moment that is shown lies. */
  readonly cursor?: number | undefined
}

interface Scale {
  readonly left: number
  readonly right: number
  readonly x: (column: number) => number
  readonly isRegister: boolean
}

interface Lane {
  readonly name: string
  readonly rowHeight: number
  readonly rows: readonly (readonly Shape[])[]
}

export function legendOf({ bars }: Chart): string {
  const marks = bars.some((bar) => bar.isContradicting)
    ? 'No order explains the red ones.'
    : 'Dots show one legal order.'
  const origin = bars.some((bar) => bar.isOrigin) ? ' The amber one has the value.' : ''
  const pale = bars.some(({ source }) => source.failure) ? ', pale if it failed' : ''
  return `A bar runs from call to answer, dashed without one${pale}. ${marks}${origin}`
}

/** The width of a column at which short labels fit. */
export const columnWidth = 44
const charWidth = 7.3
const maxBars = 300
/** Calls without an answer never end, so only the latest are carried into a viewport. */
const maxCarried = 4

export function drawHistory(
  chart: Chart,
  viewport: Viewport,
): { readonly shapes: readonly Shape[]; readonly height: number } {
  const { width, from, cursor } = viewport
  const columns = Math.max(4, Math.min(viewport.columns, chart.positions.length))
  const isInside = ({ start, end }: Bar | Band) => end >= from && start < from + columns
  const inside = chart.bars.filter(isInside)
  const bars = limitBars(inside, from)
  const clients = [...new Set(bars.map(({ source }) => source.client))].sort(collator.compare)
  const left =
    12 + charWidth * Math.min(12, Math.max(6, ...clients.map((id) => clientName(id).length)))
  const right = width - 2
  const pitch = (right - left - 36) / columns
  const x = (column: number) =>
    column >= from + columns ? right : Math.max(left, left + (column - from + 0.5) * pitch)
  const scale = { left, right, x, isRegister: chart.isRegister }
  const bands = chart.bands.filter(isInside)
  const leaders = bands.filter(({ term }) => term !== null)
  const faults = bands.filter(({ term }) => term === null)
  const barsOf = (client: string) => bars.filter(({ source }) => source.client === client)
  const lanes = [
    bandLane('Leader', leaders, scale),
    bandLane('Faults', faults, scale),
    ...clients.map((id) => clientLane(id, barsOf(id), scale)),
  ]
  const shapes: Shape[] = []
  let y = 0
  for (const { name, rowHeight, rows } of lanes.filter((lane) => lane.rows.length > 0)) {
    shapes.push(shape('text', { y: y + rowHeight / 2 + 5, fill: 'var(--muted)' }, clip(name, left)))
    for (const row of rows) {
      shapes.push(shape('g', { transform: `translate(0 ${y})` }, ...row))
      y += rowHeight
    }
    y += 3
    shapes.push(shape('path', { d: `M0 ${y - 0.5}H${width}`, stroke: 'var(--hairline)' }))
  }
  if (cursor !== undefined && cursor >= from - 1 && cursor < from + columns) {
    const stroke = { stroke: 'var(--focus)', strokeWidth: 1.5, strokeDasharray: '2 3' }
    shapes.unshift(shape('path', { d: `M${x(cursor) + 4} 0V${y}`, ...stroke }))
  }
  if (inside.length > bars.length) {
    const note = `Not drawn: ${count(inside.length - bars.length, inside.some(({ source }) => source.failure) ? 'more call' : 'more open call')}`
    shapes.push(shape('text', { y: (y += 22) - 6, fill: 'var(--muted)' }, note))
  }
  return { shapes, height: y }
}

const collator = new Intl.Collator('en', { numeric: true })

function limitBars(bars: readonly Bar[], from: number): readonly Bar[] {
  const carried = bars.filter(
    ({ start, end, point }) => end === Infinity && (point ?? start) < from,
  )
  const dropped = new Set(carried.slice(0, -maxCarried))
  return bars
    .filter((bar) => !dropped.has(bar) || bar.isOrigin === true)
    .filter(
      (bar, i, { length }) => bar.isContradicting || bar.isOrigin === true || i >= length - maxBars,
    )
}

/** Puts each item into the first row in which it can follow the last one. */
function packRows<T>(items: readonly T[], canFollow: (last: T, next: T) => boolean): T[][] {
  const rows: T[][] = []
  for (const item of items) {
    const row = rows.find((each) => canFollow(each.at(-1) ?? item, item))
    if (row === undefined) rows.push([item])
    else row.push(item)
  }
  return rows
}

function bandLane(name: string, bands: readonly Band[], { x, right }: Scale): Lane {
  const endOf = ({ start, end, label, term }: Band) =>
    Math.min(right, Math.max(x(end), term === null ? x(start) + charWidth * label.length + 8 : 0))
  function draw(band: Band): Shape {
    const { start, end, label, term } = band
    const box = { x: x(start), y: 3, width: Math.max(2, x(end) - x(start) - 1), height: 18, rx: 3 }
    const paint =
      term === null
        ? { fill: 'var(--warn)', fillOpacity: start === end ? 1 : 0.2 }
        : { fill: `var(--t${((term + 7) % 8) + 1})` }
    const room = endOf(band) - x(start)
    const text = clip(label, room) === label ? label : clip(label.replace(/,.*/, ''), room)
    const fill = term === null ? 'var(--text)' : 'var(--on-strong)'
    return shape(
      'g',
      {},
      shape('title', {}, label),
      shape('rect', { ...box, ...paint }),
      shape('text', { x: x(start) + 6, y: 16, fill }, text),
    )
  }
  const rows = packRows(bands, (last, next) => endOf(last) <= x(next.start))
  return { name, rowHeight: 21, rows: rows.map((row) => row.map(draw)) }
}

function clientLane(client: string, bars: readonly Bar[], scale: Scale): Lane {
  const rows = packRows(bars, (last, next) => last.end < next.start).map((row) =>
    row.map((bar, i) => drawBar(bar, scale.x(row[i + 1]?.start ?? Infinity), scale)),
  )
  return { name: clientName(client), rowHeight: 33, rows }
}

function drawBar(bar: Bar, labelEnd: number, scale: Scale): Shape {
  const { x, left, right } = scale
  const { source, isContradicting, isOrigin = false, point } = bar
  const [start, end] = [x(bar.start), x(bar.end)]
  const { text: fill, ...paint } = paintOf(bar)
  const label = labelOf(source, scale)
  const room = labelEnd - start - 4
  const text = clip(label, room) === label ? label : clipValue(labelOf(source, scale, true), room)
  const box = { x: start, width: end - start }
  const hasPoint = point !== null && x(point) > left && x(point) < right
  const dot = { cy: 25, r: 5, fill: 'var(--ok)', stroke: 'var(--surface)', strokeWidth: 1.5 }
  return shape(
    'g',
    {
      'data-operation': bar.index,
      'data-contradicting': String(isContradicting),
      ...(isOrigin && { 'data-origin': 'true' }),
    },
    shape('title', {}, `${clientName(source.client)}: ${label}`),
    shape('rect', { ...box, height: 33, fillOpacity: 0 }),
    source.response === null && source.failure === undefined
      ? shape('path', {
          d: `M${start} 25H${end}`,
          stroke: 'var(--border)',
          strokeWidth: 3,
          strokeDasharray: '6 4',
        })
      : shape('rect', { ...box, y: 21, height: 8, rx: 2, ...paint }),
    shape(
      'text',
      {
        x: start,
        y: 15,
        fill,
        fontFamily: 'var(--mono)',
        fontWeight: isContradicting || isOrigin ? 600 : 400,
      },
      text,
    ),
    ...(hasPoint ? [shape('circle', { cx: x(point), ...dot })] : []),
  )
}

function paintOf({ source, isContradicting, isOrigin }: Bar) {
  if (isContradicting) return { text: 'var(--bad)', fill: 'var(--bad)', stroke: 'var(--bad)' }
  const paint =
    source.failure === undefined
      ? { text: 'var(--text)', fill: 'var(--link)', stroke: 'var(--border)' }
      : { text: 'var(--muted)', fill: 'var(--surface)', stroke: 'var(--link)' }
  return isOrigin === true ? { ...paint, text: 'var(--warn)', stroke: 'var(--warn)' } : paint
}

export function labelOf(
  { operation, response, failure }: HistoryOperation,
  { isRegister }: Pick<Scale, 'isRegister'>,
  isTight = false,
): string {
  const short = withTexts(operation, showText)
  const inFull = isTight && short.type === 'get' ? short.key : operationLabel(short)
  const asked = isRegister ? registerLabel(short) : inFull
  if (failure !== undefined) return isTight ? asked : `${asked}, failed`
  if (response === null) return isTight && isRegister ? asked : `${asked}, no answer`
  const { seen } = response
  const isPlain = seen.type === 'kind' || overwrites(operation) || operation.type === 'cas'
  if (isPlain && kindOf(seen) === 'ok') return asked
  const kind = kindOf(seen)
  // A mismatch is told with the value that was found.
  const answer =
    kind === 'ok' || kind === 'mismatch' ? describeSeen(seen, 'absent') : failures[kind]
  return `${asked}${isTight ? '→' : ' → '}${answer}`
}

function operationLabel(operation: Operation): string {
  if (operation.type === 'append') return `append ${operation.value} to ${operation.key}`
  if (operation.type !== 'cas') return describeOperation(operation)
  return `${operation.key}=${operation.value} if ${operation.expected ?? 'absent'}`
}

function registerLabel(operation: Operation): string {
  if (operation.type === 'cas') return `cas ${operation.expected ?? 'absent'}→${operation.value}`
  if (operation.type === 'get') return 'read'
  if (operation.type === 'put') return `put ${operation.value}`
  return 'delete'
}

/** The same as `clip`, but no number is cut into another: `x=199` becomes `x=…`. */
function clipValue(text: string, width: number): string {
  const clipped = clip(text, width)
  return clipped === text ? text : clipped.replace(/\d+…$/, '…')
}

function clip(text: string, width: number): string {
  const length = Math.floor(width / charWidth)
  return text.length > length && length < 4 ? '' : ellipsize(text, length, length - 1)
}
