import type { ReactNode } from 'react'

import { isMoving, type LessonPlayer } from './lesson-player'
import { usePlayerState } from './use-player'

interface StepButtonsProps {
  readonly player: LessonPlayer
  readonly onNext: () => void
  /** The label of Next while a question is open. */
  readonly skipLabel?: string
  /** The label of Next at the last step, if it leads anywhere. */
  readonly lastLabel?: string
  readonly children?: ReactNode
}

/** Back, Next, and the number of the step. */
export function StepButtons(props: StepButtonsProps) {
  const { player, onNext, skipLabel = 'Just show me', lastLabel } = props
  const { index, phase, problem, isAsking } = usePlayerState(player)
  const { steps, goal } = player.lesson
  const isLast = index === steps.length - 1
  function label(): string | undefined {
    if (problem !== null) return 'Try again'
    if (isAsking) return isMoving({ phase }) ? 'Skip ahead' : skipLabel
    return isLast ? lastLabel : 'Next'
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
        onClick={onNext}
      >
        {label() ?? 'Next'}
      </button>
      {props.children}
      <span>
        {goal === null
          ? `${index + 1} of ${steps.length}`
          : `Solution, ${index} of ${steps.length - 1}`}
      </span>
    </>
  )
}
