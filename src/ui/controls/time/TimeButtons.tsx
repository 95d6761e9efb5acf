import { useState, type ReactNode } from 'react'

import type { EventMove } from '../../../playground/debug/debugger'
import { grouped, speed } from '../../../core/explain/words'
import { offerOf, type Action, type Offer } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import type { TimeSubject } from '../../actions/subjects'
import { useTimeSubject } from '../../actions/use-time-subject'
import { timeActions } from '../../actions/time-actions'
import { usePerform } from '../../actions/use-perform'
import { Icon } from '../../parts/Icon'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import styles from './Transport.module.css'
import { usePlayback } from '../../actions/playback/use-playback'
import { useShown } from '../../actions/playback/use-shown'

type Step = Exclude<EventMove, 'start' | 'end'>

/** Goes to the next or previous event or milestone. */
export function MoveButton({ to }: { readonly to: Step }) {
  const { perform } = usePerform('notice')
  const offer = offerOf<TimeSubject>(timeActions[to], useTimeSubject())
  return (
    <ActionButton className={styles.move} offer={offer} perform={perform}>
      <TransportIcon name={to} />
    </ActionButton>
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
        title={`${label} (${timeActions.goToEvent.key.shown})`}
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
  const { perform } = usePerform('notice')
  const time = useTimeSubject(0)
  return (
    <ActionButton
      id="play"
      className={styles.play}
      offer={offerOf(timeActions.toggle, time)}
      perform={perform}
    >
      <Icon name={time.isPlaying ? 'pause' : 'play'} />
    </ActionButton>
  )
}

/** Buttons that lead out of the past, back to the user's own cluster, and to the first error, while they apply. */
export function ReviewButtons() {
  const { perform } = usePerform('notice')
  const time = useTimeSubject()
  const { firstError, fork, backToPresent, backToLesson, backToOwn } = timeActions
  const toError = offerOf(firstError, time)
  const ways = [fork, backToPresent, backToLesson, backToOwn]
    .map((action: Action<TimeSubject>) => offerOf(action, time))
    .filter(({ whyNot }) => whyNot === null)
  /** Focuses the play button, because the pressed button disappears. */
  const leave = (offer: Offer) => {
    document.getElementById('play')?.focus()
    perform(offer)
  }
  return (
    <>
      {toError.whyNot === null && (
        <ActionButton className={styles.error} offer={toError} perform={perform}>
          <Icon name="bad" /> {toError.label}
        </ActionButton>
      )}
      {ways.map((offer) => (
        <ActionButton key={offer.label} className={styles.way} offer={offer} perform={leave} />
      ))}
    </>
  )
}

/** The speed of the cluster and of replays. */
export function SpeedControl() {
  const { perform } = usePerform('notice')
  const time = useTimeSubject()
  return (
    <div className={styles.speed} role="group" aria-label="Speed">
      <ActionButton className="" offer={offerOf(timeActions.slower, time)} perform={perform}>
        <Icon name="slower" />
      </ActionButton>
      <span>{speed(time.perMille)}</span>
      <ActionButton className="" offer={offerOf(timeActions.faster, time)} perform={perform}>
        <Icon name="faster" />
      </ActionButton>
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
