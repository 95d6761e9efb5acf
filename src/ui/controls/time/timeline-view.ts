import { bisect } from '../../../core/lib/bisect'
import { lastMarkedEvent, minQuietEvents } from '../../../playground/story/timeline/quiet'
import type { Timeline } from '../../../playground/story/timeline/timeline-data'
import { slice } from '../../../core/lib/persistent-list'

/**
 * The visible part of the timeline, in places. Each event takes one place, but a quiet stretch takes only
 * `minQuietEvents` places, however long it is.
 */
export interface View {
  readonly from: number
  readonly to: number
  readonly folds: readonly Fold[]
}

/** A quiet stretch of a run. The first and last event are included. */
export interface Fold {
  readonly from: number
  readonly to: number
  /** The place of its first event. */
  readonly place: number
}

/** A shorter run doesn't fill the width, so that it doesn't seem to jump while it grows. */
const leastSpan = 40
/** How much one press of the zoom button changes the span. */
const zoomFactor = 4
/** The view moves along when the shown event is nearer to an edge than this part of the span. */
const margin = 0.1

/** The quiet stretches of a run in order, including the current one. */
export function foldsOf(timeline: Timeline): readonly Fold[] {
  const { quiets, last } = timeline
  const over = slice(quiets, 0, quiets.size).map(({ from, event }) => ({ from, to: event }))
  const news = lastMarkedEvent(timeline)
  const all = last.event - news > minQuietEvents ? [...over, { from: news, to: last.event }] : over
  let saved = 0
  return all.map(({ from, to }) => {
    const fold = { from, to, place: from - saved }
    saved += to - from - minQuietEvents
    return fold
  })
}

/** The place of an event. */
export function foldedPosition(folds: readonly Fold[], event: number): number {
  const fold = lastWhere(folds, ({ from }) => from <= event)
  if (fold === undefined) return event
  const { from, to, place } = fold
  return event < to
    ? place + ((event - from) / (to - from)) * minQuietEvents
    : place + minQuietEvents + event - to
}

/** The event at a place. It is a fraction between two events. */
export function eventOf(folds: readonly Fold[], place: number): number {
  const fold = lastWhere(folds, (each) => each.place <= place)
  if (fold === undefined) return place
  const { from, to } = fold
  const along = place - fold.place
  return along < minQuietEvents
    ? from + (along / minQuietEvents) * (to - from)
    : to + along - minQuietEvents
}

/** The last quiet stretch for which `holds` is true. It must be true for all before it. */
function lastWhere(folds: readonly Fold[], holds: (fold: Fold) => boolean): Fold | undefined {
  const end = bisect(0, folds.length, (i) => folds[i] === undefined || !holds(folds[i]))
  return folds[end - 1]
}

/**
 * The visible part at a zoom level, where 0 shows the whole run. It stays close to the part that was visible
 * before.
 */
export function viewOf(
  run: { readonly first: number; readonly last: number },
  zoom: number,
  place: number,
  before: Pick<View, 'from' | 'to'> | null,
): Pick<View, 'from' | 'to'> {
  const whole = Math.max(leastSpan, run.last - run.first)
  const span = spanOf(whole, zoom)
  if (span >= whole) return { from: run.first, to: run.first + whole }
  const isSame = before !== null && before.to - before.from === span
  const room = span * margin
  const stays = isSame && place >= before.from + room && place <= before.to - room
  const middle = stays ? before.from : Math.round(place - span / 2)
  const from = Math.min(Math.max(run.first, middle), Math.max(run.first, run.last - span))
  return { from, to: from + span }
}

/** The highest useful zoom level. */
export function maxZoom(length: number): number {
  return Math.max(0, Math.ceil(Math.log(length / leastSpan) / Math.log(zoomFactor)))
}

/** The position of an event, in pixels from the left end. */
export function xOf({ from, to, folds }: View, width: number, event: number): number {
  return Math.round(((foldedPosition(folds, event) - from) / (to - from)) * width * 10) / 10
}

/** The event at a position. */
export function eventAtX(view: View, width: number, x: number): number {
  return Math.round(exactEventAtX(view, width, Math.min(Math.max(0, x), width)))
}

/** The same as a fraction, and also for positions outside the view. */
export function exactEventAtX({ from, to, folds }: View, width: number, x: number): number {
  return eventOf(folds, from + (x / width) * (to - from))
}

/** The first and last visible event. */
export function eventsIn({ from, to, folds }: View): {
  readonly first: number
  readonly last: number
} {
  return { first: Math.ceil(eventOf(folds, from)), last: Math.floor(eventOf(folds, to)) }
}

/** Round event numbers for the axis, far enough apart for their labels. Quiet stretches have none. */
export function axisEvents(view: View, width: number, labelWidth: number): number[] {
  const { from, to, folds } = view
  const wanted = Math.max(1, ((to - from) * labelWidth) / width)
  const power = 10 ** Math.floor(Math.log10(wanted))
  const step = [1, 2, 5, 10].map((n) => n * power).find((n) => n >= wanted) ?? wanted
  const { first, last } = eventsIn(view)
  const found: number[] = []
  const add = (begin: number, end: number) => {
    for (let event = Math.ceil(begin / step) * step; event <= end; event += step) {
      const before = found.at(-1)
      const room =
        before === undefined ? Infinity : xOf(view, width, event) - xOf(view, width, before)
      if (room >= labelWidth) found.push(event)
    }
  }
  let begin = first
  for (const fold of folds) {
    if (fold.to < first || fold.from > last) continue
    add(begin, fold.from)
    begin = fold.to
  }
  add(begin, last)
  return found
}

function spanOf(whole: number, zoom: number): number {
  if (zoom <= 0) return whole
  return Math.max(leastSpan, Math.round(whole / zoomFactor ** zoom))
}
