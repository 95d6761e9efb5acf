import type { ExplainedHistory } from '../../judge/linearizability/explain-history'
import type { TraceRun, TraceStep } from '../../judge/trace-run/trace-run'

export interface Opening {
  /** Undefined if the trace has no steps. */
  readonly step: TraceStep | undefined
  readonly stage: 'space' | 'history'
  /** The event of the wrong answer to a client, if there is one. */
  readonly wrongAt: number | undefined
}

/**
 * Where a trace opens: at its forbidden message, or else at a wrong answer, or else at the first line that can't be
 * read or shows a lost entry, or else at its end. `history` is null while it is checked.
 */
export function openingOf({ steps, verdict }: TraceRun, history: ExplainedHistory | null): Opening {
  const answerAt = history?.operations[history.contradiction.at(-1) ?? -1]?.response?.at
  const forbidden = steps.find(({ mark }) => mark === 'forbidden')
  const wrong = steps.find(({ event }) => event === answerAt)
  const unreadable = steps.find(({ isUnreadable }) => isUnreadable)
  const lost = steps.find(({ event }) => event === verdict.lostEntry?.line)
  return {
    step: forbidden ?? wrong ?? unreadable ?? lost ?? steps.at(-1),
    stage: forbidden === undefined && answerAt !== undefined ? 'history' : 'space',
    wrongAt: wrong?.event,
  }
}
