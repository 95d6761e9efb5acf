import { memo, useMemo } from 'react'

import type { Timeline } from '../../../playground/debug/timeline/timeline-data'
import { shownBranch } from '../../../playground/store/debug-store'
import { serversOf } from '../../../core/world/queries'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useSize } from '../../parts/use-size'
import { ExtraLanes } from './ExtraLanes'
import styles from './TermStrip.module.css'
import { drawTimeline } from './timeline-picture'
import { foldsOf, foldedPosition, viewOf, xOf, type View } from './timeline-view'
import { useTimelineSlider, useScrub } from './use-timeline-slider'

/**
 * The small timeline of a phone, also a slider. It shows the terms with a leader by colour, and what went
 * wrong.
 */
export function TermStrip() {
  const { clusterStore, debugStore } = useStores()
  const servers = useFrameStore(clusterStore, ({ world }) => serversOf(world))
  const timeline = useFrameStore(debugStore, (state) => shownBranch(state).timeline, 500)
  const past = useFrameStore(debugStore, ({ moment }) => moment?.event ?? null)
  const scrub = useScrub()
  const [track, size] = useSize<HTMLDivElement>()
  const width = size?.width ?? 0
  const event = scrub.at ?? past ?? timeline.last.event
  const view = useMemo(() => wholeOf(timeline), [timeline])
  const { props } = useTimelineSlider(timeline, view, width, scrub)
  return (
    <>
      <ExtraLanes view={view} width={width} left={0} />
      <div ref={track} className={styles.track} {...props}>
        <Strip timeline={timeline} servers={servers} width={width} view={view} />
        <div
          className={styles.playhead}
          style={{ transform: `translateX(${xOf(view, width, event)}px)` }}
        />
      </div>
    </>
  )
}

interface StripProps {
  readonly timeline: Timeline
  readonly servers: readonly string[]
  readonly width: number
  readonly view: View
}

function wholeOf(timeline: Timeline): View {
  const folds = foldsOf(timeline)
  const first = foldedPosition(folds, timeline.first.event)
  const last = foldedPosition(folds, timeline.last.event)
  return { ...viewOf({ first, last }, 0, last, null), folds }
}

const Strip = memo(function Strip({ timeline, servers, width, view }: StripProps) {
  const { rows, violations, breaks } = drawTimeline(timeline, servers, view, Math.max(1, width))
  return (
    <svg className={styles.strip} height="8" aria-hidden="true">
      {rows.flatMap(({ id, bars }) =>
        bars
          .filter(({ role }) => role === 'leader')
          .map(({ x, width: length, tint }) => (
            <rect
              key={`${id} ${x}`}
              data-tint={tint}
              className={styles.term}
              x={x}
              width={length}
              height="8"
            />
          )),
      )}
      {breaks.map((x) => (
        <path key={x} className={styles.break} d={`M${x - 4} 8l3-8h5l-3 8z`} />
      ))}
      {violations.map(({ x }) => (
        <path key={x} className={styles.violation} d={`M${x - 3} 1l6 6m0-6l-6 6`} />
      ))}
    </svg>
  )
})
