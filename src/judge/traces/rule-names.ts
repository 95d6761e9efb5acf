export type RuleName = TrafficRule | StateRule | ReportedRule

/** These need `state` lines. */
export const stateRules = [
  'vote-changes',
  'deletes-without-conflict',
  'match-unproven',
  'commits-unmatched',
  'commits-too-early',
  'commits-differently',
  'unsaved',
] as const

type StateRule = (typeof stateRules)[number]

type TrafficRule =
  | 'two-votes'
  | 'vote-for-stale-log'
  | 'accepts-older-term'
  | 'term-falls'
  | 'two-leaders'
  | 'leads-unelected'
  | 'leader-rewrites'
  | 'leader-lacks-committed'
  | 'entry-differs'
  | 'malformed'
  | 'commit-without-majority'
  | 'commit-of-older-term'
  | 'accepts-mismatch'
  | 'acks-too-much'
  | 'forgets-entries'
  | 'applies-out-of-order'
  | 'applies-differently'

/** Any recorder may report these in a `finding` line. */
export const reportedRules = ['no-progress', 'too-many-messages', 'exception'] as const

/** Only a simulator that sees the real state can find these. */
export const simulatorRules = [
  'misstates',
  'accepts-without-storing',
  'appends-without-leading',
  'applies-wrong-entry',
  'applies-twice',
  'wrong-answer',
  'not-linearizable',
] as const

type ReportedRule = (typeof reportedRules)[number] | (typeof simulatorRules)[number]
