import { useReactFlow } from '@xyflow/react'
import { useEffect, useRef, useState } from 'react'

import { peerName } from '../../../core/explain/words'
import { get } from '../../../core/lib/persistent-map'
import { serverId } from '../../../core/raft/index'
import type { ClusterState } from '../../../playground/store/cluster-store'
import { offerOf, type Offer } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { linkActions } from '../../actions/link-actions'
import { messageActions } from '../../actions/message-actions'
import { isTimePaused } from '../../actions/paused'
import { serverActions } from '../../actions/server-actions'
import { usePerform } from '../../actions/use-perform'
import { useStores } from '../../parts/stores'
import { useDataStore } from '../../parts/use-data-store'
import { useDocumentEvent } from '../../parts/use-document-event'
import { distance, type Point } from '../../picture/layout/lane'
import { useStage } from '../../picture/layout/stage-context'
import { within, type StageLayout } from '../../picture/layout/stage-layout'
import styles from './PointerOffer.module.css'

/** A server, link or message on which the pointer has come to rest. */
interface Pointed {
  readonly type: 'server' | 'link' | 'message'
  /** As the stage writes it: `S1`, `S1-S2`, or a message's id. */
  readonly id: string
  readonly at: Point
}

/** The offer waits for the pointer to rest, so that no button gets in the way of a pointer that only passes. */
const restMs = 120
/** In pixels: from the pointer to the middle of the button, and how far the pointer may stray on its way there. */
const reach = { button: 26, astray: 36 }

/**
 * One button beside what is under the mouse: it crashes or restarts a server, cuts or heals a link, or drops a message.
 * A finger and the keyboard find the same actions in the selection's menu and on the message's card.
 */
export function PointerOffer() {
  const { screenToFlowPosition } = useReactFlow()
  const layer = useRef<HTMLDivElement>(null)
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  const [pointed, setPointed] = useState<Pointed | null>(null)
  const isOnButton = ({ target }: PointerEvent) =>
    target instanceof Element && layer.current?.contains(target) === true

  useDocumentEvent('pointermove', (event) => {
    clearTimeout(timer.current)
    if (event.pointerType === 'touch' || event.buttons !== 0 || isOnButton(event)) return
    const subject = subjectOf(event.target, layer.current)
    if (subject === null && pointed === null) return
    timer.current = setTimeout(() => {
      const at = screenToFlowPosition({ x: event.x, y: event.y })
      const isOnWay = pointed !== null && distance(pointed.at, at) < reach.astray
      if (isOnWay && (subject === null || subject.id === pointed.id)) return
      setPointed(subject && { ...subject, at })
    }, restMs)
  })
  useDocumentEvent('pointerdown', (event) => {
    clearTimeout(timer.current)
    if (!isOnButton(event)) setPointed(null)
  })
  useEffect(() => () => clearTimeout(timer.current), [])

  return (
    <div ref={layer} data-screen-only>
      {pointed !== null && <OfferButton pointed={pointed} />}
    </div>
  )
}

/** What an element of this layer's stage draws. */
function subjectOf(target: EventTarget | null, layer: Element | null): Omit<Pointed, 'at'> | null {
  if (!(target instanceof Element) || !layer?.closest('[data-stage]')?.contains(target)) return null
  const drawn = target.closest<HTMLElement>('button[data-server], g[data-link], [data-message]')
  const { server, link, id } = drawn?.dataset ?? {}
  if (server !== undefined) return { type: 'server', id: server }
  if (link !== undefined) return { type: 'link', id: link }
  return id === undefined ? null : { type: 'message', id }
}

/** Only this part follows the cluster, so a page without an offer does no work for it. */
function OfferButton({ pointed }: { readonly pointed: Pointed }) {
  const { layout } = useStage()
  const { perform } = usePerform('notice')
  const named = useDataStore(useStores().clusterStore, (state) => offerFor(pointed, state))
  if (named === null) return null
  const { offer, name } = named
  return (
    <ActionButton
      className={`${styles.offer} nopan`}
      style={placeOf(pointed, layout)}
      offer={offer}
      perform={perform}
      aria-label={undefined}
      tabIndex={-1}
      data-offer
    >
      {`${offer.label} ${name}`}
    </ActionButton>
  )
}

/** Null if the subject is gone. */
function offerFor(
  { type, id }: Pointed,
  state: ClusterState,
): { offer: Offer; name: string } | null {
  const { world } = state
  if (world === null) return null
  switch (type) {
    case 'server': {
      const slot = world.servers[serverId(id)]
      if (slot === undefined) return null
      return { offer: offerOf(serverActions.crashOrRestart, { world, slot }), name: id }
    }
    case 'link': {
      const [a, b] = id.split('-').map(serverId)
      if (a === undefined || b === undefined) return null
      return { offer: offerOf(linkActions.cutOrHeal, { world, a, b }), name: `${a}–${b}` }
    }
    case 'message': {
      const flight = get(world.inFlight, id)
      if (flight === undefined) return null
      const subject = { world, id: flight.id, isPaused: isTimePaused(state) }
      const name = `${peerName(flight.from)} → ${peerName(flight.to)}`
      return { offer: offerOf(messageActions.drop, subject), name }
    }
  }
}

/** On the lower rim of a server, and otherwise above the pointer. A click without a move still selects. */
function placeOf({ type, id, at }: Pointed, layout: StageLayout): { left: number; top: number } {
  const { servers, size, disc, font } = layout
  const seat = type === 'server' ? servers.get(id) : undefined
  const above = at.y > 2 * reach.button ? at.y - reach.button : at.y + reach.button
  const { x, y } =
    seat === undefined ? { x: at.x, y: above } : { x: seat.x, y: seat.y + disc / 2 + 8 }
  return { left: within(x, size.width, 3.5 * font), top: within(y, size.height, font) }
}
