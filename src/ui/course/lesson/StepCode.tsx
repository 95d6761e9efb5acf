import type { LessonStep } from '../../../course/lesson/lesson'
import styles from './StepCode.module.css'

/** The `code` lines of a step. Their signs stay, so that a change can be read without colours. */
export function StepCode({ step }: { readonly step: LessonStep | undefined }) {
  if (step === undefined || step.code.length === 0) return null
  return (
    <pre className={styles.code}>
      {step.code.map((line, i) => {
        const Line = line.startsWith('-') ? 'del' : line.startsWith('+') ? 'ins' : 'span'
        return <Line key={i}>{line}</Line>
      })}
    </pre>
  )
}
