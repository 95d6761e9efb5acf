import type { ComponentProps } from 'react'

import { speed } from '../../../core/explain/words'
import { isInPast, type DebugState } from '../../../playground/debug/debugger'
import { shownBranch } from '../../../playground/store/debug-store'
import type { Grain } from '../../../playground/store/selection-store'
import { inDetail, storyOf } from '../../../playground/story/story'
import { hasOwnRun, watchesDemo } from '../../../route'
import { ActionButton } from '../../actions/ActionButton'
import type { Action } from '../../actions/action'
import { canGoLive } from '../../actions/playback/live'
import { speeds } from '../../actions/playback/playbacks'
import { useMove } from '../../actions/playback/use-move'
import { usePlayback } from '../../actions/playback/use-playback'
import { playbackPart, type TimeSubject } from '../../actions/subjects'
import { timeActions } from '../../actions/time-actions'
import { usePerform } from '../../actions/use-perform'
import { useTimeOffer } from '../../actions/use-time-subject'
import { Icon } from '../../parts/Icon'
import { MenuButton, MenuItem } from '../../parts/menu/MenuButton'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './Transport.module.css'
import type { Moves } from './player'

/** The moves through the branch that the sandbox shows. */
export function useMoves(): Moves {
  const { whyNot: whyNotBack } = useTimeOffer(timeActions.previous)
  const { debugStore, viewStore } = useStores()
  const grain = useFrameStore(viewStore, (state) => state.grain)
  const hasNext = useFrameStore(debugStore, (state) => hasNextStep(state, grain))
  return {
    move: useMove(),
    whyNot(to) {
      if (to === 'nextStep' && !hasNext) return 'There is no later step.'
      return to.startsWith('previous') ? whyNotBack : null
    },
  }
}

/** The live branch always has a next step, because it can run on. */
function hasNextStep(state: DebugState, grain: Grain): boolean {
  if (state.shown === state.live) return true
  const { timeline, length } = shownBranch(state)
  const steps = grain === 'substep' ? inDetail(storyOf(timeline)) : storyOf(timeline)
  const end = grain === 'event' || grain === 'message' ? length : (steps.at(-1)?.event ?? 0)
  return end > (state.moment?.event ?? length)
}

/** Plays or pauses: the cluster in the present, the recording in the past. */
export function PlayButton() {
  const { perform } = usePerform('notice')
  const offer = useTimeOffer(timeActions.toggle)
  const { isPast, isBusy } = useFrameStore(useStores().debugStore, (state) => ({
    isPast: isInPast(state),
    isBusy: state.work !== null,
  }))
  const { isPlaying } = playbackPart(usePlayback(), isPast)
  // In a demo, Space is the next step.
  const hasKey = useFrameStore(useStores().viewStore, ({ route }) => !watchesDemo(route))
  const shown = hasKey ? offer : { ...offer, key: timeActions.toggleMotion.key }
  return (
    <ActionButton id="play" className={styles.play} offer={shown} perform={perform}>
      <Icon name={isPlaying || isBusy ? 'pause' : 'play'} />
    </ActionButton>
  )
}

interface WayButtonProps extends ComponentProps<'button'> {
  readonly action: Action<TimeSubject>
}

/** A button that is there only while its action applies. */
export function WayButton({ action, ...attributes }: WayButtonProps) {
  const { perform } = usePerform('notice')
  const offer = useTimeOffer(action)
  if (offer.whyNot !== null) return null
  return (
    <ActionButton
      className={styles.way}
      offer={offer}
      perform={(chosen) => {
        // The pressed button disappears.
        document.getElementById('play')?.focus()
        perform(chosen)
      }}
      {...attributes}
    />
  )
}

/** The sizes of step that have no button. A demo or a link can choose them. */
const grainNotes: Readonly<Partial<Record<Grain, string>>> = {
  substep: '\nin detail',
  event: '\nby event',
}

/** The speed of the cluster and of replays. */
export function SpeedMenu() {
  const { perMille, send } = usePlayback()
  const { viewStore } = useStores()
  const grain = useFrameStore(viewStore, (state) => state.grain)
  return (
    <div className={styles.speed}>
      <MenuButton name="Speed" text={`${speed(perMille)}${grainNotes[grain] ?? ''}`}>
        {speeds.toReversed().map((each) => (
          <MenuItem
            key={each}
            label={speed(each)}
            note={each === 1000 ? 'real time' : undefined}
            isChosen={each === perMille}
            onChoose={() => send({ type: 'choose', perMille: each })}
          />
        ))}
      </MenuButton>
    </div>
  )
}

/** The way from the past to the present. Where there is none to go, it says whether time runs. */
export function LiveButton() {
  const { debugStore, viewStore } = useStores()
  const { state, isReplaying } = usePlayback()
  const { hasWay, work, isPast, name } = useFrameStore(debugStore, placeOf)
  const isSandbox = useFrameStore(viewStore, ({ route }) => !hasOwnRun(route))
  const status = work !== null ? 'working' : !isPast ? state : isReplaying ? 'replaying' : 'past'
  const words = work !== null ? `${work}…` : isPast ? 'Recording' : stateWords[state]
  return (
    <div className={styles.live} data-testid="playback" data-state={status}>
      {hasWay && work === null ? (
        <WayButton action={timeActions.live} className={styles.toLive} data-way="present">
          {timeActions.live.label} <Icon name="nextStep" />
        </WayButton>
      ) : (
        <span className={styles.status}>{words}</span>
      )}
      {isSandbox && name !== null && <small title={name}>{name}</small>}
    </div>
  )
}

function placeOf(state: DebugState) {
  return {
    hasWay: canGoLive(state),
    work: state.work?.what ?? null,
    isPast: isInPast(state),
    // Nothing else on the screen names a branch that is only looked at.
    name: state.shown === state.own ? null : shownBranch(state).name,
  }
}

const stateWords = {
  waiting: 'Starting',
  playing: 'Live',
  pausing: 'Live',
  paused: 'Paused',
  resuming: 'Paused',
  late: 'Waiting…',
} as const
