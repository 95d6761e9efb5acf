import { figure2 } from '../../../core/explain/figure-2/figure-2'
import { messageName, termOf } from '../../../core/explain/messages'
import { describeStep } from '../../../core/explain/sentences'
import { capital, peerName } from '../../../core/explain/words'
import { get } from '../../../core/lib/persistent-map'
import type { MessageId } from '../../../core/server/messages'
import { shownBranch } from '../../../playground/store/debug-store'
import { select } from '../../../playground/store/selection-store'
import { isArrivalOf, type RecordedStep } from '../../../core/world/recorded-step'
import type { InFlight } from '../../../core/world/world'
import { PanelHead } from '../../parts/PanelHead'
import { MessageBody } from '../../picture/message-card/MessageBody'
import { cardStore } from '../message-card/card-store'
import { receiverOf } from '../../picture/message-card/comparison'
import { progressText } from '../message-card/progress-text'
import { offersOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { messageActions } from '../../actions/message-actions'
import { isTimePaused } from '../../actions/paused'
import { usePerform } from '../../actions/use-perform'
import panel from '../../parts/Panel.module.css'
import { Problem } from '../../parts/Problem'
import { Section, TermChip } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { usePolled } from '../../parts/use-polled'
import styles from './EventPanel.module.css'
import { WhySection } from './WhySection'
import { findLatestArrival } from '../../../playground/debug/moves/find-message'
import { useEvent, useReadInBranch } from './use-event'

/**
 * One message: its progress, what the user can do with it, and its fields unless its card shows them. After it has arrived or was lost,
 * the panel shows what happened to it, and why.
 */
export function MessagePanel({ id }: { readonly id: MessageId }) {
  const { known: flying, isGone, now } = useKnown(id)
  const hasCard = useFrameStore(cardStore, (card) => card.id === id)
  const receiver = useFrameStore(useStores().clusterStore, ({ world }) =>
    isGone || flying === null || world === null ? null : receiverOf(flying, world),
  )
  const arrival = useArrival(id, isGone)
  const known = flying ?? arrival?.applied.taken.find((taken) => taken.id === id) ?? null
  if (known === null) {
    return (
      <>
        <PanelHead title="Message" />
        <p className={panel.why}>
          {arrival === undefined
            ? 'The message is no longer in flight. Looking for its arrival…'
            : 'The message is no longer in flight, and its arrival is no longer stored.'}
        </p>
      </>
    )
  }
  const { message, from, to, sentAt, due } = known
  const term = termOf(message)
  const ended = arrival == null ? 'received or lost' : 'gone'
  const fate = now < sentAt ? 'not sent yet' : ended
  const way = due > sentAt ? Math.max(0, Math.min(1, (now - sentAt) / (due - sentAt))) : 1
  return (
    <>
      <PanelHead title={capital(messageName(message))}>
        <span>
          {peerName(from)} to {peerName(to)}
        </span>
        {term !== null && <TermChip term={term} />}
      </PanelHead>
      <MessageActions id={id} />
      <Section title="Progress" note={isGone ? fate : progressText(known, now)}>
        <div className={panel.bar} aria-hidden="true">
          <i style={{ width: `${isGone && now >= sentAt ? 100 : way * 100}%` }} />
        </div>
      </Section>
      {!hasCard && (
        <Section title="Fields" note={message.type}>
          <MessageBody message={message} receiver={receiver} />
        </Section>
      )}
      {isGone && arrival != null && <ArrivalSection arrival={arrival} />}
    </>
  )
}

interface Known {
  /** The message as it was last seen on its way, or null if it was gone before. */
  readonly known: InFlight | null
  readonly isGone: boolean
  readonly now: number
}

function useKnown(id: MessageId): Known {
  const { cluster, clusterStore } = useStores()
  return usePolled((before: Known | null): Known => {
    const world = clusterStore.getState().world
    const found = world === null ? undefined : get(world.inFlight, id)
    const isGone = found === undefined
    return { known: found ?? before?.known ?? null, isGone, now: cluster.worldNow() }
  }, 60)
}

function MessageActions({ id }: { readonly id: MessageId }) {
  const { clusterStore } = useStores()
  const { perform, problem } = usePerform()
  const world = useFrameStore(clusterStore, (state) => state.world, 60)
  const isPaused = useFrameStore(clusterStore, isTimePaused)
  if (world === null) return null
  return (
    <>
      <div className={panel.actions}>
        {offersOf(messageActions, { world, id, isPaused }).map((offer, place) => (
          <ActionButton key={place} offer={offer} perform={perform} />
        ))}
      </div>
      <Problem text={problem} />
    </>
  )
}

/** The event in which the message arrived, and the rules that were applied. */
function ArrivalSection({ arrival }: { readonly arrival: RecordedStep }) {
  const { viewStore } = useStores()
  const { event } = arrival
  const seen = useEvent(event)
  return (
    <>
      <Section title="Arrival" note={`event ${event}`}>
        <div className={styles.row}>
          <button type="button" onClick={() => select(viewStore, { type: 'event', event })}>
            {describeStep(arrival)}
          </button>
        </div>
      </Section>
      {seen != null && <WhySection boxes={figure2(seen.step, seen.before)} />}
    </>
  )
}

/**
 * The event in which a message was received or lost. It is searched among the latest events, then further back.
 * Undefined during the search, null if the event is not found.
 */
function useArrival(id: MessageId, isGone: boolean): RecordedStep | null | undefined {
  const { cluster, clusterStore } = useStores()
  const arrival = useReadInBranch(isGone ? id : null, async () => {
    const late = clusterStore.getState().recent.findLast((step) => isArrivalOf(step, id))
    return late ?? findLatestArrival(cluster, id, shownBranch(cluster.state()).length)
  })
  return isGone ? arrival : null
}
