import { between, countThrough } from '../../../../playground/story/timeline/event-list'
import type { TimelineMark, Stretch } from '../../../../playground/story/timeline/mark'
import { atOf } from '../../../../playground/story/timeline/milestones'
import { minGapEvents } from '../../../../playground/story/timeline/quiet'
import type { Timeline } from '../../../../playground/story/timeline/timeline-data'
import { grouped } from '../../../../core/explain/words'
import { at, emptyList, slice, type List } from '../../../../core/lib/persistent-list'
import { chipWidth, tintOf as usualTintOf } from '../../../../ui/parts/server/server-view'
import {
  axisEvents,
  eventsIn,
  exactEventAtX,
  xOf,
  eventAtX,
  type View,
} from '../../../../ui/controls/time/timeline-view'

/** The timeline as rectangles: a row for each server, the role by height, the term by colour. */
interface TimelinePicture {
  readonly rows: readonly Row[]
  readonly cuts: readonly { readonly x: number; readonly width: number }[]
  /** Where clients sent commands and where leaders committed entries, at most one mark a pixel. */
  readonly asks: readonly number[]
  readonly commits: readonly number[]
  /** Where the user changed something else. */
  readonly notes: readonly number[]
  readonly violations: readonly { readonly x: number; readonly invariant: string }[]
  readonly ticks: readonly Tick[]
  /** Where a quiet stretch is drawn shorter than it was. */
  readonly breaks: readonly number[]
}

export interface Row {
  readonly id: string
  readonly bars: readonly Bar[]
  readonly chips: readonly Chip[]
  /** Where the server crashed, where it restarted, and where it overwrote entries. */
  readonly crashes: readonly number[]
  readonly restarts: readonly number[]
  readonly truncations: readonly number[]
}

interface Tick {
  readonly x: number
  /** The event's number, such as `40`. */
  readonly text: string
  /** The world time of the event, such as `1.34 s`. */
  readonly time: string
}

export function drawTimeline(
  timeline: Timeline,
  servers: readonly string[],
  view: View,
  width: number,
  tintOf = usualTintOf,
): TimelinePicture {
  const x = (event: number) => xOf(view, width, event)
  const end = Math.min(width, x(timeline.last.event))
  const marks = drawMarks(timeline, view, width)
  const seen = eventsIn(view)
  return {
    rows: servers.map((id) => ({
      id,
      ...drawLane(timeline.lanes[id] ?? emptyList(), view, timeline.last.event, width, tintOf),
      crashes: marks.of('crash', id),
      restarts: marks.of('restart', id),
      truncations: marks.of('truncation', id),
    })),
    cuts: drawCuts(timeline, view, width, end),
    asks: drawTicks(timeline.asked, view, width),
    commits: drawTicks(timeline.commits, view, width),
    notes: marks.of('note', ''),
    violations: timeline.violations
      .filter(({ event }) => event >= seen.first && event <= seen.last)
      .map(({ event, invariant }) => ({ x: x(event), invariant })),
    ticks: axisEvents(view, width, 120).map((event) => ({
      x: x(event),
      text: grouped(event),
      time: event > timeline.last.event ? '' : timeText(atOf(timeline, event)),
    })),
    breaks: drawBreaks(view, width),
  }
}

/** A short text for a world time, such as `1.34 s` or `2:05`. Empty for NaN, an unknown time. */
export function timeText(micros: number): string {
  if (Number.isNaN(micros)) return ''
  const seconds = micros / 1_000_000
  if (seconds < 60) return `${Number(seconds.toFixed(2))} s`
  return `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, '0')}`
}

function drawCuts(
  { cuts }: Timeline,
  view: View,
  width: number,
  end: number,
): TimelinePicture['cuts'] {
  const drawn: { x: number; width: number }[] = []
  const seen = eventsIn(view)
  const last = countThrough(cuts, seen.last)
  for (let i = Math.max(0, countThrough(cuts, seen.first) - 1); i < last; i++) {
    const stretch = at(cuts, i)
    if (stretch === undefined || stretch.links.length === 0) continue
    const next = at(cuts, i + 1)
    const left = Math.max(0, xOf(view, width, stretch.event))
    const right = next === undefined ? end : Math.min(end, xOf(view, width, next.event))
    const before = drawn.at(-1)
    if (before !== undefined && left <= before.x + before.width)
      drawn[drawn.length - 1] = { x: before.x, width: Math.max(before.width, right - before.x) }
    else drawn.push({ x: left, width: Math.max(1, right - left) })
  }
  return drawn
}

/** The positions of the events in a list, at most one every two pixels. */
function drawTicks(list: List<number>, view: View, width: number): readonly number[] {
  const drawn: number[] = []
  const { first, last } = eventsIn(view)
  let next = -Infinity
  for (const event of between(list, first, last)) {
    if (event < next) continue
    const x = xOf(view, width, event)
    drawn.push(x)
    next = exactEventAtX(view, width, x + 2)
  }
  return drawn
}

/** More gaps than this would hide the lanes. */
const mostBreaks = 6

/** The quiet stretches in view that are wide enough for a gap. None if there are too many. */
function drawBreaks(view: View, width: number): readonly number[] {
  const drawn: number[] = []
  for (const { from, to } of view.folds) {
    if (to - from < minGapEvents) continue
    const x = xOf(view, width, (from + to) / 2)
    if (x > 0 && x < width && x - (drawn.at(-1) ?? -Infinity) >= 16) drawn.push(x)
  }
  return drawn.length > mostBreaks ? [] : drawn
}

type Drawn = 'crash' | 'restart' | 'truncation' | 'note'

/** The user's changes and faults, at most one every two pixels. */
function drawMarks({ marks }: Timeline, view: View, width: number) {
  const found = new Map<string, number[]>()
  const { first, last } = eventsIn(view)
  for (const mark of between(marks, first, last)) {
    const drawn = drawnAs(mark)
    if (drawn === null) continue
    const key = `${drawn} ${'server' in mark ? mark.server : ''}`
    const x = xOf(view, width, mark.event)
    const places = found.get(key)
    if (places === undefined) found.set(key, [x])
    else if (x - (places.at(-1) ?? -Infinity) >= 2) places.push(x)
  }
  return { of: (what: Drawn, server: string) => found.get(`${what} ${server}`) ?? [] }
}

function drawnAs(mark: TimelineMark): Drawn | null {
  if (mark.type === 'note' || mark.type === 'truncation') return mark.type
  if (mark.type !== 'role') return null
  return mark.role === 'down' ? 'crash' : mark.was === 'down' ? 'restart' : null
}

export interface Bar {
  readonly x: number
  readonly width: number
  readonly role: Exclude<Stretch['role'], 'down'>
  readonly tint: number
}

interface Chip {
  readonly x: number
  readonly term: number
  readonly tint: number
}

/** One server's states as rectangles, and a number where a leader's term begins, if there is room. */
function drawLane(
  lane: List<Stretch>,
  view: View,
  last: number,
  width: number,
  tintOf: typeof usualTintOf,
): { readonly bars: readonly Bar[]; readonly chips: readonly Chip[] } {
  const bars: Bar[] = []
  const chips: Chip[] = []
  const end = Math.min(width, xOf(view, width, last))
  const seen = inView(lane, view, width)
  for (const [i, { event, role, term }] of seen.entries()) {
    const next = seen[i + 1]
    const left = Math.max(0, xOf(view, width, event))
    const right = next === undefined ? end : Math.min(end, xOf(view, width, next.event))
    if (role === 'down' || right <= left) continue
    const tint = tintOf(term)
    bars.push({ x: left, width: right - left, role, tint })
    const room = left - (chips.at(-1)?.x ?? -Infinity)
    if (role === 'leader' && room > chipWidth(term) + 2) chips.push({ x: left, term, tint })
  }
  return { bars, chips }
}

/** The states that are visible. If there are more than pixels, one for each pixel. */
function inView(lane: List<Stretch>, view: View, width: number): readonly Stretch[] {
  const range = eventsIn(view)
  const first = Math.max(0, countThrough(lane, range.first) - 1)
  const all = slice(lane, first, countThrough(lane, range.last))
  if (all.length <= width) return all
  const seen: Stretch[] = []
  let i = 0
  for (let x = 0; x <= width; x++) {
    const event = eventAtX(view, width, x)
    while ((all[i + 1]?.event ?? Infinity) <= event) i++
    const stretch = all[i]
    if (stretch !== undefined && stretch !== seen.at(-1)) seen.push(stretch)
  }
  return seen
}
