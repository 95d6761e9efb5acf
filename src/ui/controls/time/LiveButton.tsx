import type { DebugState } from '../../../playground/debug/debugger'
import { shownBranch } from '../../../playground/store/debug-store'
import { ActionButton } from '../../actions/ActionButton'
import { isOwnWork, wayToLive } from '../../actions/playback/live'
import { usePlayback } from '../../actions/playback/use-playback'
import { isPast as isPastShown } from '../../actions/playback/use-shown'
import { timeActions } from '../../actions/time-actions'
import { usePerform } from '../../actions/use-perform'
import { useTimeOffer } from '../../actions/use-time-subject'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './Transport.module.css'
import { TransportIcon } from './TransportIcon'

/** The one way back. Where there is none to go, it says whether time runs. */
export function LiveButton() {
  const { perform } = usePerform('notice')
  const offer = useTimeOffer(timeActions.live)
  const { state, isReplaying } = usePlayback()
  const { way, work, isPast, note } = useFrameStore(useStores().debugStore, placeOf)
  const status = work !== null ? 'working' : !isPast ? state : isReplaying ? 'replaying' : 'past'
  return (
    <div className={styles.live} data-testid="playback" data-state={status}>
      {way === null || work !== null ? (
        <span className={styles.status}>{work === null ? stateWords[state] : `${work}…`}</span>
      ) : (
        <ActionButton
          className={styles.toLive}
          data-way={way}
          offer={offer}
          perform={(chosen) => {
            // The pressed button disappears.
            document.getElementById('play')?.focus()
            perform(chosen)
          }}
        >
          {offer.label} <TransportIcon name="nextStep" />
        </ActionButton>
      )}
      {note !== null && <small title={note}>{note}</small>}
    </div>
  )
}

function placeOf(state: DebugState) {
  return {
    way: wayToLive(state),
    work: state.work?.what ?? null,
    isPast: isPastShown(state),
    note: noteOf(state),
  }
}

/** Names a branch that the user has made, because nothing else on the screen does. */
function noteOf(state: DebugState): string | null {
  if (state.shown === state.own) return null
  const { name } = shownBranch(state)
  if (wayToLive(state) !== 'own') return name
  return isOwnWork(state) ? `leaves ${name}` : 'to my cluster'
}

const stateWords = {
  waiting: 'Starting',
  playing: 'Live',
  pausing: 'Live',
  paused: 'Paused',
  resuming: 'Paused',
  late: 'Waiting…',
} as const
