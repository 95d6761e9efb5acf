import styles from './StepTooltip.module.css'

interface StepTooltipProps {
  /** The step's place along its track, from 0 to 1. */
  readonly part: number
  readonly text: string
}

/** Names the step under the pointer, and stays within the track. */
export function StepTooltip({ part, text }: StepTooltipProps) {
  return (
    <span
      className={styles.tooltip}
      style={{ left: `${part * 100}%`, translate: `${part * -100}%` }}
    >
      {text}
    </span>
  )
}
