import type { Invariant } from '../../../core/invariants/checker'
import type { Audit } from '../../../runtime/cluster/cluster'
import type { Branch } from '../../../playground/debug/debugger'
import type { ClientVerdict } from '../../../playground/debug/verdicts/watch-clients'
import { count } from '../../../core/explain/words'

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
  { wrong, unknown, progress, isCut }: ClientVerdict,
  isDiverged: boolean,
): VerdictWords {
  const [[violation], [answer]] = [violations, wrong]
  const broken = violation && `${violation.invariant}: ${violation.detail}`
  if (isDiverged) return notKnown(divergedSentence(broken ?? answer?.sentence))
  if (violation !== undefined && broken !== undefined) {
    const text = `${count(invariantsOf(violations).length, 'safety rule')} broken`
    if (answer !== undefined && answer.event < violation.event)
      return { state: 'bad', text, detail: answer.sentence, event: answer.event }
    return { state: 'bad', text, detail: broken, event: violation.event }
  }
  if (answer !== undefined) {
    const text = answer.operation.type === 'get' ? 'a read was wrong' : 'an answer was wrong'
    return { state: 'bad', text, detail: answer.sentence, event: answer.event }
  }
  if (unknown !== null) return notKnown(unknown)
  if (progress === 'behind') {
    const detail = 'The answers to clients are still being checked.'
    return { state: 'open', text: 'checking…', detail, event: null }
  }
  const detail =
    'So far the servers have kept every safety rule, and the answers to clients are linearizable. ' +
    `This covers the run since its story began.${isCut ? ` ${cutAssumption}` : ''}`
  return { state: 'ok', text: 'Safe so far', detail, event: null }
}

const cutAssumption =
  'The answers were checked in parts of about 1,000 operations. ' +
  'This assumes that no wrong answer lies near the start of a part, where the check can miss it.'

function notKnown(detail: string): VerdictWords {
  return { state: 'unknown', text: 'safety not known', detail, event: null }
}

/** The header's verdict. If the run is not broken yet at the moment that is shown, it says what comes later. */
export function headerWords(soFar: VerdictWords, whole: VerdictWords): VerdictWords {
  if (soFar.state === 'bad' || whole.state !== 'bad') return soFar
  return { ...whole, text: `later: ${whole.text}` }
}

/** The safety rules that `safetyWords` counts, by name. Empty if none is broken. */
export function brokenWords(violations: Audit['violations']): string {
  const names = invariantsOf(violations).map((name) => {
    const fault = faultWords.get(name) ?? null
    return fault === null ? name : `${name} (${fault})`
  })
  return names.length === 0 ? '' : `Broken: ${names.join(', ')}`
}

/** What has happened if an invariant is broken. Null for the five of Figure 3, which the course teaches by name. */
const faultWords = new Map(
  Object.entries({
    'Election Safety': null,
    'Leader Append-Only': null,
    'Log Matching': null,
    'Leader Completeness': null,
    'State Machine Safety': null,
    'Monotonic Indexes': 'commitIndex or lastApplied fell',
    Durability: 'a promise was not on disk',
    'Terms and Votes': 'a term or vote was not kept',
    'Exactly Once': 'a command ran twice',
    'Configuration Overlap': 'majorities need not overlap',
    Linearizability: 'an answer was wrong',
  } satisfies Record<Invariant, string | null>),
)

function invariantsOf(violations: Audit['violations']): readonly string[] {
  return [...new Set(violations.map(({ invariant }) => invariant))]
}

/** What the checks find in a replay that differs may never have happened in the run. */
export function divergedSentence(found: string | undefined): string {
  const sentence = 'Not known: the checks ran on a replay that differs from the run.'
  return found === undefined ? sentence : `${sentence} In the replay: ${found}`
}

/** Only a replay that differs is shown, so only that has words. */
export type ReplayVerdict = Pick<VerdictWords, 'state'> & { readonly detail?: string }

/** Whether replaying the recording gives the servers' states. `audit` is that of the branch, if its servers run. */
export function replayWords(
  { divergence, isCompared }: Pick<Branch, 'divergence' | 'isCompared'>,
  audit: Pick<Audit, 'divergence' | 'hashesCompared'> | null,
): ReplayVerdict {
  const why = divergence?.sentence ?? audit?.divergence ?? null
  if (why !== null) return { state: 'bad', detail: why }
  const isChecked = audit === null ? isCompared : audit.hashesCompared > 0
  return { state: isChecked ? 'ok' : 'open' }
}
