import { lookAtEvent } from '../../../playground/store/selection-store'
import { useShown } from '../../actions/playback/use-shown'
import { timeActions } from '../../actions/time-actions'
import { useWantedFocus } from '../../actions/use-wanted-focus'
import { useKeptWords } from '../../controls/time/KeptLine'
import { NumberField } from '../../controls/time/NumberField'
import { useShownSentence } from '../../controls/time/shown-sentence'
import { EventControls } from '../../controls/time/TimeBar'
import { useMoves, WayButton } from '../../controls/time/TimeButtons'
import { Timeline } from '../../controls/time/Timeline'
import styles from '../../controls/time/Transport.module.css'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import { BranchStrip } from '../debugger/BranchStrip'

/** The run by single events: moves, the event's number, branches, and the timeline with a lane for each server. */
export function TimeDetails() {
  const buttons = (
    <>
      <InspectButton />
      <WayButton action={timeActions.fork} />
      <WayButton action={timeActions.firstError} />
      <BranchName />
    </>
  )
  return (
    <EventControls player={useMoves()} field={<EventField />} buttons={buttons}>
      <Timeline />
    </EventControls>
  )
}

/** The number of the shown event. The user can type another one to go there. */
function EventField() {
  const { goTo } = useRequest('notice')
  const event = useShown(250).event
  useWantedFocus('go-to-event')
  return (
    <>
      <span className={styles.of}>event</span>
      <NumberField label="Go to event" value={event} onSubmit={goTo} />
    </>
  )
}

/** Selects the event that the sentence is about. */
function InspectButton() {
  const { viewStore } = useStores()
  const { event } = useShownSentence()
  return (
    <button
      type="button"
      className={styles.way}
      disabled={event === null}
      onClick={() => event !== null && lookAtEvent(viewStore, event)}
    >
      Inspect the event
    </button>
  )
}

function BranchName() {
  return (
    <div className={styles.branch} title={useKeptWords()}>
      <BranchStrip />
    </div>
  )
}
