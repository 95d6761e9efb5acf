import { useLayoutEffect, useMemo, useRef, useState, type ComponentType } from 'react'

import { Icon } from '../../parts/Icon'
import { rove } from '../../parts/roving'
import { useFrameStore } from '../../parts/use-frame-store'
import { useMedia } from '../../parts/use-media'
import { isCrossShown, partGone } from '../layout/detail'
import { headingOf, laneUntil } from '../layout/lane'
import type { RingFlight, RingMessage } from '../layout/ring-model'
import { useStage } from '../layout/stage-context'
import { Arrow } from './Arrow'
import { FlightBody } from './FlightBody'
import styles from './Flights.module.css'
import { TaggedShape } from './MessageShape'
import { reachOf, standingMessages, type Standing } from './standing'
import { stillIntervalMs, useFlying } from './use-flying'

export interface FlightsProps {
  /** Draws the card of the selected message, in the layer of the messages. */
  readonly Card?: ComponentType<{ readonly layer: HTMLElement }> | undefined
}

/**
 * The messages, drawn above the links. They fly while time runs, and are whole arrows while it stands still. For
 * keyboards and screen readers they are a list of buttons with one tab stop.
 */
export function Flights({ Card }: FlightsProps) {
  const { ring, layout, divide } = useStage()
  const [layer, setLayer] = useState<HTMLElement | null>(null)
  const isCalm = useMedia('(prefers-reduced-motion: reduce)')
  const perMille = useFrameStore(ring, (model) => model.perMille)
  const flights = useFrameStore(ring, (model) => model.flights?.() ?? [])
  const lost = useFrameStore(ring, (model) => model.lost?.() ?? [])
  const ended = useFrameStore(ring, (model) => model.ended?.() ?? [])
  // The messages that a stage begins with were sent before, so they don't glide out of their senders.
  const [first] = useState(flights)
  const isFlying = perMille > 0 && !isCalm
  const still = useMemo(
    () => (isFlying ? ended : [...flights, ...ended]),
    [isFlying, flights, ended],
  )
  const places = useMemo(() => standingMessages(still, layout, divide), [still, layout, divide])
  const withPlaces = (messages: readonly RingMessage[]) =>
    messages.flatMap((message) => {
      const standing = places.get(message.id)
      return standing === undefined ? [] : { message, standing }
    })
  const list = useRef<HTMLUListElement>(null)
  return (
    <>
      <div className={styles.lost}>
        <svg className={styles.arrows} aria-hidden="true">
          {withPlaces(still).map((each) => (
            <Arrow key={each.message.id} {...each} />
          ))}
        </svg>
        {lost.map((flight) => (
          <LostBody key={flight.id} flight={flight} perMille={isFlying ? perMille : 0} />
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
            <FlightBody
              key={flight.id}
              flight={flight}
              isFirst={i === 0}
              standing={isFlying ? undefined : places.get(flight.id)}
              glides={!isCalm && !first.includes(flight)}
              perMille={perMille}
            />
          ))}
        </ul>
        {withPlaces(ended).map((each) => (
          <EndedBody key={each.message.id} {...each} />
        ))}
        {Card !== undefined && layer !== null && <Card layer={layer} />}
      </div>
    </>
  )
}

interface EndedBodyProps {
  readonly message: RingMessage
  readonly standing: Standing
}

/** The word of a message that was lost or has arrived, and stays in the picture of its step. */
function EndedBody({ message, standing: { at, tag } }: EndedBodyProps) {
  const { term, isReply, spoken } = message
  const isLost = message.loss != null
  return (
    <div
      className={styles.flight}
      style={{ left: at.x, top: at.y }}
      role="img"
      aria-label={`${isLost ? 'Lost' : 'Arrived'}: ${spoken}`}
      data-lost={isLost ? '' : undefined}
    >
      {tag !== null && (
        <span className={`${styles.body} ${isLost ? styles.struck : ''}`}>
          <TaggedShape term={term} isReply={isReply} tag={tag} />
        </span>
      )}
    </div>
  )
}

interface LostBodyProps {
  readonly flight: RingFlight
  /** 0 if it doesn't fly. Then only its cross is drawn. */
  readonly perMille: number
}

/**
 * A message that its link loses: it goes a part of the way and ends in ✕. It is no button, because the servers don't know
 * of the loss yet.
 */
function LostBody({ flight, perMille }: LostBodyProps) {
  const { layout, loop, divide } = useStage()
  const body = useRef<HTMLDivElement>(null)
  const cross = useRef<HTMLDivElement>(null)
  const lane = layout.lane(flight.from, flight.to)
  const reach = lane === null ? 1 : reachOf(flight, lane, divide)
  const way = lane && laneUntil(lane, reach)
  useFlying(body, flight, perMille > 0 ? way : null, reach, perMille)
  useLayoutEffect(
    () =>
      loop.add((now) => {
        const isFlying = perMille > 0 && partGone(flight, now) < reach
        if (cross.current !== null) cross.current.hidden = isFlying || !isCrossShown(flight, now)
      }, 2 * stillIntervalMs),
    [flight, loop, perMille, reach],
  )
  if (way === null) return null
  return (
    <div aria-hidden="true">
      <div ref={body} className={styles.flight} hidden={perMille === 0}>
        <span className={styles.body}>
          <TaggedShape {...flight} tag={flight.tags[0] ?? null} heading={headingOf(way)} />
        </span>
      </div>
      <div ref={cross} className={styles.flight} style={{ left: way.to.x, top: way.to.y }}>
        <span className={styles.cross}>
          <Icon name="close" />
        </span>
      </div>
    </div>
  )
}
