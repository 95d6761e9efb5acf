import type { Assumption } from '../../../core/lib/assumptions'
import type { JsonObject } from './trace'
import type { RuleName } from './verdict'

/**
 * Something that was not read, or that speaks against an assumption. A trace with a doubt doesn't pass, and a
 * finding that a doubt undermines is withdrawn. Either way, the trace cannot be judged.
 */
export interface Doubt {
  /** What was found, with its line, and what to do. */
  readonly text: string
  /** The fields of the message in doubt, as text. Several doubts about one message list them only once. */
  readonly fields?: string
  /** The findings that may be wrong because of it: those of some rules, or those that need an assumption. */
  readonly undermines: readonly RuleName[] | Assumption | 'all'
  /** A faulty Raft or a clock could cause the same sign, so the doubt is dropped if the recorder vouches for this. */
  readonly unlessVouched?: Assumption | undefined
  /** If the doubt changes nothing, it is still shown as a remark of this name. */
  readonly remark?: string
  /** The doubt doesn't undermine a finding before this line. */
  readonly from?: number
  /** True if the doubt could make a correct message look wrong, but can't hide a mistake. The trace may then pass. */
  readonly allowsPass?: boolean
  /** The part of a mapping that would settle the doubt. */
  readonly draft?: JsonObject | null
}

export const vouchAdvice = 'write "complete": true in the start line'

/** What a line tells about the trace, although it is not read as an event. */
export type Notice =
  'lines-cut' | 'logfmt-event' | 'headless-event' | 'distant-echo' | 'unread-time'

/** The rules that count votes and acknowledgements. */
export const countingRules: readonly RuleName[] = [
  'leads-unelected',
  'commit-without-majority',
  'commit-of-older-term',
  'acks-too-much',
  'applies-uncommitted',
]

/** The rules that accuse a server because some message is not in the trace. */
export const absenceRules: readonly RuleName[] = [
  ...countingRules,
  'accepts-mismatch',
  'applies-wrong-entry',
]

/** The rules that rest on an entry that a server must still have. */
export const holdingRules: readonly RuleName[] = ['vote-for-stale-log', 'forgets-entries']

/** The rules that rest on a term, a vote or an entry that a server must have saved. */
export const diskRules: readonly RuleName[] = [
  ...holdingRules,
  'two-votes',
  'accepts-older-term',
  'term-falls',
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
