import { memo, type ComponentType } from 'react'

import { markWords } from '../../../../playground/story/timeline/mark'
import { atOf } from '../../../../playground/story/timeline/milestones'
import { quietAt } from '../../../../playground/story/timeline/quiet'
import type { Timeline } from '../../../../playground/story/timeline/timeline-data'
import { grouped } from '../../../../core/explain/words'
import type { EventPlayer } from '../../../../ui/controls/time/player'
import { useTintOf } from '../../../../ui/parts/picture-context'
import styles from './Timeline.module.css'
import { chipWidth } from '../../../../ui/parts/server/server-view'
import { drawTimeline, timeText, type Row, type Bar } from './timeline-picture'
import { eventAtX, xOf, type View } from '../../../../ui/controls/time/timeline-view'
import { markNear } from './use-timeline-drag'

interface TimelinePictureProps {
  readonly timeline: Timeline
  readonly servers: readonly string[]
  readonly view: View
  readonly width: number
  /** The distance between two lanes. */
  readonly pitch: number
}

/** The width of a letter of the axis. A label that would be cut off is left out. */
const letter = 7.3
/** The height above the lanes, for marks of commands, cuts and commits. */
const top = 13

/**
 * The picture behind the slider. It is hidden from screen readers, because the slider's value and the list of
 * events say the same.
 */
export const TimelinePicture = memo(function TimelinePicture({
  timeline,
  servers,
  view,
  width,
  pitch,
}: TimelinePictureProps) {
  const picture = drawTimeline(timeline, servers, view, width, useTintOf())
  const bottom = top + servers.length * pitch
  const layer = (Part: ComponentType<TimelineLaneProps>) =>
    picture.rows.map((row, i) => (
      <g key={row.id} transform={`translate(0 ${top + (i + 0.5) * pitch})`}>
        <Part row={row} height={Math.min(10, pitch - 2)} />
      </g>
    ))
  return (
    <svg width={width} height={bottom + 15} className={styles.picture} aria-hidden="true">
      {picture.ticks.map(({ x, text, time }) => (
        <g key={text} data-axis transform={`translate(${x} 0)`}>
          <path className={styles.grid} d={`M0 ${top}V${bottom}`} />
          {x <= width - (text.length + 3 + time.length) * letter && (
            <text className={styles.axis} x="0" y={bottom + 12}>
              {text}
              <tspan className={styles.time}>{time === '' ? '' : ` (${time})`}</tspan>
            </text>
          )}
        </g>
      ))}
      {picture.violations.map(({ x, invariant }) => (
        <g key={`${x} ${invariant}`} transform={`translate(${x} 0)`}>
          <path className={styles.violation} d={`M-3 0h6V${bottom}h-6z`} />
          <path className={styles.crash} d="M-4 2l8 8m0-8l-8 8" />
        </g>
      ))}
      <path className={styles.ask} d={picture.asks.map((x) => `M${x} 0v4`).join('')} />
      <path className={styles.commit} d={picture.commits.map((x) => `M${x} 9v4`).join('')} />
      {picture.cuts.map(({ x, width: length }) => (
        <path key={x} className={styles.cut} d={`M${x} 6.5h${length}`} />
      ))}
      {picture.notes.map((x) => (
        <circle key={x} className={styles.note} cx={x} cy="6.5" r="2.5" />
      ))}
      {layer(TimelineLane)}
      {picture.breaks.map((x) => (
        <g key={x} className={styles.break} transform={`translate(${x} 0)`}>
          <path className={styles.gap} d={`M-6 ${bottom}L0 ${top - 2}h6L0 ${bottom}z`} />
          <path d={`M-6 ${bottom}L0 ${top - 2}M0 ${bottom}L6 ${top - 2}`} />
        </g>
      ))}
      {layer(LaneLabels)}
    </svg>
  )
})

interface TimelineHoverProps {
  readonly player: EventPlayer
  readonly view: View
  readonly width: number
  readonly x: number
}

/** Shows the event that a click would go to. */
export function TimelineHover({
  player: { timeline, numberOf },
  view,
  width,
  x,
}: TimelineHoverProps) {
  const mark = markNear(timeline, view, width, x)
  const event = Math.min(mark?.event ?? eventAtX(view, width, x), timeline.last.event)
  const place = xOf(view, width, event)
  const isQuiet = mark === null && quietAt(timeline, event) !== null
  const words = mark !== null ? `: ${markWords(mark)}` : isQuiet ? ': only heartbeats' : ''
  const isLeft = place > width / 2
  return (
    <div
      className={styles.hover}
      style={{ transform: `translateX(${place}px)` }}
      aria-hidden="true"
    >
      <span data-left={isLeft}>
        {[grouped(numberOf(event)), timeText(atOf(timeline, event))].filter(Boolean).join(', ')}
        {words}
      </span>
    </div>
  )
}

interface TimelineLaneProps {
  readonly row: Row
  readonly height: number
}

/** One server's lane, around y = 0. Bars of a kind share one path, because a long run has thousands of them. */
function TimelineLane({ row, height }: TimelineLaneProps) {
  const half = height / 2
  const { bars, restarts, truncations } = row
  return (
    <>
      {[...kinds(bars)].map(([kind, same]) => (
        <g key={kind} data-tint={same[0]?.tint}>
          <path
            className={styles.bar}
            d={same.map((bar) => rectangle(bar, bar.role === 'follower' ? 2 : half)).join('')}
          />
          {same[0]?.role !== 'follower' && (
            <path
              className={styles.edge}
              data-shape={same[0]?.role}
              d={same
                .map(({ x, width }) => `M${x} ${-half}h${width}M${x} ${half}h${width}`)
                .join('')}
            />
          )}
        </g>
      ))}
      <path
        className={styles.restart}
        d={restarts.map((x) => `M${x} ${-half}v${height}`).join('')}
      />
      <path
        className={styles.truncation}
        d={truncations.map((x) => `M${x - 2.5} ${half}l5 ${-height}`).join('')}
      />
    </>
  )
}

/** The numbers of a lane's terms, and its crashes. They are drawn last, so that nothing covers them. */
function LaneLabels({ row: { chips, crashes }, height }: TimelineLaneProps) {
  return (
    <>
      {height >= 9 &&
        chips.map(({ x, term, tint }) => (
          <g key={x} className={styles.chip} data-tint={tint} transform={`translate(${x} -7)`}>
            <rect width={chipWidth(term)} height="14" rx="2" />
            <text x={chipWidth(term) / 2} y="10.6">
              {term}
            </text>
          </g>
        ))}
      <path className={styles.crash} d={crashes.map((x) => `M${x - 3} -3l6 6m0-6l-6 6`).join('')} />
    </>
  )
}

function kinds(bars: readonly Bar[]): ReadonlyMap<string, readonly Bar[]> {
  const found = new Map<string, Bar[]>()
  for (const bar of bars) {
    const kind = `${bar.role} ${bar.tint}`
    const same = found.get(kind)
    if (same === undefined) found.set(kind, [bar])
    else same.push(bar)
  }
  return found
}

function rectangle({ x, width }: Bar, half: number): string {
  return `M${x} ${-half}h${width}v${2 * half}h${-width}z`
}
