import { KeptLine } from '../../controls/time/KeptLine'
import {
  MoveButton,
  EventField,
  ReviewButtons,
  SpeedControl,
  TransportIcon,
} from '../../controls/time/TimeButtons'
import styles from '../../controls/time/Transport.module.css'
import { useShown } from '../../actions/playback/use-shown'

/** The parts of the time bar that a phone has no room for, in a popover. */
export function TransportMore() {
  const { branch, isPast, isAway } = useShown(100)
  return (
    <>
      <button
        type="button"
        className={styles.move}
        aria-label="More time controls"
        title="More"
        popoverTarget="more-time"
      >
        <TransportIcon name="more" />
      </button>
      <div
        id="more-time"
        popover="auto"
        className={styles.more}
        role="group"
        aria-label="More time controls"
      >
        <div className={styles.moreRow}>
          <MoveButton to="previousMilestone" />
          <span>milestone</span>
          <MoveButton to="nextMilestone" />
          <SpeedControl />
        </div>
        <div className={styles.moreRow}>
          <span>{branch}, event</span>
          <EventField />
        </div>
        <div className={styles.moreRow}>{!isPast && !isAway && <ReviewButtons />}</div>
        <KeptLine />
      </div>
    </>
  )
}
