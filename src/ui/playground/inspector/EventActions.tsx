import { requestsIn } from '../../../runtime/scenario/from-run/requests-in'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { eventActions, eventMessageActions } from '../../actions/event-actions'
import { usePerform } from '../../actions/use-perform'
import panel from '../../parts/Panel.module.css'
import { Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import type { SeenEvent } from './use-event'

/** The most messages with a button that goes to their sending. For the others, the user selects the message. */
const mostSends = 3

export interface EventActionsProps {
  readonly event: number
  readonly seen: SeenEvent
}

/** The actions for an event: go there, begin a branch there, replay the run without it, or go to its cause. */
export function EventActions({ event, seen }: EventActionsProps) {
  const { debugStore } = useStores()
  const { perform, isBusy, problem } = usePerform()
  const isShown = useFrameStore(debugStore, ({ moment }) => moment?.event === event)
  const { step, before } = seen
  const isRequested = before !== null && requestsIn(step, before).length > 0
  const subject = { event, isShown, isRequested }
  const replayWithout = offerOf(eventActions.replayWithout, subject)
  const sends = step.applied.taken.slice(0, mostSends)
  const hasOthers = sends.length > 1
  // No second move may begin while one is under way.
  const shared = isBusy ? { perform, disabled: true } : { perform }
  return (
    <>
      <div className={panel.actions}>
        <ActionButton offer={offerOf(eventActions.goTo, subject)} {...shared} />
        <ActionButton offer={offerOf(eventActions.fork, subject)} {...shared} />
        {sends.map((flying) => {
          const offer = offerOf(eventMessageActions.goToSending, { event, flying, hasOthers })
          return (
            <ActionButton
              key={flying.id}
              aria-label={offer.searchLabel ?? undefined}
              offer={offer}
              {...shared}
            />
          )
        })}
        {replayWithout.whyNot === null && <ActionButton offer={replayWithout} {...shared} />}
      </div>
      <Problem text={problem} />
    </>
  )
}
