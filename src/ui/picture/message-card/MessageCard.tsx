import { useEffect, useLayoutEffect, useRef, useState, type RefObject } from 'react'
import { createPortal } from 'react-dom'

import { messageTitle } from '../../../core/explain/messages'
import { peerName } from '../../../core/explain/words'
import { get } from '../../../core/lib/persistent-map'
import type { MessageId } from '../../../core/server/messages'
import { select } from '../../../playground/store/selection-store'
import type { InFlight } from '../../../core/world/world'
import { useStage } from '../layout/stage-context'
import { offerOf, type Offer } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { messageActions } from '../../actions/message-actions'
import { isTimePaused } from '../../actions/paused'
import { usePerform } from '../../actions/use-perform'
import { Icon } from '../../parts/Icon'
import panel from '../../parts/Panel.module.css'
import { usePicture, usualSpec } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { usePolled } from '../../parts/use-polled'
import { useRequest } from '../../parts/use-request'
import { MessageBody } from './MessageBody'
import styles from './MessageCard.module.css'
import { cardStore } from './card-store'
import { sendAndClose } from './catch-message'
import { receiverOf, summaryOf, type Receiver } from './comparison'
import { flightAt } from './looked-at'
import { placeCard, type Obstacle } from './place-card'
import { progressText } from './progress-text'
import { useCatching } from './use-catching'

interface MessageCardProps {
  /** The stage's layer of messages. */
  readonly layer: HTMLElement
}

/** Lets the user catch a message on the stage, and shows the card of the selected one. */
export function MessageCard({ layer }: MessageCardProps) {
  const { viewStore, clusterStore } = useStores()
  const { look, parts, kind } = usePicture()
  const { isOnSlide } = useStage()
  // Lessons and the introduction follow a script, puzzles have their own moves, and a framed recording is only read.
  const canDrop = useFrameStore(viewStore, ({ route: { page, isPresenting } }) => {
    return (
      page === 'sandbox' || (page === 'debug' && (isPresenting || (kind === 'run' && !isOnSlide)))
    )
  })
  const id = useFrameStore(viewStore, ({ selection }) =>
    selection?.type === 'message' ? selection.id : null,
  )
  // The message that a lesson looks at has the card of the part `fields`, or none.
  const lookedAt = useFrameStore(clusterStore, ({ world }) => world && flightAt(look, world)?.id)
  const isOff = useFrameStore(cardStore, (card) => card.isOff)
  useCatching(canDrop ? layer : null)
  // A picture that is drawn for paper or a file has no card.
  if (id === null || layer.closest('[inert]') !== null) return null
  if (isOff || id === lookedAt || !parts.has('terms')) return null
  return <Selected key={id} id={id} layer={layer} canDrop={canDrop} />
}

interface SelectedProps {
  readonly id: MessageId
  readonly layer: HTMLElement
  readonly canDrop: boolean
}

/** The card closes when its message is gone, unless time is running: then the user had no chance to read it. */
function Selected({ id, layer, canDrop }: SelectedProps) {
  const { clusterStore, viewStore } = useStores()
  // The stories of Figure 2 are runs of another Raft, whose answer the core can't foresee.
  const isOtherRaft = useFrameStore(viewStore, ({ route }) => route.page === 'figure2Run')
  const world = useFrameStore(clusterStore, (state) => state.world)
  const isPaused = useFrameStore(clusterStore, isTimePaused)
  const flying = world === null ? undefined : get(world.inFlight, id)
  const [kept, setKept] = useState(flying)
  const flight = flying ?? (world?.perMille === 0 ? undefined : kept)
  if (flight !== kept) setKept(flight)
  if (world === null || flight === undefined) return null
  return createPortal(
    <Card
      flight={flight}
      receiver={flying === undefined || isOtherRaft ? null : receiverOf(flying, world)}
      isGone={flying === undefined}
      layer={layer}
      drop={canDrop ? offerOf(messageActions.drop, { world, id, isPaused }) : null}
    />,
    document.body,
  )
}

interface CardProps {
  readonly layer: HTMLElement
  /** Null on a page where messages can't be dropped. */
  readonly drop: Offer | null
  readonly flight: InFlight
  readonly receiver: Receiver | null
  readonly isGone: boolean
}

function Card({ flight, receiver, isGone, layer, drop }: CardProps) {
  const stores = useStores()
  const { run } = useRequest('notice')
  const card = useRef<HTMLElement>(null)
  const { id, from, to, message } = flight
  usePlace(card, layer, flight)
  useKeyboardFocus(card, layer)
  useEffect(() => {
    cardStore.setState({ id })
    return () => cardStore.setState({ id: null })
  }, [id])
  const close = () => select(stores.viewStore, null)
  return (
    <section ref={card} className={styles.card} aria-label="Selected message" tabIndex={-1}>
      <div className={styles.head}>
        <p>
          <b>{messageTitle(message)}</b>{' '}
          <span>
            {peerName(from)} → {peerName(to)}
          </span>
          {isGone && ', no longer in flight'}
        </p>
        {drop !== null && drop.whyNot === null && (
          <ActionButton
            aria-label={`${drop.label} this message`}
            offer={drop}
            perform={({ requests }) => run(() => sendAndClose(stores, requests))}
          />
        )}
        <button type="button" className={styles.close} aria-label="Close the card" onClick={close}>
          <Icon name="close" />
        </button>
      </div>
      <Content message={message} receiver={receiver} />
      {drop !== null && !isGone && <Progress flight={flight} />}
      {drop !== null && <PausedActions id={id} />}
    </section>
  )
}

/** A lesson may not have taught the fields yet, so it folds them away. While it asks, it foretells nothing. */
function Content({ message, receiver }: Pick<InFlight, 'message'> & Pick<CardProps, 'receiver'>) {
  const spec = usePicture()
  if (spec === usualSpec) return <MessageBody message={message} receiver={receiver} />
  const { parts, isAsking } = spec
  return (
    <div>
      <p>{summaryOf(message, isAsking ? null : receiver, parts.has('logs'))}</p>
      {parts.has('logs') && (
        <details className={styles.fields}>
          <summary>Fields</summary>
          <MessageBody
            message={message}
            receiver={receiver}
            inLesson={{ isAsking, isPast: false }}
          />
        </details>
      )}
    </div>
  )
}

/** Polled, because time passes between events. */
function Progress({ flight }: { readonly flight: InFlight }) {
  const { cluster } = useStores()
  const now = usePolled(() => cluster.worldNow(), 100)
  return <p className={styles.progress}>Progress: {progressText(flight, now)}</p>
}

/** What else can happen to the message while time is paused. */
function PausedActions({ id }: { readonly id: MessageId }) {
  const { perform } = usePerform('notice')
  const world = useFrameStore(useStores().clusterStore, (state) =>
    isTimePaused(state) ? state.world : null,
  )
  if (world === null) return null
  const { deliver, holdOrRelease, duplicate } = messageActions
  return (
    <div className={panel.actions}>
      {[deliver, holdOrRelease, duplicate].map((action, place) => (
        <ActionButton
          key={place}
          offer={offerOf(action, { world, id, isPaused: true })}
          perform={perform}
        />
      ))}
    </div>
  )
}

const selectedMessage = '[data-selected=true] button'

/** If the message was selected with a key, the focus moves to the card, and afterwards back to the stage. */
function useKeyboardFocus(card: RefObject<HTMLElement | null>, layer: HTMLElement): void {
  useLayoutEffect(() => {
    const { current } = card
    const opener = layer.querySelector<HTMLElement>(':focus-visible')
    if (opener !== null) current?.focus({ preventScroll: true })
    return () => {
      if (!current?.contains(document.activeElement)) return
      const next = opener?.isConnected ? opener : layer.querySelector('ul')
      next?.focus({ preventScroll: true })
    }
  }, [card, layer])
}

/** Puts the card beside its message. It doesn't follow one that moves, or its buttons could not be hit. */
function usePlace(
  card: RefObject<HTMLElement | null>,
  layer: HTMLElement,
  { from, to }: InFlight,
): void {
  const { layout } = useStage()
  const pausedAt = useFrameStore(useStores().clusterStore, ({ world }) =>
    world?.perMille === 0 ? world.at : null,
  )
  useEffect(() => {
    const { current } = card
    const stage = layer.closest('[role=group]')
    if (current === null || stage === null) return
    current.style.setProperty('--scale', String(Math.min(1.8, Math.max(1, layout.font / 18))))
    const place = () => {
      const ends = `[data-server="${CSS.escape(from)}"], [data-server="${CSS.escape(to)}"]`
      const message = boxesOf(layer, selectedMessage, 20_000, 10)
      const servers = boxesOf(stage, ends, 3000, 8)
      const obstacles = [
        ...message,
        ...servers,
        ...boxesOf(stage, '[data-server], [data-note], [data-message] button', 60, 0),
        ...boxesOf(document, '#root :is(.btn, input, select)', 60, 0),
        ...boxesOf(document, '[data-panel=narration]', 4000, 0),
        ...boxesOf(document, 'th[scope=row]', 2000, 4),
        ...boxesOf(document, '[data-slide] td > *', 300, 0),
        // A negative cost draws the card onto the stage.
        ...boxesOf(stage, ':scope > *', -500, 0).slice(0, 1),
      ]
      const near = message[0] ?? servers[0] ?? stage.getBoundingClientRect()
      const { clientWidth: width, clientHeight: height } = document.documentElement
      const anchor = { x: near.x + near.width / 2, y: near.y + near.height / 2 }
      const { x, y } = placeCard(current.getBoundingClientRect(), anchor, obstacles, {
        width,
        height,
      })
      current.style.setProperty('translate', `${x}px ${y}px`)
    }
    place()
    const observer = new ResizeObserver(place)
    // A new layout may arrive while the browser reports sizes, and it calls a new observer at that time a loop.
    const frame = requestAnimationFrame(() => observer.observe(current))
    addEventListener('resize', place)
    addEventListener('scroll', place)
    return () => {
      cancelAnimationFrame(frame)
      observer.disconnect()
      removeEventListener('resize', place)
      removeEventListener('scroll', place)
    }
  }, [card, layer, layout, from, to, pausedAt])
}

function boxesOf(root: ParentNode, selector: string, cost: number, room: number): Obstacle[] {
  return [...root.querySelectorAll(selector)].map((element) => {
    const { x, y, width, height } = element.getBoundingClientRect()
    return { x: x - room, y: y - room, width: width + 2 * room, height: height + 2 * room, cost }
  })
}
