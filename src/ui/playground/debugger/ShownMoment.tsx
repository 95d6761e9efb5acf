import { ActionButton } from '../../actions/ActionButton'
import { offerOf } from '../../actions/action'
import { debuggerActions } from '../../actions/debugger-actions'
import { useShown } from '../../actions/playback/use-shown'
import { timeActions } from '../../actions/time-actions'
import type { Perform } from '../../actions/use-perform'
import { useTimeOffer } from '../../actions/use-time-subject'
import { useWantedFocus } from '../../actions/use-wanted-focus'
import { NumberField } from '../../controls/time/NumberField'
import controls from '../../parts/Controls.module.css'
import { useRequest } from '../../parts/use-request'

/** How often the event's number changes while time runs, in milliseconds. */
const redrawMs = 250

/** The row below the branches: it goes to a moment of the shown branch, and begins a new branch there. */
export function ShownMoment({ perform }: { readonly perform: Perform }) {
  const fork = useTimeOffer(timeActions.fork)
  const firstError = useTimeOffer(timeActions.firstError)
  const offers = [fork, offerOf(debuggerActions.resetToStart, null)]
  if (firstError.whyNot === null) offers.push(firstError)
  return (
    <div className={controls.row}>
      {offers.map((offer) => (
        <ActionButton
          key={offer.label}
          className={controls.small}
          offer={offer}
          perform={perform}
        />
      ))}
      <EventField />
    </div>
  )
}

/** The number of the shown event. The user can type another one to go there. */
function EventField() {
  const { goTo } = useRequest('notice')
  const { event } = useShown(redrawMs)
  useWantedFocus('go-to-event')
  return (
    <>
      <span className="kicker">event</span>
      <NumberField label="Go to event" value={event} onSubmit={goTo} />
    </>
  )
}
