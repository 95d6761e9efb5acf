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
    dockOf(layer),
  )
}

/** The place beside the ring that the page keeps for the card. It takes no room while it is empty. */
function dockOf(layer: HTMLElement): Element {
  return layer.closest('main, [data-slide]')?.querySelector('[data-dock]') ?? document.body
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
  useKeyboardFocus(card, layer)
  useEffect(() => {
    card.current?.scrollIntoView({ block: 'nearest' })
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
      {drop !== null && (
        <div className={styles.foot}>
          {!isGone && <Progress flight={flight} />}
          <PausedActions id={id} />
        </div>
      )}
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
