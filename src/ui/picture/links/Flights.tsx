import { useRef, useLayoutEffect, useMemo, useState, type KeyboardEvent } from 'react'

import { entries } from '../../../core/lib/persistent-map'
import type { ClusterState } from '../../../playground/store/cluster-store'
import type { InFlight } from '../../../core/world/world'
import { Icon } from '../../parts/Icon'
import { Region, lazy } from '../../parts/Region'
import { rove } from '../../parts/roving'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useMedia } from '../../parts/use-media'
import { FlightBody } from './FlightBody'
import styles from './Flights.module.css'
import { isDrawn, isQuiet, partGone, chooseFlights, isDead, shownPerMille } from '../layout/detail'
import { headingOf } from '../layout/lane'
import { lowStage } from '../layout/ring'
import { useStage } from '../layout/stage-context'
import type { StageLayout } from '../layout/stage-layout'
import { maxTags } from './tag'
import { MessageShape } from './MessageShape'
import { crossingOf, placeFlights } from './place-flights'
import { sizeOf, translation } from './standing'
import { fly, stillIntervalMs, useFlying, useScene } from './use-flying'

const MessageCard = lazy(async () => ({
  default: (await import('../message-card/MessageCard')).MessageCard,
}))

/**
 * The messages in flight, drawn above the links. For keyboards and screen readers they are a list of buttons
 * with one tab stop. `useFlying` moves them, and React only adds and removes them.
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
  const mostNamed = layout.size.height < lowStage ? maxTags.onLowStage : maxTags.usual
  const wantsNames = isOnSlide && perMille === 0 && flights.length <= mostNamed
  const areNamed = useFlying(list, flights, wantsNames)
  const onKeyDown = (event: KeyboardEvent) => rove(event, list.current)
  return (
    <>
      <div className={styles.lost}>
        <LostBodies />
      </div>
      <div ref={setLayer} className={styles.layer}>
        <ul
          ref={list}
          className={styles.list}
          aria-label="Messages in flight"
          tabIndex={-1}
          onKeyDown={onKeyDown}
        >
          {flights.map((flight, i) => (
            <FlightBody key={flight.id} flight={flight} isFirst={i === 0} isNamed={areNamed} />
          ))}
        </ul>
        {needsCard && layer !== null && (
          <Region name="The message card" isSmall>
            <MessageCard layer={layer} flights={flights} />
          </Region>
        )}
      </div>
    </>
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
  const { cluster, clusterStore } = useStores()
  const { layout, loop } = useStage()
  const isCalm = useMedia('(prefers-reduced-motion: reduce)')
  const perMille = useFrameStore(clusterStore, shownPerMille)
  const scene = useScene(perMille)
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
    if (isFlying) fly(body, flight, { lane, start: 0, end }, { now: cluster.worldNow(), perMille })
    return loop.add(
      (now) => {
        const part = partGone(flight, now)
        body.hidden = part >= 0.5
        if (!isFlying) stand(body, isCalm ? 0.5 : part)
        cross.hidden = part < 0.5 || !isSeen(flight, now)
      },
      isFlying ? 2 * stillIntervalMs : stillIntervalMs,
    )
  }, [flight, lane, loop, cluster, perMille, isCalm, scene])
  if (lane === null) return null
  const form = isQuiet(flight, null) ? 'quiet' : 'brief'
  return (
    <div ref={element} aria-hidden="true">
      {/* A new element for each speed has no animation of the last. */}
      <div key={perMille} className={styles.flight}>
        <span className={styles.body}>
          <MessageShape message={flight.message} heading={headingOf(lane)} form={form} />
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
      if (!isOver && isDrawn(flight, perMille)) drawn.push(flight)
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
