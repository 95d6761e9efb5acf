import type { JsonObject } from './trace'
import { type Finding, type RuleName, stateRules } from './verdict'

/**
 * Something that was not read or understood and could change the verdict. A trace with a doubt doesn't pass, and a
 * finding that a doubt undermines is withdrawn. Either way, the trace cannot be judged.
 */
export interface Doubt {
  /** What was found, with its line, and what to do. */
  readonly text: string
  /** Those of the message that it is about. They are listed once for each message. */
  readonly fields?: string
  /** The rules whose findings may be wrong because of it. */
  readonly undermines: readonly RuleName[] | 'all'
  /** Findings before this line stand. */
  readonly from?: number
  /** It could make a correct message look wrong, but hides no finding. */
  readonly allowsPass?: boolean
  /** The part of a mapping that would settle it. */
  readonly draft?: JsonObject | null
}

export function undermines({ undermines: rules, from = 0 }: Doubt, finding: Finding): boolean {
  // States are compared with the messages and with each other, so they rest on all that other rules do.
  const isStateRule = rules.length > 0 && stateRules.some((rule) => rule === finding.rule)
  return finding.line >= from && (rules === 'all' || isStateRule || rules.includes(finding.rule))
}

/** These count votes and acknowledgements. */
export const countingRules: readonly RuleName[] = [
  'leads-unelected',
  'commit-without-majority',
  'commit-of-older-term',
  'acks-too-much',
]

/** These accuse a server because some message is not in the trace. */
export const absenceRules: readonly RuleName[] = [...countingRules, 'accepts-mismatch']

/** These rest on an entry that a server must still have. */
export const holdingRules: readonly RuleName[] = ['vote-for-stale-log', 'forgets-entries']

/** These depend on the order of the lines. */
export const orderRules: readonly RuleName[] = [
  ...absenceRules,
  ...holdingRules,
  'accepts-older-term',
  'term-falls',
  'leader-lacks-committed',
  'applies-out-of-order',
]

/** These compare indexes. */
export const indexRules: readonly RuleName[] = [
  ...absenceRules.filter((rule) => rule !== 'leads-unelected'),
  ...holdingRules,
  'leader-rewrites',
  'leader-lacks-committed',
  'entry-differs',
  'malformed',
]
