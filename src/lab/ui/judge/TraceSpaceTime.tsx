import { useState } from 'react'

import { useIsPhone } from '../../../ui/parts/use-media'
import { useScaledSize } from '../../../ui/parts/use-size'
import spaceStyles from '../../../ui/picture/space-time/SpaceTime.module.css'
import { SpaceTimeDiagram } from '../../../ui/picture/space-time/SpaceTimeDiagram'
import { SpaceTimeTools } from '../../../ui/picture/space-time/SpaceTimeTools'
import { usePan, useSpaceView } from '../../../ui/picture/space-time/use-space-view'
import styles from './Trace.module.css'
import { traceDiagram, type TraceFilter } from './trace-diagram'
import type { CursorProps } from './use-cursor'

/** A trace in the space-time diagram. That of a file begins with the proof alone, whose lines may be thousands apart. */
export function TraceSpaceTime({ cursor }: CursorProps) {
  const {
    run,
    step: { event },
    scale,
    goTo,
  } = cursor
  const hasProof = scale.unit === 'line' && run.steps.some(({ mark }) => mark !== null)
  const [filter, setFilter] = useState<TraceFilter>(
    scale.unit === 'move' ? 'all' : hasProof ? 'proof' : 'withoutHeartbeats',
  )
  const isDown = useIsPhone()
  const [element, size] = useScaledSize<HTMLDivElement>()
  const { width = 0, height = 0 } = size ?? {}
  const place = { branch: filter, moment: event, news: event, across: (at: number) => at }
  const space = useSpaceView(place, (isDown ? height : width) * 0.6)
  const model = traceDiagram(cursor, filter, space.centre)
  const { points } = model
  const from = space.from(model)
  const columns = Math.min(space.columns, Math.max(4, points.length + 1))
  const shown = points.slice(from, from + columns).map((point) => scale.numberOf(point.event))
  const scroll = (way: number) => space.move(model, way * space.half)
  usePan(element, isDown, (events) => space.move(model, events))
  return (
    <section className={`${spaceStyles.space} ${styles.space}`} aria-label="Space-time diagram">
      <SpaceTimeTools
        summary={
          shown.length === 0
            ? ''
            : `${scale.unit === 'line' ? 'Lines' : 'Moves'} ${shown[0]} to ${shown.at(-1)}`
        }
        {...{ model, space }}
        isAtStart={from === 0}
        isAtEnd={from + columns >= points.length}
      >
        <select
          className="field"
          aria-label="Messages shown"
          value={filter}
          onChange={({ target }) => setFilter(target.value as TraceFilter)}
        >
          {hasProof && <option value="proof">Only the proof</option>}
          <option value="withoutHeartbeats">Without heartbeats</option>
          <option value="all">All messages</option>
        </select>
      </SpaceTimeTools>
      <div ref={element} className={spaceStyles.plot} data-unit={scale.unit}>
        {width > 0 && height > 0 && (
          <SpaceTimeDiagram
            model={model}
            steps={[]}
            view={{ isDown, width, height, from, columns, maxGap: 120 }}
            lit={null}
            moment={event}
            picking={{
              onEvent: goTo,
              onGo: goTo,
              onMessage: (sent) => goTo(Number(sent)),
              onNothing() {},
              onEdge: scroll,
            }}
          />
        )}
      </div>
      <Legend hasProof={hasProof} />
    </section>
  )
}

function Legend({ hasProof }: { readonly hasProof: boolean }) {
  return (
    <p className={styles.legend}>
      {hasProof && (
        <>
          <b data-mark="forbidden">✕ forbidden</b> · <b data-mark="proof">proof</b> ·{' '}
        </>
      )}
      ○ no delivery in the trace · wide bar: leader, dashed: candidate · colour: term
    </p>
  )
}
