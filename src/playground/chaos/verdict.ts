import type { AnswerCheck } from '../../linearizability/wrong-answers'
import type { Audit } from '../../runtime/cluster/cluster'
import type { ChaosVerdict } from './report'

export interface Evidence {
  readonly audit: Pick<Audit, 'violations' | 'divergence'>
  readonly answers: AnswerCheck
  /** A sentence about an append that a server lacks or has twice. */
  readonly wrongAppend: string | null
  /** How many commands that went through the log were acknowledged. */
  readonly written: number
  readonly faults: number
  /** Whether the healed cluster answered the final reads, and all servers caught up. */
  readonly hasRecovered: boolean
}

/** A run passes only if it has put the cluster to a test, and every check has come to an end. */
export function verdictOf(evidence: Evidence): ChaosVerdict {
  const { audit, answers, wrongAppend, written, faults, hasRecovered } = evidence
  const [[violation], [answer]] = [audit.violations, answers.wrong]
  if (violation !== undefined)
    return fail(`${violation.invariant}: ${violation.detail}`, violation.event)
  if (answer !== undefined) return fail(answer.sentence, answer.event)
  if (wrongAppend !== null) return fail(wrongAppend, null)
  if (audit.divergence !== null)
    return unknown(`The replay differs from the run. ${audit.divergence}`)
  if (answers.unknown !== null) return unknown(answers.unknown)
  if (written === 0) return unknown('No write was acknowledged, so none could be lost.')
  if (faults === 0) return unknown('It was stopped before the first fault.')
  if (!hasRecovered) return unknown('Nothing broke, but the healed cluster didn’t recover in time.')
  const reason = 'No write was lost, every invariant held, and the answers are linearizable.'
  return { verdict: 'pass', reason, event: null }
}

function fail(reason: string, event: number | null): ChaosVerdict {
  return { verdict: 'fail', reason, event }
}

export function unknown(reason: string): ChaosVerdict {
  return { verdict: 'unknown', reason, event: null }
}
