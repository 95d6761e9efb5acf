import {
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
  type ComponentProps,
  type RefObject,
} from 'react'
import { createPortal } from 'react-dom'

import { messageTitle } from '../../../core/explain/messages'
import { peerName } from '../../../core/explain/words'
import { get } from '../../../core/lib/persistent-map'
import type { MessageId } from '../../../core/server/messages'
import { select } from '../../../playground/store/selection-store'
import type { InFlight, World } from '../../../core/world/world'
import { useStage } from '../layout/stage-context'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { messageActions } from '../../actions/message-actions'
import { isTimePaused } from '../../actions/paused'
import { usePerform } from '../../actions/use-perform'
import { CloseButton } from '../../parts/Icon'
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
import { receiverOf, summaryOf } from './comparison'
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
  // Lessons and the first page follow a script, puzzles have their own moves, and a framed recording is only read.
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

interface SelectedProps extends MessageCardProps {
  readonly id: MessageId
  readonly canDrop: boolean
}

/** The card closes when its message is gone, unless time is running: then the user had no chance to read it. */
function Selected(props: SelectedProps) {
  const world = useFrameStore(useStores().clusterStore, (state) => state.world)
  const flying = world === null ? undefined : get(world.inFlight, props.id)
  const [kept, setKept] = useState(flying)
  const flight = flying ?? (world?.perMille === 0 ? undefined : kept)
  if (flight !== kept) setKept(flight)
  if (world === null || flight === undefined) return null
  const card = <Card {...props} world={world} flight={flight} isGone={flying === undefined} />
  return createPortal(card, dockOf(props.layer))
}

/** The place beside the ring that the page keeps for the card. It takes no room while it is empty. */
function dockOf(layer: HTMLElement): Element {
  return layer.closest('main, [data-slide]')?.querySelector('[data-dock]') ?? document.body
}

interface CardProps extends SelectedProps {
  readonly world: World
  readonly flight: InFlight
  readonly isGone: boolean
}

function Card({ id, layer, canDrop, world, flight, isGone }: CardProps) {
  const stores = useStores()
  const { perform } = usePerform('notice')
  const isPaused = useFrameStore(stores.clusterStore, isTimePaused)
  // The stories of Figure 2 are runs of another Raft, whose answer the core can't foresee.
  const isOtherRaft = useFrameStore(stores.viewStore, ({ route }) => route.page === 'figure2Run')
  const { run } = useRequest('notice')
  const card = useRef<HTMLElement>(null)
  const { from, to, message } = flight
  const target = { world, id, isPaused }
  const drop = canDrop ? offerOf(messageActions.drop, target) : null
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
        {drop?.whyNot === null && (
          <ActionButton
            aria-label={`${drop.label} this message`}
            offer={drop}
            perform={({ requests }) => run(() => sendAndClose(stores, requests))}
          />
        )}
        <CloseButton className={styles.close} label="Close the card" onClick={close} />
      </div>
      <Content
        message={message}
        receiver={isGone || isOtherRaft ? null : receiverOf(flight, world)}
      />
      {canDrop && (
        <div className={styles.foot}>
          {!isGone && <Progress flight={flight} />}
          {isPaused && (
            <div className={panel.actions}>
              {pausedActions.map((action, place) => (
                <ActionButton key={place} offer={offerOf(action, target)} perform={perform} />
              ))}
            </div>
          )}
        </div>
      )}
    </section>
  )
}

/** A lesson may not have taught the fields yet, so it folds them away. While it asks, it foretells nothing. */
function Content({ message, receiver }: ComponentProps<typeof MessageBody>) {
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
const pausedActions = [
  messageActions.deliver,
  messageActions.holdOrRelease,
  messageActions.duplicate,
]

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
