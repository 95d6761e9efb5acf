import { RequestError } from '../../../core/lib/request-error'
import { messageName } from '../../../core/explain/messages'
import { peerName } from '../../../core/explain/words'
import { requestsIn } from '../../../runtime/scenario/from-run/requests-in'
import { showDebugTab } from '../../../playground/store/navigate'
import type { InFlight } from '../../../core/world/world'
import panel from '../../parts/Panel.module.css'
import { Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import styles from './EventPanel.module.css'
import { findSend } from './find-message'
import { useGoToEvent, type SeenEvent } from './use-event'

/** The most messages with a button that goes to their sending. For the others, the user selects the message. */
const mostSends = 3

export interface EventActionsProps {
  readonly event: number
  readonly seen: SeenEvent
}

/** The actions for an event: go there, fork there, replay the run without it, or go to its cause. */
export function EventActions({ event, seen }: EventActionsProps) {
  const { cluster, debugStore, viewStore } = useStores()
  const { run, isBusy, problem } = useRequest()
  const goToEvent = useGoToEvent()
  const isHere = useFrameStore(debugStore, ({ moment }) => moment?.event === event)
  const { step, before } = seen
  const isChosen = before !== null && requestsIn(step, before).length > 0
  const goToSend = async ({ id }: InFlight) => {
    const found = await findSend(cluster, id, event - 1)
    if (found === null)
      throw new RequestError('The event that sent it was not found. It may be too old.')
    await goToEvent(found.event)
  }
  const fork = async () => {
    await cluster.goTo(event)
    await cluster.fork()
  }
  /** Opens the list of branches, which shows the result. The event doesn't exist in the new branch. */
  const without = async () => {
    await cluster.replayWithout(event)
    showDebugTab(viewStore, 'branches')
    viewStore.setState({ selection: null, phoneTab: 'control' })
  }
  const sends = step.applied.taken.slice(0, mostSends)
  return (
    <>
      <div className={`${panel.actions} ${styles.actions}`}>
        <button
          type="button"
          className="btn"
          disabled={isBusy || isHere}
          onClick={() => run(() => cluster.goTo(event))}
        >
          {isHere ? 'Shown now' : 'Go to this event'}
        </button>
        <button type="button" className="btn" disabled={isBusy} onClick={() => run(fork)}>
          Fork at {event}
        </button>
        {sends.map((flying) => (
          <button
            key={flying.id}
            type="button"
            className="btn"
            disabled={isBusy}
            aria-label={`Go to the sending of ${messageName(flying.message)} from ${peerName(flying.from)}`}
            onClick={() => run(() => goToSend(flying))}
          >
            {sends.length === 1 ? 'Go to sending' : `Go to sending, ${peerName(flying.from)}`}
          </button>
        ))}
        {isChosen && (
          <button type="button" className="btn" disabled={isBusy} onClick={() => run(without)}>
            Replay without this event
          </button>
        )}
      </div>
      <Problem text={problem} />
    </>
  )
}
