import { useMemo, useState } from 'react'

import type { Timeline } from '../../../../playground/story/timeline/timeline-data'
import { Icon } from '../../../../ui/parts/Icon'
import { useSize } from '../../../../ui/parts/use-size'
import { Tool } from '../../../../ui/picture/tools/Tool'
import type { EventPlayer } from '../../../../ui/controls/time/player'
import styles from './Timeline.module.css'
import { TimelinePicture, TimelineHover } from './TimelinePicture'
import {
  foldsOf,
  maxZoom,
  foldedPosition,
  viewOf,
  xOf,
  type View,
} from '../../../../ui/controls/time/timeline-view'
import { sliderKeys } from '../../../../ui/controls/time/use-move-keys'
import { useTimelineDrag } from './use-timeline-drag'

interface TimelineSliderProps {
  readonly player: EventPlayer
  /** The servers' names, if their own are too long. */
  readonly names?: readonly string[]
  /** Whether there is only room for thin lanes, without names and zoom. */
  readonly isTight?: boolean
  /** The events that a verdict rests on. */
  readonly marks?: readonly {
    readonly event: number
    readonly mark: 'forbidden' | 'proof' | null
  }[]
}

/**
 * The timeline of a run: for each server its role by height, and the term by colour and number. Cuts and
 * commits are marked above. It is also a slider whose handle is at the shown event.
 */
export function TimelineSlider(props: TimelineSliderProps) {
  const { player, isTight = false, marks = [] } = props
  const { timeline, servers, event, numberOf } = player
  const [track, size] = useSize<HTMLDivElement>()
  const width = size?.width ?? 0
  const [isHeld, setHeld] = useState(false)
  const { view, zoom, nearest, setZoom } = useTimelineView(timeline, event, isHeld)
  const drag = useTimelineDrag({ player, view, width }, setHeld)
  const pitch = pitchOf(servers.length, isTight)
  const bottom = 13 + servers.length * pitch
  const lineAt = (place: number) => {
    const x = xOf(view, width, place)
    return {
      hidden: x < 0 || x > width,
      style: { height: bottom, transform: `translateX(${x}px)` },
    }
  }
  return (
    <div className={styles.timeline} data-tight={isTight} style={{ height: bottom + 15 }}>
      {!isTight && <TimelineLabels servers={props.names ?? servers} pitch={pitch} />}
      <div
        ref={track}
        className={styles.track}
        role="slider"
        tabIndex={0}
        aria-label="Timeline"
        aria-valuemin={numberOf(player.earliest)}
        aria-valuemax={numberOf(player.last)}
        aria-valuenow={numberOf(event)}
        aria-valuetext={player.description}
        onKeyDown={sliderKeys(player.move)}
        {...drag.props}
      >
        {width > 0 && (
          <>
            <TimelinePicture {...{ timeline, servers, view, width, pitch }} />
            {marks
              .filter(({ mark }) => mark === 'proof')
              .map((each) => (
                <div key={each.event} className={styles.proof} {...lineAt(each.event)} />
              ))}
            <div
              className={styles.playhead}
              data-mark={marks.find((each) => each.event === event)?.mark}
              {...lineAt(event)}
            />
          </>
        )}
        {drag.hover !== null && (
          <TimelineHover player={player} view={view} width={width} x={drag.hover} />
        )}
      </div>
      {!isTight && <TimelineZoom zoom={zoom} nearest={nearest} onZoom={setZoom} />}
    </div>
  )
}

/** The distance between two lanes. */
function pitchOf(lanes: number, isTight: boolean): number {
  if (isTight) return Math.max(3, Math.min(7, 22 / lanes))
  return lanes <= 5 ? 13 : lanes <= 7 ? 11 : lanes <= 9 ? 8 : 6
}

interface TimelineLabelsProps {
  readonly servers: readonly string[]
  /** The distance between two lanes. */
  readonly pitch: number
}

/** The servers' names, if their lanes are far enough apart. */
function TimelineLabels({ servers, pitch }: TimelineLabelsProps) {
  return (
    <div className={styles.labels} aria-hidden="true">
      {servers.map((id, i) => (
        <span key={id} style={{ top: 13 + (i + 0.5) * pitch - 8 }} hidden={servers.length > 7}>
          {id}
        </span>
      ))}
    </div>
  )
}

interface TimelineZoomProps {
  readonly zoom: number
  /** The highest zoom. */
  readonly nearest: number
  readonly onZoom: (zoom: number) => void
}

function TimelineZoom({ zoom, nearest, onZoom }: TimelineZoomProps) {
  return (
    <div className={styles.zoom} role="group" aria-label="Timeline zoom">
      <Tool
        name="Zoom in"
        disabled={zoom >= nearest}
        onClick={() => onZoom(Math.min(zoom, nearest) + 1)}
      >
        <Icon name="faster" />
      </Tool>
      <Tool
        name="Zoom out"
        disabled={zoom <= 0}
        onClick={() => onZoom(Math.max(0, Math.min(zoom, nearest) - 1))}
      >
        <Icon name="slower" />
      </Tool>
    </div>
  )
}

interface TimelineView {
  readonly view: View
  readonly zoom: number
  readonly nearest: number
  readonly setZoom: (zoom: number) => void
}

/** The part of the run around an event that is visible. It stays where it is during a drag. */
function useTimelineView(timeline: Timeline, event: number, isDrag: boolean): TimelineView {
  const [zoom, setZoom] = useState(0)
  const [before, setBefore] = useState<View | null>(null)
  const folds = useMemo(() => foldsOf(timeline), [timeline])
  const first = foldedPosition(folds, timeline.first.event)
  const last = foldedPosition(folds, timeline.last.event)
  const nearest = maxZoom(last - first)
  const part = viewOf(
    { first, last },
    Math.min(zoom, nearest),
    foldedPosition(folds, event),
    before,
  )
  const wanted = isDrag && before !== null ? before : { ...part, folds }
  const isSame =
    before?.from === wanted.from && before.to === wanted.to && before.folds === wanted.folds
  // Keeps the same object for the same part, so that the picture is not drawn again.
  const view = isSame ? before : wanted
  if (!isSame) setBefore(wanted)
  return { view, zoom, nearest, setZoom }
}
