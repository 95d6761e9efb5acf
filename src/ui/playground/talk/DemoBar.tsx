import type { Move } from '../../../playground/debug/debugger'
import type { Demo } from '../../../playground/demos/demos'
import { lessonLink, sections } from '../../../route'
import { BackAndNext } from '../../controls/time/BackAndNext'
import styles from './Talk.module.css'

interface DemoBarProps {
  readonly index: number
  readonly move: (to: Move) => void
  readonly slides: number
  readonly onWhatIf: () => void
}

/** How far a demo has come, What if…, Back and Next. */
export function DemoBar({ index, slides, move, onWhatIf }: DemoBarProps) {
  return (
    <nav className={styles.bar} aria-label="Steps">
      <div className={styles.progress}>
        <span className="vh">{`${index + 1} of ${slides}`}</span>
        {Array.from({ length: slides }, (_, i) => (
          <i key={i} data-done={i <= index} />
        ))}
      </div>
      <button type="button" className="btn" data-what-if onClick={onWhatIf}>
        What if…
      </button>
      <BackAndNext
        onBack={index === 0 ? null : () => move('previousStep')}
        onNext={index === slides - 1 ? null : () => move('nextStep')}
      />
    </nav>
  )
}

/** The question, and the ways on from a demo. */
export function DemoHeading({ demo }: { readonly demo: Demo }) {
  return (
    <>
      <p>{demo.question}</p>
      <a href={lessonLink(demo.lesson)}>Lesson</a>
      <a href={sections.Demos}>All demos</a>
    </>
  )
}
