import { grouped } from '../../../core/explain/words'
import { useShownSentence } from '../../controls/time/shown-sentence'
import { useMove } from '../../actions/playback/use-move'
import { useShown } from '../../actions/playback/use-shown'
import { SlidePage } from './SlidePage'

/** Any run as a slide for a lecture hall. It says what has just happened. */
export function Present() {
  const move = useMove()
  return (
    <SlidePage title="Raft playground" text={<LastEvent />}>
      <button type="button" className="btn" onClick={() => move('previous')}>
        Back
      </button>
      <button type="button" className="btn ink" data-next onClick={() => move('next')}>
        Next
      </button>
      <EventCount />
    </SlidePage>
  )
}

function LastEvent() {
  return <p>{useShownSentence().text}</p>
}

function EventCount() {
  const { event, last } = useShown(100)
  return (
    <span>
      Event {grouped(event)} of {grouped(last)}
    </span>
  )
}
