import { useState } from 'react'

import { describeStep, shortNames } from '../../judge/trace-run/trace-words'
import { grouped } from '../../core/explain/words'
import { Icon } from '../parts/Icon'
import { useMedia } from '../parts/use-media'
import { useSize } from '../parts/use-size'
import { NumberField } from '../controls/time/NumberField'
import { TransportIcon } from '../controls/time/TransportIcon'
import { TimelineLabels, TimelineZoom, useTimelineView } from '../controls/time/Timeline'
import timelineStyles from '../controls/time/Timeline.module.css'
import { TimelineHover, TimelinePicture } from '../controls/time/TimelinePicture'
import barStyles from '../controls/time/Transport.module.css'
import { xOf } from '../controls/time/timeline-view'
import { useDrag } from '../controls/time/use-timeline-slider'
import styles from './Trace.module.css'
import { placeName, type Cursor, type CursorProps } from './use-cursor'

const buttons = [
  ['previousMilestone', 'Previous', 'Shift ←'],
  ['previous', 'Previous', '←'],
  ['next', 'Next', '→'],
  ['nextMilestone', 'Next', 'Shift →'],
] as const

/** The buttons and the timeline that move through a trace. */
export function TraceTimeBar({ cursor }: CursorProps) {
  const { run, timeline, step, current, scale, goTo, move } = cursor
  const { unit, numberOf } = scale
  const nounOf = (to: string) =>
    to.endsWith('Milestone') ? 'milestone' : unit === 'line' ? 'event' : unit
  const [forbidden] = timeline.violations
  return (
    <footer className={`${barStyles.footer} ${styles.footer}`}>
      <div className={styles.transport}>
        <div className={barStyles.moves}>
          {buttons.map(([to, way, key]) => (
            <button
              key={to}
              type="button"
              className={barStyles.move}
              aria-label={`${way} ${nounOf(to)}`}
              title={`${way} ${nounOf(to)} (${key})`}
              disabled={current.some((each) => each === run.steps.at(way === 'Next' ? -1 : 0))}
              onClick={() => move(to)}
            >
              <TransportIcon name={to} />
            </button>
          ))}
        </div>
        <span className="muted">{unit}</span>
        <NumberField
          label={`Go to ${unit}`}
          value={numberOf(step.event)}
          onSubmit={(number) => goTo(scale.eventOf(number))}
        >
          <span className={barStyles.of}>of {grouped(scale.last)}</span>
        </NumberField>
        <p role="status">{describeStep(current[0] ?? step)}</p>
        {forbidden !== undefined && !current.some(({ event }) => event === forbidden.event) && (
          <button
            type="button"
            className={barStyles.error}
            title={unit === 'line' ? 'Go to the forbidden line' : 'Go to the failure'}
            onClick={() => goTo(forbidden.event)}
          >
            <Icon name="bad" /> Go to {numberOf(forbidden.event)}
          </button>
        )}
      </div>
      <Track cursor={cursor} />
    </footer>
  )
}

function Track({ cursor }: CursorProps) {
  const { run, timeline, step, scale } = cursor
  const { servers } = run
  const { event } = step
  const [track, size] = useSize<HTMLDivElement>()
  const width = size?.width ?? 0
  const { view, zoom, nearest, setZoom, props, hover } = useSlider(cursor, width)
  const isByLine = scale.unit === 'line'
  const isTight = useMedia('(max-width: 599px), (max-height: 499px)') || !isByLine
  const pitch = pitchOf(servers.length, isTight)
  const bottom = 13 + servers.length * pitch
  const at = (place: number) => {
    const x = xOf(view, width, place)
    return {
      hidden: x < 0 || x > width,
      style: { height: bottom, transform: `translateX(${x}px)` },
    }
  }
  return (
    <div
      className={timelineStyles.timeline}
      style={{ height: bottom + 15, ...(isTight && { gridTemplateColumns: '100%' }) }}
    >
      {!isTight && (
        <TimelineLabels servers={shortNames(servers, 5)} pitch={pitch} selected={null} />
      )}
      <div
        ref={track}
        className={timelineStyles.track}
        role="slider"
        tabIndex={0}
        aria-label="Timeline"
        aria-valuemin={scale.numberOf(timeline.first.event)}
        aria-valuemax={scale.numberOf(timeline.last.event)}
        aria-valuenow={scale.numberOf(event)}
        aria-valuetext={placeName(scale, event)}
        {...props}
      >
        {width > 0 && (
          <TimelinePicture
            timeline={timeline}
            servers={servers}
            view={view}
            width={width}
            pitch={pitch}
          />
        )}
        {run.steps
          .filter(({ mark }) => mark === 'proof')
          .map((each) => (
            <div key={each.event} className={styles.proofTick} {...at(each.event)} />
          ))}
        <div
          className={`${timelineStyles.playhead} ${styles.playhead}`}
          data-mark={step.mark ?? 'current'}
          {...at(event)}
        />
        {hover !== null && isByLine && (
          <TimelineHover timeline={timeline} view={view} width={width} x={hover} />
        )}
      </div>
      {!isTight && <TimelineZoom zoom={zoom} nearest={nearest} onZoom={setZoom} />}
    </div>
  )
}

/** The distance between two lanes. */
function pitchOf(lanes: number, isTight: boolean): number {
  if (isTight) return Math.max(3, Math.min(7, 22 / lanes))
  return lanes <= 5 ? 13 : lanes <= 7 ? 11 : 6
}

function useSlider({ timeline, step: { event }, goTo }: Cursor, width: number) {
  const [isDragging, setDragging] = useState(false)
  const { view, zoom, nearest, setZoom } = useTimelineView(timeline, event, isDragging)
  const shown = { event, earliest: timeline.first.event, last: timeline.last.event, isLive: false }
  const drag = (isDown: boolean) => (to: number) => {
    setDragging(isDown)
    goTo(to)
  }
  const { props, hover } = useDrag(
    { timeline, view, width, shown },
    { at: null, to: drag(true), letGo: drag(false) },
  )
  return { view, zoom, nearest, setZoom, props, hover }
}
