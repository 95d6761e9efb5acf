import type { MessageId } from '../../../core/server/messages'
import type { InFlight } from '../../../core/world/world'
import { useStage } from '../../picture/layout/stage-context'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { messageActions } from '../../actions/message-actions'
import { isTimePaused } from '../../actions/paused'
import { usePerform } from '../../actions/use-perform'
import { MessageCard, type ShownMessage } from '../../picture/message-card/MessageCard'
import panel from '../../parts/Panel.module.css'
import { usePicture } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { usePolled } from '../../parts/use-polled'
import { useRequest } from '../../parts/use-request'
import styles from '../../picture/message-card/MessageCard.module.css'
import { cardStore } from './card-store'
import { sendAndClose } from './catch-message'
import { progressText } from './progress-text'
import { useCatching } from './use-catching'

/** The card of the selected message on a page with a run. It lets the user catch a message, and act on it. */
export function RunCard({ layer }: { readonly layer: HTMLElement }) {
  const { viewStore } = useStores()
  const { kind } = usePicture()
  const { isOnSlide } = useStage()
  // Lessons and the first page follow a script, puzzles have their own moves, and a framed recording is only read.
  const canDrop = useFrameStore(viewStore, ({ route: { page, isPresenting } }) => {
    return (
      page === 'sandbox' || (page === 'debug' && (isPresenting || (kind === 'run' && !isOnSlide)))
    )
  })
  // The stories of Figure 2 are runs of another Raft, whose answer the core can't foresee.
  const isOtherRaft = useFrameStore(viewStore, ({ route }) => route.page === 'figure2Run')
  const isOff = useFrameStore(cardStore, (card) => card.isOff)
  useCatching(canDrop ? layer : null)
  if (isOff) return null
  const tools = canDrop ? { Head: DropButton, Foot: MessageTools } : {}
  return <MessageCard {...{ layer, isOtherRaft }} {...tools} onShown={noteCard} />
}

function noteCard(id: MessageId | null): void {
  cardStore.setState({ id })
}

function DropButton({ world, flight: { id } }: ShownMessage) {
  const stores = useStores()
  const { run } = useRequest('notice')
  const isPaused = useFrameStore(stores.clusterStore, isTimePaused)
  const drop = offerOf(messageActions.drop, { world, id, isPaused })
  if (drop.whyNot !== null) return null
  return (
    <ActionButton
      aria-label={`${drop.label} this message`}
      offer={drop}
      perform={({ requests }) => run(() => sendAndClose(stores, requests))}
    />
  )
}

function MessageTools({ world, flight, isGone }: ShownMessage) {
  const { perform } = usePerform('notice')
  const isPaused = useFrameStore(useStores().clusterStore, isTimePaused)
  const target = { world, id: flight.id, isPaused }
  return (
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
