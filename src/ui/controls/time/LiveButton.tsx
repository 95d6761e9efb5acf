import type { DebugState } from '../../../playground/debug/debugger'
import { shownBranch } from '../../../playground/store/debug-store'
import { isOwnWork, wayToLive } from '../../actions/playback/live'
import { usePlayback } from '../../actions/playback/use-playback'
import { isPast as isPastShown } from '../../actions/playback/use-shown'
import { timeActions } from '../../actions/time-actions'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { WayButton } from './TimeButtons'
import styles from './Transport.module.css'
import { TransportIcon } from './TransportIcon'

/** The one way back. Where there is none to go, it says whether time runs. */
export function LiveButton() {
  const { state, isReplaying } = usePlayback()
  const { way, work, isPast, note } = useFrameStore(useStores().debugStore, placeOf)
  const status = work !== null ? 'working' : !isPast ? state : isReplaying ? 'replaying' : 'past'
  return (
    <div className={styles.live} data-testid="playback" data-state={status}>
      {way === null || work !== null ? (
        <span className={styles.status}>{work === null ? stateWords[state] : `${work}…`}</span>
      ) : (
        <WayButton action={timeActions.live} className={styles.toLive} data-way={way}>
          {timeActions.live.label} <TransportIcon name="nextStep" />
        </WayButton>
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
