import {
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
  type ComponentProps,
  type RefObject,
  type ComponentType,
} from 'react'
import { createPortal } from 'react-dom'

import { messageTitle } from '../../../core/explain/messages'
import { peerName } from '../../../core/explain/words'
import { get } from '../../../core/lib/persistent-map'
import type { MessageId } from '../../../core/server/messages'
import type { InFlight, World } from '../../../core/world/world'
import { CloseButton } from '../../parts/Icon'

import { usePicture, usualSpec } from '../../parts/picture-context'
import { useGestures, useScene } from '../scene/SceneProvider'
import { MessageBody } from './MessageBody'
import styles from './MessageCard.module.css'
import { receiverOf, summaryOf } from './comparison'
import { flightAt } from './looked-at'

interface MessageCardProps {
  /** The stage's layer of messages. */
  readonly layer: HTMLElement
  /** Whether the servers run another Raft than ours, so that the card can't foresee their answer. */
  readonly isOtherRaft?: boolean
  /** A page's tools for the message, beside its name and below its fields. */
  readonly Head?: ComponentType<ShownMessage>
  readonly Foot?: ComponentType<ShownMessage>
  /** Reports the message whose card opens, and null when it closes. */
  readonly onShown?: (id: MessageId | null) => void
}

export interface ShownMessage {
  readonly world: World
  readonly flight: InFlight
  readonly isGone: boolean
}

/** The card of the selected message. */
export function MessageCard(props: MessageCardProps) {
  const { look, parts } = usePicture()
  const id = useScene(({ selection }) => (selection?.type === 'message' ? selection.id : null))
  // The message that a lesson looks at has the card of the part `fields`, or none.
  const lookedAt = useScene(({ world }) => world && flightAt(look, world)?.id)
  // A picture that is drawn for paper or a file has no card.
  if (id === null || props.layer.closest('[inert]') !== null) return null
  if (id === lookedAt || !parts.has('terms')) return null
  return <Selected key={id} {...props} id={id} />
}

interface SelectedProps extends MessageCardProps {
  readonly id: MessageId
}

/** The card closes when its message is gone, unless time is running: then the user had no chance to read it. */
function Selected(props: SelectedProps) {
  const world = useScene((scene) => scene.world)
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

function Card(props: SelectedProps & ShownMessage) {
  const { id, layer, isOtherRaft = false, Head, Foot, onShown, world, flight, isGone } = props
  const { select } = useGestures()
  const card = useRef<HTMLElement>(null)
  const { from, to, message } = flight
  useKeyboardFocus(card, layer)
  useEffect(() => {
    card.current?.scrollIntoView({ block: 'nearest' })
    onShown?.(id)
    return () => onShown?.(null)
  }, [id, onShown])
  const close = () => select(null)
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
        {Head && <Head {...{ world, flight, isGone }} />}
        <CloseButton className={styles.close} label="Close the card" onClick={close} />
      </div>
      <Content
        message={message}
        receiver={isGone || isOtherRaft ? null : receiverOf(flight, world)}
      />
      {Foot && <Foot {...{ world, flight, isGone }} />}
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
