import { minGapEvents } from '../../../playground/story/timeline/quiet'
import type { Stretch } from '../../../playground/story/timeline/mark'
import type { Diagram, DrawnLine, Lane, Point, Standing } from './space-time'
import { standing, type Lit } from './space-time-cone'

/** The visible part of the diagram, and its size. */
export interface View {
  /** Whether the lanes are columns and events go downwards, for a narrow screen. */
  readonly isDown: boolean
  readonly width: number
  readonly height: number
  /** The first visible column, and the number of columns. */
  readonly from: number
  readonly columns: number
  /** The largest distance between two lanes. */
  readonly maxGap?: number
}

/** Positions in pixels: `t` along the events, `u` across the lanes. */
export interface Layout {
  readonly isDown: boolean
  /** Where the lanes begin and end. */
  readonly begin: number
  readonly end: number
  /** The distance between two events, and between two lanes. */
  readonly pitch: number
  readonly gap: number
  readonly lanes: readonly LaneAt[]
  readonly points: readonly PointAt[]
  readonly lines: readonly LineAt[]
  readonly ticks: readonly { readonly t: number; readonly event: number }[]
  /** Where many events between two points are left out. */
  readonly breaks: readonly number[]
}

interface LaneAt {
  readonly lane: Lane
  readonly u: number
  readonly bars: readonly Bar[]
}

export interface Bar extends Stretch {
  readonly t: number
  readonly length: number
}

export interface PointAt extends At {
  readonly point: Point
  readonly standing: Standing
}

export interface LineAt {
  readonly line: DrawnLine
  readonly from: At
  /** The end of the line. For a message that was not received it is half a lane away. */
  readonly to: At
  readonly standing: Standing
}

export interface At {
  readonly t: number
  readonly u: number
}

/** Space for the names of the lanes and the numbers of events. */
export const margin = {
  across: { begin: 58, end: 12, before: 42, after: 24 },
  down: { begin: 44, end: 14, before: 58, after: 26 },
}

/** The breadth at which the lanes have room for their names, and across also for a label between two of them. */
export function leastBreadth(lanes: number, isDown: boolean): number {
  const { before, after } = isDown ? margin.down : margin.across
  return before + after + Math.max(0, lanes - 1) * (isDown ? 28 : 30)
}

export function layOut(model: Diagram, view: View, lit: Lit | null): Layout {
  const { isDown, from, columns } = view
  const room = isDown ? margin.down : margin.across
  const [length, breadth] = isDown ? [view.height, view.width] : [view.width, view.height]
  // The margin has room for names of two letters.
  const letters = Math.max(2, ...model.lanes.map(({ name = '' }) => name.length))
  const begin = room.begin + (isDown ? 0 : 8 * (letters - 2))
  const end = Math.max(begin + 1, length - room.end)
  const pitch = (end - begin) / columns
  const t = (column: number) => begin + (column - from + 0.5) * pitch
  const { lanes, points } = model
  const gap = Math.min(
    view.maxGap ?? 72,
    (breadth - room.before - room.after) / Math.max(1, lanes.length - 1),
  )
  const places = new Map(lanes.map(({ id }, i) => [id, room.before + i * gap]))
  const u = (lane: string) => places.get(lane) ?? 0
  const columnOf = columnsOf(points)
  const tOf = (event: number) => t(columnOf(event))
  const isSeen = (column: number) => column > from - 1 && column < from + columns
  const pointAt = (point: Point, column: number): PointAt => ({
    point,
    t: t(column),
    u: u(point.lane),
    standing: point.standing ?? standing(point.events, lit),
  })
  return {
    isDown,
    begin,
    end,
    pitch,
    gap,
    lanes: lanes.map((lane) => ({ lane, u: u(lane.id), bars: barsOf(lane, tOf, begin, end) })),
    points: points.flatMap((point, column) => (isSeen(column) ? [pointAt(point, column)] : [])),
    lines: linesOf(model.lines, { tOf, u, before: t(-1), pitch, gap }, lit).filter(
      (line) => line.to.t >= begin && line.from.t <= end,
    ),
    ticks: ticksOf(points, view, pitch).map((column) => ({
      t: t(column),
      event: points[column]?.event ?? 0,
    })),
    breaks: points.flatMap(({ event }, column) => {
      const before = points[column - 1]?.events.at(-1) ?? event
      return isSeen(column) && event - before >= minGapEvents ? [t(column - 0.5)] : []
    }),
  }
}

/** Finds the column of an event. An event that is not shown lies between two columns. */
export function columnsOf(points: readonly Point[]): (event: number) => number {
  const known = new Map(points.flatMap(({ events }, i) => events.map((event) => [event, i])))
  return (event) => known.get(event) ?? points.findLastIndex((each) => each.event <= event) + 0.5
}

function barsOf(
  { stretches }: Lane,
  at: (event: number) => number,
  begin: number,
  end: number,
): readonly Bar[] {
  return stretches.flatMap((stretch, i) => {
    const next = stretches[i + 1]
    const left = Math.max(begin, i === 0 ? begin : at(stretch.event))
    const right = Math.min(end, next === undefined ? end : at(next.event))
    return right > left ? [{ ...stretch, t: left, length: right - left }] : []
  })
}

interface Scale extends Pick<Layout, 'pitch' | 'gap'> {
  /** Positions of an event and of a lane. */
  readonly tOf: (event: number) => number
  readonly u: (lane: string) => number
  /** The start of lines for messages that were sent before the first event. */
  readonly before: number
}

function linesOf(
  lines: readonly DrawnLine[],
  { tOf, u, before, pitch, gap }: Scale,
  lit: Lit | null,
): readonly LineAt[] {
  /** How many messages of an event have ended on the way in a direction. Each goes further than the one before. */
  const stubs = new Map<string, number>()
  return lines
    .filter(
      ({ sent, received, fate }) => sent !== null || received !== null || fate.type === 'held',
    )
    .map((line) => {
      const { sent, received } = line
      const [fromU, toU] = [u(line.fromLane), u(line.toLane)]
      const from = { t: sent === null ? before : tOf(sent), u: fromU }
      const its = line.standing ?? lineStanding(line, lit)
      if (received !== null) return { line, from, to: { t: tOf(received), u: toU }, standing: its }
      const way = Math.sign(toU - fromU)
      const key = `${sent} ${way}`
      const others = stubs.get(key) ?? 0
      stubs.set(key, others + 1)
      const along = Math.min(18, Math.max(7, pitch)) + others * 9
      return { line, from, to: { t: from.t + along, u: fromU + (way * gap) / 2 }, standing: its }
    })
}

/** A message belongs to the past if its receipt does, and to the future if its sending does. */
function lineStanding({ id, sent, received }: DrawnLine, lit: Lit | null): Standing {
  if (lit === null) return 'plain'
  if (id === lit.message) return 'picked'
  if (sent === null || received === null) return 'far'
  const { first, last, past, future } = lit
  if (past.has(sent) && (past.has(received) || received === first)) return 'past'
  return future.has(received) && (future.has(sent) || sent === last) ? 'future' : 'far'
}

/** The columns that get a number, far enough apart for the text. */
function ticksOf(
  points: readonly Point[],
  { from, columns, isDown }: View,
  pitch: number,
): readonly number[] {
  const widest = String(points.at(-1)?.event ?? 0).length * 7.4 + 18
  const step = Math.max(1, Math.ceil((isDown ? 44 : widest) / pitch))
  const first = Math.max(0, Math.ceil(from / step) * step)
  const last = Math.min(points.length - 1, Math.floor(from + columns - 1))
  const length = Math.max(0, Math.floor((last - first) / step) + 1)
  return Array.from({ length }, (_, i) => first + i * step)
}
