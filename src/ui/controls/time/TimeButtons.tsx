import { useState, type ReactNode } from 'react'

import { stepSpeed } from '../../../runtime/cluster/speeds'
import type { Move } from '../../../playground/debug/debugger'
import { grouped, speed } from '../../../core/explain/words'
import { hasLesson, showMode } from '../../../playground/store/navigate'
import { modeOf } from '../../../playground/store/route'
import { actions } from '../../actions/actions'
import { Icon } from '../../parts/Icon'
import { backToOwn, useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import styles from './Transport.module.css'
import { backToPresent, useMove } from '../../actions/playback/use-move'
import { usePlayback } from '../../actions/playback/use-playback'
import { useShown } from '../../actions/playback/use-shown'

type Step = Exclude<Move, 'start' | 'end'>

/** Goes to the next or previous event or milestone. */
export function MoveButton({ to }: { readonly to: Step }) {
  const move = useMove()
  const { event, earliest, last } = useShown(100)
  const { label, key } = actions[to]
  const isBack = to === 'previous' || to === 'previousMilestone'
  const isOver = isBack ? event <= earliest : to === 'nextMilestone' && event >= last
  return (
    <button
      type="button"
      className={styles.move}
      aria-label={label}
      title={`${label} (${key.shown})`}
      disabled={isOver}
      onClick={() => move(to)}
    >
      <TransportIcon name={to} />
    </button>
  )
}

/** The number of the shown event. The user can type another one to go there. */
export function EventField() {
  const { cluster } = useStores()
  const { run } = useRequest('notice')
  const { event, last, isPast } = useShown(100)
  return (
    <NumberField
      label="Go to event"
      value={event}
      onSubmit={(wanted) => run(() => cluster.goTo(wanted))}
    >
      {isPast && <span className={styles.of}>of {grouped(last)}</span>}
    </NumberField>
  )
}

interface NumberFieldProps {
  readonly label: string
  readonly value: number
  readonly onSubmit: (wanted: number) => void
  readonly children: ReactNode
}

export function NumberField({ label, value, onSubmit, children }: NumberFieldProps) {
  const [written, setWritten] = useState<string | null>(null)
  const text = written ?? grouped(value)
  return (
    <form
      className={styles.event}
      onSubmit={(submitted) => {
        submitted.preventDefault()
        const wanted = Number((written ?? '').replaceAll(/[\s,]/g, ''))
        setWritten(null)
        if (written === null || !Number.isFinite(wanted)) return
        onSubmit(wanted)
      }}
    >
      <input
        id="go-to-event"
        className={styles.number}
        aria-label={label}
        title={`${label} (G)`}
        inputMode="numeric"
        autoComplete="off"
        spellCheck={false}
        style={{ width: `${Math.max(2, text.length) + 1.6}ch` }}
        value={text}
        onChange={({ target }) => setWritten(target.value)}
        onFocus={({ target }) => target.select()}
        onBlur={() => setWritten(null)}
        onKeyDown={(key) => {
          if (key.key === 'Escape') setWritten(null)
        }}
      />
      {children}
    </form>
  )
}

/** Plays or pauses: the cluster in the present, the recording in the past. */
export function PlayButton() {
  const { state, isReplaying, send } = usePlayback()
  const { isPast } = useShown()
  const isRunning = state === 'playing' || state === 'pausing' || state === 'waiting'
  const isPlaying = isPast ? isReplaying : isRunning
  const name = isPlaying ? 'Pause' : isPast ? 'Replay' : 'Play'
  return (
    <button
      id="play"
      type="button"
      className={styles.play}
      aria-label={name}
      title={`${name} (Space)`}
      onClick={() => send({ type: 'toggle' })}
    >
      <Icon name={isPlaying ? 'pause' : 'play'} />
    </button>
  )
}

/** Buttons that lead out of the past, back to the user's own cluster, and to the first error. */
export function ReviewButtons() {
  const stores = useStores()
  const { cluster, debugStore, viewStore } = stores
  const { run } = useRequest('notice')
  const { isPast, isAway, event, last, firstError } = useShown(100)
  const hasLeftLesson = useFrameStore(
    viewStore,
    (view) => hasLesson(view) && modeOf(view.route) !== 'learn',
  )
  const isOwnLive = useFrameStore(debugStore, ({ live, own }) => live === own)
  const isVisit = isAway && isOwnLive
  /** Focuses the play button, because the pressed button disappears. */
  const leave = (how: () => Promise<void>) => {
    document.getElementById('play')?.focus()
    run(how)
  }
  return (
    <>
      {firstError !== null && firstError !== event && (
        <button
          type="button"
          className={styles.error}
          title={`Event ${grouped(firstError)}`}
          onClick={() => run(() => cluster.goTo(firstError))}
        >
          <Icon name="bad" /> First error
        </button>
      )}
      {isPast && (
        <>
          <button
            type="button"
            className={styles.way}
            title="Continue from this moment in a new branch (F)"
            onClick={() => leave(() => cluster.fork())}
          >
            Fork here
          </button>
          {/* The servers of an opened run don’t run, so its present is its end. */}
          {(!isVisit || event < last) && (
            <button
              type="button"
              className={styles.way}
              onClick={() => leave(() => (isVisit ? cluster.move('end') : backToPresent(cluster)))}
            >
              Back to the present
            </button>
          )}
        </>
      )}
      {isAway && hasLeftLesson && (
        <button type="button" className={styles.way} onClick={() => showMode(viewStore, 'learn')}>
          Back to the lesson
        </button>
      )}
      {isAway && (
        <button
          type="button"
          className={styles.way}
          title="Your cluster continues where you left it. This run stays as a branch."
          onClick={() => leave(() => backToOwn(stores))}
        >
          Back to my cluster
        </button>
      )}
    </>
  )
}

/** The speed of the cluster and of replays. */
export function SpeedControl() {
  const { perMille, send } = usePlayback()
  return (
    <div className={styles.speed} role="group" aria-label="Speed">
      <button
        type="button"
        aria-label="Slower"
        title="Slower ([)"
        disabled={stepSpeed(perMille, 'slower') === perMille}
        onClick={() => send({ type: 'slower' })}
      >
        <Icon name="slower" />
      </button>
      <span>{speed(perMille)}</span>
      <button
        type="button"
        aria-label="Faster"
        title="Faster (])"
        disabled={stepSpeed(perMille, 'faster') === perMille}
        onClick={() => send({ type: 'faster' })}
      >
        <Icon name="faster" />
      </button>
    </div>
  )
}

/** Says whether time runs, is paused, or the past is shown. */
export function TimePill() {
  const { state, isReplaying } = usePlayback()
  const { isPast } = useShown()
  const words = isPast ? (isReplaying ? 'Replaying' : 'Review') : stateWords[state]
  return (
    <span className={styles.pill} data-state={isPast ? 'review' : state} data-testid="playback">
      {words}
    </span>
  )
}

const stateWords = {
  waiting: 'Starting',
  playing: 'Live',
  pausing: 'Live',
  paused: 'Paused',
  resuming: 'Paused',
  late: 'Waiting…',
} as const

const paths = {
  previousMilestone: <path d="M8 3.5 3.5 8 8 12.5M12.5 3.5 8 8l4.5 4.5" />,
  previous: (
    <>
      <path d="M4 3.5v9" />
      <path d="M12.5 3.5v9L6 8z" fill="currentColor" stroke="none" />
    </>
  ),
  next: (
    <>
      <path d="M12 3.5v9" />
      <path d="M3.5 3.5v9L10 8z" fill="currentColor" stroke="none" />
    </>
  ),
  nextMilestone: <path d="M8 3.5 12.5 8 8 12.5M3.5 3.5 8 8l-4.5 4.5" />,
  more: <path d="M3 8h.1M8 8h.1M13 8h.1" strokeWidth="2.5" strokeLinecap="round" />,
} as const

type TransportIconName = keyof typeof paths

/** The icons of the time bar. */
export function TransportIcon({ name }: { readonly name: TransportIconName }) {
  return (
    <svg className="ic" viewBox="0 0 16 16" aria-hidden="true">
      {paths[name]}
    </svg>
  )
}
