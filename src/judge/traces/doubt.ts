import { stateRules } from './rule-names'
import type { JsonObject } from './trace'
import type { Finding, RuleName } from './verdict'

/**
 * Something that was not read or understood and could change the verdict. A trace with a doubt doesn't pass, and a
 * finding that a doubt undermines is withdrawn. Either way, the trace cannot be judged.
 */
export interface Doubt {
  /** What was found, with its line, and what to do. */
  readonly text: string
  /** The fields of the message in doubt, as text. Several doubts about one message list them only once. */
  readonly fields?: string
  /** The rules that this doubt undermines: their findings may be wrong because of it. */
  readonly undermines: readonly RuleName[] | 'all'
  /** The doubt doesn't undermine a finding before this line. */
  readonly from?: number
  /** True if the doubt could make a correct message look wrong, but can't hide a mistake. The trace may then pass. */
  readonly allowsPass?: boolean
  /** The part of a mapping that would settle the doubt. */
  readonly draft?: JsonObject | null
}

/** Whether a finding must be withdrawn because of a doubt. */
export function undermines({ undermines: rules, from = 0 }: Doubt, finding: Finding): boolean {
  if (finding.line < from) return false
  if (rules === 'all') return true
  // The state rules compare states with everything that the messages show. So a doubt about any rule reaches them too.
  const isAboutState = stateRules.some((rule) => rule === finding.rule)
  if (isAboutState && rules.length > 0) return true
  return rules.includes(finding.rule)
}

/** The rules that count votes and acknowledgements. */
export const countingRules: readonly RuleName[] = [
  'leads-unelected',
  'commit-without-majority',
  'commit-of-older-term',
  'acks-too-much',
]

/** The rules that accuse a server because some message is not in the trace. */
export const absenceRules: readonly RuleName[] = [...countingRules, 'accepts-mismatch']

/** The rules that rest on an entry that a server must still have. */
export const holdingRules: readonly RuleName[] = ['vote-for-stale-log', 'forgets-entries']

/** The rules that depend on the order of the lines. */
export const orderRules: readonly RuleName[] = [
  ...absenceRules,
  ...holdingRules,
  'accepts-older-term',
  'term-falls',
  'leader-lacks-committed',
  'applies-out-of-order',
]

/** The rules that compare indexes. */
export const indexRules: readonly RuleName[] = [
  ...absenceRules.filter((rule) => rule !== 'leads-unelected'),
  ...holdingRules,
  'leader-rewrites',
  'leader-lacks-committed',
  'entry-differs',
  'malformed',
]
