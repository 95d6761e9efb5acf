import { useMemo, useState } from 'react'

import type { Timeline as TimelineOfRun } from '../../../playground/story/timeline/timeline-data'
import { shownBranch } from '../../../playground/store/debug-store'
import { serversOf } from '../../../core/world/queries'
import { Icon } from '../../parts/Icon'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useSize } from '../../parts/use-size'
import { ExtraLanes } from './ExtraLanes'
import styles from './Timeline.module.css'
import { TimelinePicture, TimelineHover } from './TimelinePicture'
import { foldsOf, maxZoom, foldedPosition, viewOf, xOf, type View } from './timeline-view'
import { useTimelineSlider, useScrub } from './use-timeline-slider'

/** How often the timeline is drawn again while the cluster runs, in milliseconds. */
const redrawMs = 250

/**
 * The timeline of the run: for each server its role by height, and the term by colour and number. Cuts and
 * commits are marked above. It is also a slider whose handle is at the shown event.
 */
export function Timeline() {
  const { clusterStore, debugStore, viewStore } = useStores()
  const selected = useFrameStore(viewStore, ({ selection }) =>
    selection?.type === 'server' ? selection.server : null,
  )
  const servers = useFrameStore(clusterStore, ({ world }) => serversOf(world))
  const timeline = useFrameStore(debugStore, (state) => shownBranch(state).timeline, redrawMs)
  const past = useFrameStore(debugStore, ({ moment }) => moment?.event ?? null)
  const scrub = useScrub()
  const [track, size] = useSize<HTMLDivElement>()
  const width = size?.width ?? 0
  const event = scrub.at ?? past ?? timeline.last.event
  const { view, zoom, nearest, setZoom } = useTimelineView(timeline, event, scrub.at !== null)
  const { props, hover } = useTimelineSlider(timeline, view, width, scrub)

  const pitch = servers.length <= 5 ? 13 : servers.length <= 7 ? 11 : 8
  const bottom = 13 + servers.length * pitch
  const x = xOf(view, width, event)
  return (
    <>
      <ExtraLanes view={view} width={width} left={40} />
      <div className={styles.timeline} style={{ height: bottom + 15 }}>
        <TimelineLabels servers={servers} selected={selected} pitch={pitch} />
        <div ref={track} className={styles.track} {...props}>
          {width > 0 && (
            <>
              <TimelinePicture
                timeline={timeline}
                servers={servers}
                view={view}
                width={width}
                pitch={pitch}
              />
              <div
                className={styles.playhead}
                data-past={past !== null || scrub.at !== null}
                hidden={x < 0 || x > width}
                style={{ height: bottom, transform: `translateX(${x}px)` }}
              />
              {hover !== null && (
                <TimelineHover timeline={timeline} view={view} width={width} x={hover} />
              )}
            </>
          )}
        </div>
        <TimelineZoom zoom={zoom} nearest={nearest} onZoom={setZoom} />
      </div>
    </>
  )
}

interface TimelineLabelsProps {
  readonly servers: readonly string[]
  /** The distance between two lanes. */
  readonly pitch: number
  readonly selected: string | null
}

/** The servers' names. Where there is too little room for all, only the selected server's. */
export function TimelineLabels({ servers, pitch, selected }: TimelineLabelsProps) {
  return (
    <div className={styles.labels} aria-hidden="true">
      {servers.map((id, i) => (
        <span
          key={id}
          style={{ top: 13 + (i + 0.5) * pitch - 8 }}
          data-selected={id === selected}
          hidden={servers.length > 7 && id !== selected}
        >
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

export function TimelineZoom({ zoom, nearest, onZoom }: TimelineZoomProps) {
  return (
    <div className={styles.zoom} role="group" aria-label="Timeline zoom">
      <button
        type="button"
        aria-label="Zoom in"
        title="Zoom in"
        disabled={zoom >= nearest}
        onClick={() => onZoom(Math.min(zoom, nearest) + 1)}
      >
        <Icon name="faster" />
      </button>
      <button
        type="button"
        aria-label="Zoom out"
        title="Zoom out"
        disabled={zoom <= 0}
        onClick={() => onZoom(Math.max(0, Math.min(zoom, nearest) - 1))}
      >
        <Icon name="slower" />
      </button>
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
export function useTimelineView(
  timeline: TimelineOfRun,
  event: number,
  isDrag: boolean,
): TimelineView {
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
