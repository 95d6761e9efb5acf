import { useRef, useLayoutEffect, useState, type KeyboardEvent } from 'react'

import { entries } from '../../../core/lib/persistent-map'
import type { ClusterState } from '../../../playground/store/cluster-store'
import type { InFlight } from '../../../core/world/world'
import { MessageGlyph } from '../../parts/MessageGlyph'
import { Region, lazy } from '../../parts/Region'
import { rove } from '../../parts/roving'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { FlightBody } from './FlightBody'
import styles from './Flights.module.css'
import { detailOf, partGone, chooseFlights, isDead, shownPerMille } from '../layout/detail'
import { pointAt } from '../layout/lane'
import { useStage } from '../layout/stage-context'
import type { StageLayout } from '../layout/stage-layout'
import { maxTags } from './tag'
import { flightIntervalMs, useFlying } from './use-flying'

const MessageCard = lazy(async () => ({
  default: (await import('../message-card/MessageCard')).MessageCard,
}))

/**
 * The messages in flight, drawn above the links. For keyboards and screen readers they are a list of buttons
 * with one tab stop. The frame loop moves them, and React only adds and removes them.
 */
export function Flights() {
  const { layout, isOnSlide } = useStage()
  const { clusterStore, viewStore } = useStores()
  const [layer, setLayer] = useState<HTMLElement | null>(null)
  const needsCard = useFrameStore(viewStore, ({ route: { page }, selection }) => {
    return page === 'sandbox' || page === 'debug' || selection?.type === 'message'
  })
  const flights = useFlights(layout)
  const perMille = useFrameStore(clusterStore, shownPerMille)
  const list = useRef<HTMLUListElement>(null)
  const isPaused = useFrameStore(clusterStore, ({ world }) => world?.perMille === 0)
  const areNamed = isOnSlide && isPaused && flights.length <= maxTags
  useFlying(list, flights, areNamed)
  const onKeyDown = (event: KeyboardEvent) => rove(event, list.current)
  return (
    <div ref={setLayer} className={styles.layer}>
      <LostBodies />
      <ul
        ref={list}
        className={styles.list}
        aria-label="Messages in flight"
        tabIndex={-1}
        onKeyDown={onKeyDown}
      >
        {flights.map((flight, i) => (
          <FlightBody
            key={flight.id}
            flight={flight}
            detail={detailOf(flight, perMille)}
            isFirst={i === 0}
            isNamed={areNamed}
          />
        ))}
      </ul>
      {needsCard && layer !== null && (
        <Region name="The message card" isSmall>
          <MessageCard layer={layer} flights={flights} />
        </Region>
      )}
    </div>
  )
}

/**
 * Messages that their link loses: they go half the way and end in ✕. They are not buttons, because the servers
 * don't know of the loss yet.
 */
function LostBodies() {
  const { clusterStore } = useStores()
  const lost = useFrameStore(clusterStore, ({ lost: all, world }) =>
    world === null || world.perMille > 100 ? [] : all.filter((each) => isSeen(each, world.at)),
  )
  return lost.map((flight) => <LostBody key={flight.id} flight={flight} />)
}

/** ✕ stays for twice the flight's duration. */
function isSeen({ sentAt, due }: InFlight, now: number): boolean {
  return now < sentAt + (due - sentAt) * 2
}

function LostBody({ flight }: { readonly flight: InFlight }) {
  const { layout, loop } = useStage()
  const element = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const lane = layout.lane(flight.from, flight.to)
    const { current } = element
    if (lane === null || current === null) return
    return loop.add((now) => {
      const part = partGone(flight, now)
      const { x, y } = pointAt(lane, Math.min(0.5, part))
      current.style.transform = `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`
      current.dataset['state'] = part < 0.5 ? 'flying' : 'lost'
      current.hidden = !isSeen(flight, now)
    }, flightIntervalMs)
  }, [flight, layout, loop])
  return (
    <div ref={element} className={styles.lost} data-state="flying" aria-hidden="true">
      <svg viewBox="-20 -20 40 40">
        <MessageGlyph message={flight.message} />
        <path className={styles.cross} d="M-6-6l12 12m0-12l-12 12" />
      </svg>
    </div>
  )
}

/** The messages that are drawn on this stage now. */
function useFlights(layout: StageLayout): readonly InFlight[] {
  const { clusterStore } = useStores()
  const last = useRef<Chosen>(nothingYet)
  return useFrameStore(clusterStore, (state: ClusterState) => {
    const { world } = state
    if (world === null) return nothingYet.flights
    const [inFlight, perMille] = [world.inFlight, shownPerMille(state)]
    const known = last.current
    if (known.inFlight === inFlight && known.perMille === perMille && known.layout === layout) {
      return known.flights
    }
    const drawn: InFlight[] = []
    for (const [, flight] of entries(inFlight)) {
      const isOver = flight.isStray || (flight.due <= world.at && isDead(flight, world))
      if (!isOver && detailOf(flight, perMille) !== 'none') drawn.push(flight)
    }
    const flights = chooseFlights(drawn.filter(({ from, to }) => layout.lane(from, to) !== null))
    last.current = { inFlight, perMille, layout, flights }
    return flights
  })
}

interface Chosen {
  readonly inFlight: unknown
  readonly perMille: number
  readonly layout: StageLayout | null
  readonly flights: readonly InFlight[]
}

const nothingYet: Chosen = { inFlight: null, perMille: 0, layout: null, flights: [] }
