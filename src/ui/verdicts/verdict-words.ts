import type { Audit } from '../../cluster/cluster'
import type { Branch } from '../../debug/debugger'
import type { ClientVerdict } from '../../debug/verdicts/watch-clients'
import { count } from '../../explain/words'

export interface VerdictWords {
  /** open: not checked yet. */
  readonly state: 'ok' | 'bad' | 'unknown' | 'open'
  readonly text: string
  readonly detail: string
  /** The event of the first error; null if there is none. */
  readonly event: number | null
}

/** One verdict on the servers' invariants and on what clients saw. */
export function safetyWords(
  violations: Audit['violations'],
  { wrong, unknown, progress }: ClientVerdict,
  isDiverged: boolean,
): VerdictWords {
  const [[violation], [answer]] = [violations, wrong]
  if (isDiverged) {
    const found =
      violation === undefined ? answer?.sentence : `${violation.invariant}: ${violation.detail}`
    return {
      state: 'unknown',
      text: 'safety not known',
      detail: divergedSentence(found),
      event: null,
    }
  }
  if (violation !== undefined) {
    const text = `${count(violations.length + (answer === undefined ? 0 : 1), 'invariant')} broken`
    if (answer !== undefined && answer.event < violation.event)
      return { state: 'bad', text, detail: answer.sentence, event: answer.event }
    const { invariant, detail, event } = violation
    return { state: 'bad', text, detail: `${invariant}: ${detail}`, event }
  }
  if (answer !== undefined) {
    const text = answer.operation.type === 'get' ? 'a read was wrong' : 'an answer was wrong'
    return { state: 'bad', text, detail: answer.sentence, event: answer.event }
  }
  if (unknown !== null)
    return { state: 'unknown', text: 'safety not known', detail: unknown, event: null }
  if (progress === 'behind') {
    const detail = 'The answers to clients are still being checked.'
    return { state: 'open', text: 'checking…', detail, event: null }
  }
  const detail = 'The servers kept every invariant, and the answers to clients are linearizable.'
  return { state: 'ok', text: 'invariants hold', detail, event: null }
}

/** What the checks find in a replay that differs may never have happened in the run. */
export function divergedSentence(found: string | undefined): string {
  const sentence = 'Not known: the checks ran on a replay that differs from the run.'
  return found === undefined ? sentence : `${sentence} In the replay: ${found}`
}

/** Whether replaying the recording gives the servers' states. `audit` is that of the branch, if its servers run. */
export function replayWords(
  { divergence, isCompared }: Pick<Branch, 'divergence' | 'isCompared'>,
  audit: Pick<Audit, 'divergence' | 'hashesCompared'> | null,
): VerdictWords {
  const why = divergence?.sentence ?? audit?.divergence ?? null
  if (why !== null) return { state: 'bad', text: 'replay differs', detail: why, event: null }
  if (audit === null ? !isCompared : audit.hashesCompared === 0) {
    const detail = 'No state of the replay has been compared with the run.'
    return {
      state: 'open',
      text: `replay not checked${audit === null ? '' : ' yet'}`,
      detail,
      event: null,
    }
  }
  const hashes = audit === null ? '' : `: ${count(audit.hashesCompared, 'hash', 'hashes')}`
  const detail = 'Replaying the recording gives the same states as the servers had.'
  return { state: 'ok', text: `replay matches${hashes}`, detail, event: null }
}
