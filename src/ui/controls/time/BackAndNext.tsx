import type { ReactNode } from 'react'
import { Icon } from '../../parts/Icon'

interface BackAndNextProps {
  /** Null disables the button. */
  readonly onBack: (() => void) | null
  readonly onNext: (() => void) | null
  readonly label?: string | undefined
  /** Whether the slide waits for an answer, so that Next is not the dark button. */
  readonly isAsking?: boolean
  /** Whether Next ignores clicks for a moment. It keeps the focus meanwhile. */
  readonly isGuarded?: boolean
  /** The button that plays or pauses. */
  readonly play?: ReactNode
}

/** Back, Play and Next on a slide, where they have words too. */
export function BackAndNext(props: BackAndNextProps) {
  const { onBack, onNext, label = 'Next', isAsking = false, isGuarded = false } = props
  return (
    <>
      <button
        type="button"
        className="btn"
        data-back
        disabled={onBack === null}
        onClick={() => onBack?.()}
      >
        <Icon name="previousStep" />
        Back
      </button>
      {props.play}
      <button
        type="button"
        className={isAsking ? 'btn' : 'btn ink'}
        data-next
        disabled={onNext === null}
        aria-disabled={isGuarded || undefined}
        onClick={() => isGuarded || onNext?.()}
      >
        {label}
        <Icon name="nextStep" />
      </button>
    </>
  )
}
