import type { Lesson } from '../../../deck/lesson'
import type { Player } from '../../controls/time/player'
import { sliderKeys } from '../../controls/time/use-move-keys'
import { StepTooltip } from '../../controls/time/StepTooltip'
import { useStepPointer } from '../../controls/time/use-step-pointer'
import styles from './ProgressBar.module.css'

interface ProgressBarProps {
  readonly lesson: Lesson
  readonly player: Player
}

/**
 * The whole lesson as a bar, which is filled up to the shown step. Every step has the same share of it, and a click or a
 * drag goes to one. Only the shown step's section is named. Nothing is measured, so the build can draw it.
 */
export function ProgressBar({ lesson, player }: ProgressBarProps) {
  const { current } = player
  const steps = lesson.steps.length
  const stretches = stretchesOf(lesson)
  const stretchAt = (step: number) => stretches.findLast(({ first }) => first <= step)
  const nameOf = (step: number) =>
    [`Step ${step + 1}`, stretchAt(step)?.name].filter(Boolean).join(': ')
  const stepAt = (part: number) => Math.max(0, Math.min(Math.floor(part * steps), steps - 1))
  const { props, hover } = useStepPointer(stepAt, player)
  const percent = (count: number) => `${(count / steps) * 100}%`
  const sections = stretches.filter(({ name }) => name !== null)
  const shown = stretchAt(current)
  return (
    <>
      <div
        className={styles.track}
        role="slider"
        tabIndex={0}
        aria-label="Shown step"
        aria-valuemin={1}
        aria-valuemax={steps}
        aria-valuenow={current + 1}
        aria-valuetext={nameOf(current)}
        onKeyDown={sliderKeys(player.move)}
        {...props}
      >
        {stretches.map(({ first, length }) => (
          <span key={first} className={styles.stretch} style={{ width: percent(length) }}>
            <span
              style={{ scale: `${Math.max(0, Math.min((current + 1 - first) / length, 1))} 1` }}
            />
          </span>
        ))}
        {hover !== null && <StepTooltip part={(hover + 0.5) / steps} text={nameOf(hover)} />}
      </div>
      {sections.length > 0 && (
        <p className={styles.section} data-section>
          <span style={{ width: percent(shown?.first ?? 0) }} />
          {shown?.name != null && (
            <span>
              {`Part ${sections.indexOf(shown) + 1} of ${sections.length}`} <b>{shown.name}</b>
            </span>
          )}
        </p>
      )}
    </>
  )
}

/** A piece of the bar: a section, or a step that is in none. */
interface Stretch {
  readonly name: string | null
  /** Its first step, counted from 0, and the number of its steps. */
  readonly first: number
  readonly length: number
}

function stretchesOf({ steps }: Lesson): readonly Stretch[] {
  const stretches: Stretch[] = []
  for (const [i, { section }] of steps.entries()) {
    const last = stretches.at(-1)
    if (section === null && last?.name != null)
      stretches[stretches.length - 1] = { ...last, length: last.length + 1 }
    else stretches.push({ name: section, first: i, length: 1 })
  }
  return stretches
}
