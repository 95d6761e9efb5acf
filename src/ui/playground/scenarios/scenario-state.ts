import { count } from '../../../core/explain/words'
import type { SteppedState } from '../../../runtime/scenario/run/stepped-scenario'

type Run = Pick<SteppedState, 'status' | 'next' | 'failures' | 'hasExpectations'>

/** The state in one word, for the style sheet. `errors` is the number of errors in the text. */
export function stateOf(run: Run | null, errors: number): string {
  if (run === null) return errors > 0 ? 'wrong' : 'ready'
  return run.status === 'done' && run.failures.length > 0 ? 'failed' : run.status
}

/** The sentence below the buttons of the scenario called `name`. */
export function stateWords(run: Run | null, errors: number, name: string): string {
  const wrong = errors === 0 ? '' : `The text has ${count(errors, 'error')}.`
  if (run === null) return wrong === '' ? `${name}: starts a new run, paused.` : wrong
  const failures = run.failures.length
  const held = failures === 0 ? '' : ` ${count(failures, 'expectation')} failed.`
  switch (run.status) {
    case 'running':
      return 'Running.'
    case 'waiting':
      return `Line ${run.next} is next.${held}`
    case 'done':
      if (!run.hasExpectations) return 'Done: it has no expectations.'
      return failures === 0 ? 'Done: all expectations are met.' : `Done.${held}`
    case 'failed':
      return 'Failed: a line could not be executed.'
    case 'stopped':
      return `Stopped.${held} ${wrong}`.trim()
  }
}
