import { useRef, useState, type SubmitEvent } from 'react'

import { breakpointText, type Breakpoint } from '../../../runtime/recording/breakpoint'
import { speak } from '../../../playground/store/spoken-store'
import { breakpointActions } from '../../actions/debugger-actions'
import controls from '../../parts/Controls.module.css'
import { Problem } from '../../parts/Section'
import { StopFields } from './StopFields'
import styles from './StopWhen.module.css'
import { breakpointOf, firstDraft, type StopDraft } from './stop-draft'

interface StopFormProps {
  readonly isRunning: (breakpoint: Breakpoint) => boolean
  readonly isBusy: boolean
  readonly onAdd: (breakpoint: Breakpoint) => void
  readonly onRun: (breakpoint: Breakpoint) => void
}

/** The form for a new breakpoint. The user adds it to the list, or runs until it is hit once. */
export function StopForm({ isRunning, isBusy, onAdd, onRun }: StopFormProps) {
  const [draft, setDraft] = useState(firstDraft)
  const [problem, setProblem] = useState<string | null>(null)
  const form = useRef<HTMLFormElement>(null)
  const made = breakpointOf(draft)
  const isUnderWay = made.type === 'made' && isRunning(made.breakpoint)

  function change(changed: Partial<StopDraft>): void {
    setDraft({ ...draft, ...changed })
    setProblem(null)
  }

  /** Calls `act` with the breakpoint, or shows what is wrong with the form. */
  function withMade(act: (breakpoint: Breakpoint) => void): void {
    if (made.type === 'made') return act(made.breakpoint)
    // A mistake in a condition is shown beside the condition.
    if (made.column === null) setProblem(made.sentence)
    const input = form.current?.querySelector<HTMLInputElement | HTMLTextAreaElement>(
      'input, textarea',
    )
    input?.focus()
    if (made.column !== null) input?.setSelectionRange(made.column - 1, made.column)
  }

  function onSubmit(event: SubmitEvent): void {
    event.preventDefault()
    withMade((breakpoint) => {
      onAdd(breakpoint)
      speak(`Added: ${breakpointText(breakpoint)}.`)
    })
  }

  return (
    <form
      ref={form}
      id="stop-form"
      className={styles.form}
      aria-label="Stop when"
      noValidate
      onSubmit={onSubmit}
    >
      <StopFields draft={draft} onChange={change} />
      <Problem text={problem} />
      <div className={`${controls.row} ${styles.ends}`}>
        <button type="submit" className={controls.small}>
          Add breakpoint
        </button>
        <button
          type="button"
          className={controls.small}
          disabled={isBusy && !isUnderWay}
          onClick={() => withMade(onRun)}
        >
          {breakpointActions.runOrStop.label({ runs: isUnderWay ? 'this' : null })}
        </button>
      </div>
    </form>
  )
}
