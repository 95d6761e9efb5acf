import { useEffect, useState, type ReactNode } from 'react'

import { Icon } from '../../parts/Icon'
import { isMoving, isPausable, type LessonPlayer, type Playable } from '../player/lesson-player'
import { usePlayerState } from '../player/use-player'

interface StepButtonsProps {
  readonly player: LessonPlayer<Playable>
  readonly onNext: () => void
  /** The label of Next while a question is open. */
  readonly skipLabel?: string
  /** Whether the following steps explain a question's answer, so that Next need not reveal it first. */
  readonly playsAnswer?: boolean
  /** The label of Next at the last step, if it leads anywhere. */
  readonly lastLabel?: string
  /** Whether another button pauses, so that the motion's button only replays. */
  readonly hasOwnPause?: boolean
  readonly children?: ReactNode
}

/** Back, Next, pause or replay, and the number of the step. */
export function StepButtons(props: StepButtonsProps) {
  const { player, onNext, skipLabel = 'Just show me', playsAnswer = false, lastLabel } = props
  const { index, phase, problem, isAsking } = usePlayerState(player)
  const { steps, goal } = player.lesson
  const isLast = index === steps.length - 1
  const isGuarded = useHasJustEnded(isAsking && isMoving({ phase })) && isAsking
  function label(): string | undefined {
    if (problem !== null) return 'Try again'
    if (isAsking) return isMoving({ phase }) ? 'Skip ahead' : skipLabel
    return isLast ? lastLabel : 'Next'
  }
  function revealOrGoOn(): void {
    if (playsAnswer || problem !== null || !player.reveal()) onNext()
  }
  return (
    <>
      <button
        type="button"
        className="btn"
        disabled={index === 0}
        onClick={() => player.previous()}
      >
        Back
      </button>
      <button
        type="button"
        className={isAsking ? 'btn' : 'btn ink'}
        data-next
        disabled={label() === undefined}
        aria-disabled={isGuarded || undefined}
        onClick={isGuarded ? undefined : revealOrGoOn}
      >
        {label() ?? 'Next'}
      </button>
      <MotionButton player={player} onlyReplays={props.hasOwnPause === true} />
      {props.children}
      <span>
        {goal === null
          ? `${index + 1} of ${steps.length}`
          : `Solution, ${index} of ${steps.length - 1}`}
      </span>
    </>
  )
}

/** For this long after a motion, a click was meant for “Skip ahead”, and must not give the answer away. */
const lateClickMs = 1000

function useHasJustEnded(isOn: boolean): boolean {
  const [wasOn, setWasOn] = useState(isOn)
  if (isOn && !wasOn) setWasOn(true)
  useEffect(() => {
    const timer = wasOn && !isOn ? setTimeout(() => setWasOn(false), lateClickMs) : undefined
    return () => clearTimeout(timer)
  }, [isOn, wasOn])
  return wasOn && !isOn
}

/** The labels of the button that controls a motion, by its icon. */
const motionLabels = { pause: 'Pause', play: 'Continue', replay: 'Replay' } as const

/** Pauses a step while it moves, and replays it afterwards. */
function MotionButton({
  player,
  onlyReplays,
}: {
  readonly player: LessonPlayer<Playable>
  readonly onlyReplays: boolean
}) {
  const { phase, hasMotion, isPaused, isAhead } = usePlayerState(player)
  const action =
    onlyReplays || !hasMotion || !isPausable({ phase, isAhead })
      ? 'replay'
      : isPaused
        ? 'play'
        : 'pause'
  const label = motionLabels[action]
  return (
    <button
      type="button"
      className="btn"
      aria-label={label}
      title={onlyReplays ? label : `${label} (K)`}
      disabled={!hasMotion}
      onClick={() => (onlyReplays ? player.replay() : player.toggleMotion())}
    >
      <Icon name={action} />
    </button>
  )
}
