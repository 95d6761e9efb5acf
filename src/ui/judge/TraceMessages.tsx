import { useLayoutEffect, useMemo, useRef, useState } from 'react'
import { useStore, type StoreApi } from 'zustand'

import { labelOf } from '../../judge/trace-run/trace-words'
import { distance, headingOf, nearestOn, type Lane, type Point } from '../picture/layout/lane'
import type { Box } from '../picture/layout/place-notes'
import type { StageLayout } from '../picture/layout/stage-layout'
import flightStyles from '../picture/links/Flights.module.css'
import { TaggedShape } from '../picture/links/MessageShape'
import { placeFlights, sceneOf } from '../picture/links/place-flights'
import { sizeOf, translation } from '../picture/links/standing'
import styles from './Trace.module.css'
import { compactTagOf, flightsAt, traceTagOf, type TraceFlight } from './trace-flights'
import { placeName, type CursorProps } from './use-cursor'

export interface RingProps extends CursorProps {
  readonly layout: StageLayout
  /** The places of the servers' labels. */
  readonly labels: StoreApi<readonly Box[]>
}

/** The messages of a trace, drawn and placed as in a paused sandbox. A click goes to the sending of one. */
export function TraceMessages({ cursor, layout, labels }: RingProps) {
  const flights = useMemo(() => flightsAt(cursor, layout), [cursor, layout])
  const [layer, fullCount] = usePlaced(flights, layout, useStore(labels))
  return (
    <div ref={layer} className={flightStyles.layer} aria-hidden="true">
      {flights.map((flight, i) => {
        const { message, mark, lane } = flight
        const { content, sent } = message
        const label = content.type === 'other' ? '' : `, ${labelOf(message)}`
        return (
          <div key={sent} className={flightStyles.flight}>
            <span
              className={`${flightStyles.body} ${styles.message}`}
              data-message={content.type}
              data-mark={mark}
              title={`${placeName(cursor.scale, sent)}: ${message.name}${label}`}
              onClick={() => cursor.goTo(sent)}
            >
              <TaggedShape
                term={'term' in content ? content.term : null}
                isReply={content.type.endsWith('Response') || message.request !== null}
                tag={i < fullCount ? traceTagOf(flight) : compactTagOf(flight)}
                heading={headingOf(lane)}
              />
              {message.mark !== null && <b>{cursor.scale.numberOf(sent)}</b>}
            </span>
          </div>
        )
      })}
    </div>
  )
}

/** More messages than this have no room for their words on any stage. */
const maxFull = 10

/**
 * Places the children of `layer`, one for each flight. Where room is short, the last flights become compact. Returns how
 * many keep their words.
 */
function usePlaced(flights: readonly TraceFlight[], layout: StageLayout, labels: readonly Box[]) {
  const layer = useRef<HTMLDivElement>(null)
  const most = Math.min(maxFull, flights.length)
  const [fit, setFit] = useState({ flights, labels, count: most })
  const count = fit.flights === flights && fit.labels === labels ? fit.count : most
  useLayoutEffect(() => {
    const bodies = flights.flatMap((flight, i) => {
      const element = layer.current?.children[i]
      return element instanceof HTMLElement ? { ...flight, ...sizeOf(element), element } : []
    })
    const points = placeFlights(bodies, sceneOf(layout, labels, []))
    bodies.forEach(({ element, lane }, i) => {
      element.style.transform = translation(points[i] ?? lane.from)
    })
    const isCramped = bodies.some(({ lane, mark }, i) => {
      const point = points[i]
      const needsRoom = i < count || mark !== null
      return needsRoom && point !== undefined && (point.isCramped || isOffLane(point, lane, layout))
    })
    if (isCramped && count > 0) setFit({ flights, labels, count: count - 1 })
  }, [flights, layout, labels, count])
  return [layer, count] as const
}

/** Further from its lane, a message would be read as another link's. */
function isOffLane(point: Point, { from, bend, to }: Lane, { font }: StageLayout): boolean {
  return [from, to].every((end) => distance(point, nearestOn(end, bend, point)) > 2.5 * font)
}
