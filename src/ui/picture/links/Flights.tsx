import { useRef, useLayoutEffect, useMemo, useState, type ComponentType } from 'react'

import { Icon } from '../../parts/Icon'
import { rove } from '../../parts/roving'
import { useFrameStore } from '../../parts/use-frame-store'
import { useMedia } from '../../parts/use-media'
import { FlightBody } from './FlightBody'
import styles from './Flights.module.css'
import { isCrossShown, partGone } from '../layout/detail'
import { headingOf } from '../layout/lane'
import type { RingFlight } from '../layout/ring-model'
import { useStage } from '../layout/stage-context'
import { TaggedShape, Trail } from './MessageShape'
import { crossingOf, placeFlights } from './place-flights'
import { sizeOf, translation } from './standing'
import { fly, stillIntervalMs, useFlying, useScene } from './use-flying'

export interface FlightsProps {
  /** Draws the card of the selected message, in the layer of the messages. */
  readonly Card?: ComponentType<{ readonly layer: HTMLElement }> | undefined
}

/**
 * The messages in flight, drawn above the links. For keyboards and screen readers they are a list of buttons
 * with one tab stop. `useFlying` moves them, and React only adds and removes them.
 */
export function Flights({ Card }: FlightsProps) {
  const { ring, layout } = useStage()
  const [layer, setLayer] = useState<HTMLElement | null>(null)
  const flights = useFrameStore(ring, (model) => model.flights?.(layout) ?? [])
  const lost = useFrameStore(ring, (model) => model.lost?.() ?? [])
  const struck = useFrameStore(ring, (model) => model.struck?.() ?? [])
  const all = useMemo(() => [...flights, ...struck], [flights, struck])
  const list = useRef<HTMLUListElement>(null)
  const trails = useRef<SVGSVGElement>(null)
  const tagIndex = useFlying({ list, trails }, all, struck.length > 0)
  return (
    <>
      <div className={styles.lost}>
        <svg ref={trails} className={styles.trails} aria-hidden="true">
          {all.map((flight) => (
            <Trail key={flight.id} term={flight.term} isLost={struck.includes(flight)} />
          ))}
        </svg>
        {lost.map((flight) => (
          <LostBody key={flight.id} flight={flight} />
        ))}
      </div>
      <div ref={setLayer} className={styles.layer}>
        <ul
          ref={list}
          className={styles.list}
          aria-label="Messages in flight"
          tabIndex={-1}
          onKeyDown={(event) => rove(event, list.current)}
        >
          {flights.map((flight, i) => (
            <FlightBody key={flight.id} flight={flight} isFirst={i === 0} tagIndex={tagIndex} />
          ))}
        </ul>
        {struck.map((flight) => (
          <StruckBody key={flight.id} flight={flight} />
        ))}
        {Card !== undefined && layer !== null && <Card layer={layer} />}
      </div>
    </>
  )
}

/** A lost message that stays in the picture of its step. */
function StruckBody({ flight }: { readonly flight: RingFlight }) {
  const { term, isReply, tags, spoken } = flight
  return (
    <div className={styles.flight} role="img" aria-label={`Lost: ${spoken}`} data-lost>
      <span className={`${styles.body} ${styles.struck}`}>
        <TaggedShape term={term} isReply={isReply} tag={tags[0] ?? null} />
        <small>lost</small>
      </span>
    </div>
  )
}

/**
 * A message that its link loses: it goes half the way and ends in ✕. It is no button, because the servers don't know of
 * the loss yet.
 */
function LostBody({ flight }: { readonly flight: RingFlight }) {
  const { ring, layout, loop } = useStage()
  const isCalm = useMedia('(prefers-reduced-motion: reduce)')
  const perMille = useFrameStore(ring, (model) => model.perMille)
  const scene = useScene(perMille === 0)
  const element = useRef<HTMLDivElement>(null)
  const lane = useMemo(() => layout.lane(flight.from, flight.to), [layout, flight])
  useLayoutEffect(() => {
    const [body, cross] = element.current?.querySelectorAll<HTMLElement>(':scope > div') ?? []
    if (lane === null || body === undefined || cross === undefined) return
    const stand = (shape: HTMLElement, part: number) => {
      const [point = lane.from] = placeFlights([{ lane, part, ...sizeOf(shape) }], scene)
      shape.style.transform = translation(point)
    }
    cross.hidden = false
    stand(cross, 0.5)
    const isFlying = perMille > 0 && !isCalm
    const end = Math.min(0.5, crossingOf(lane, scene.divide))
    if (isFlying)
      fly(body, flight, { lane, start: 0, end }, { now: ring.getState().now(), perMille })
    return loop.add(
      (now) => {
        const part = partGone(flight, now)
        body.hidden = part >= 0.5
        if (!isFlying) stand(body, isCalm ? 0.5 : part)
        cross.hidden = part < 0.5 || !isCrossShown(flight, now)
      },
      isFlying ? 2 * stillIntervalMs : stillIntervalMs,
    )
  }, [flight, lane, loop, ring, perMille, isCalm, scene])
  if (lane === null) return null
  return (
    <div ref={element} aria-hidden="true">
      {/* A new element for each speed has no animation of the last. */}
      <div key={perMille} className={styles.flight}>
        <span className={styles.body}>
          <TaggedShape {...flight} tag={flight.tags[0] ?? null} heading={headingOf(lane)} />
        </span>
      </div>
      <div className={styles.flight}>
        <span className={styles.cross}>
          <Icon name="close" />
        </span>
      </div>
    </div>
  )
}
