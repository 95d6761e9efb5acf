import { rules } from '../judge/traces/rule-table'
import type { RuleName } from '../judge/traces/verdict'
import type { Stage } from './protocol'

/** A sentence, or one that holds only from a stage on. */
type Cause = string | readonly [firstStage: Stage, text: string]

/** The mistakes that usually break a rule in the workshop, which has no threads, no snapshots and at first no disk. */
const causes: Partial<Record<RuleName, readonly Cause[]>> = {
  'two-votes': ['votedFor is not checked before a vote, or an election starts without a new term.'],
  'vote-changes': [
    'votedFor is not set with the vote, or is changed although the term stays the same.',
    [4, 'Or it is saved apart from its term, or is not read from saved.'],
  ],
  'vote-for-stale-log': ['The logs are not compared, or by their lengths before their last terms.'],
  'accepts-older-term': ['The handler lacks the check term < currentTerm, or goes on after it.'],
  'term-falls': [
    'currentTerm is overwritten with the term of an old message.',
    [4, 'Or it is not read from saved.'],
  ],
  'two-leaders': [
    'A server has given two votes in this term.',
    [4, 'It may have lost the first in a crash.'],
  ],
  'leads-unelected': [
    'Refused, repeated or old votes are counted, or the majority is too small. Or a server goes on acting as the leader in a new term.',
  ],
  'leader-rewrites': [
    'A new entry is written over an old one, or a leader takes the entries of an older term.',
  ],
  'leader-lacks-committed': ['The voters do not compare their logs with the candidate’s.'],
  'entry-differs': [
    'An entry is stored at the wrong index, or with another term or command. Or a conflicting entry is not deleted first.',
  ],
  'commit-without-majority': [
    'The majority is too small, or a server is counted twice or without having the entry.',
  ],
  'match-unproven': [
    'matchIndex is taken from the leader’s log or nextIndex, and not from what this reply vouches for. Or an old reply counts, or it is not reset after an election.',
    [4, 'Or the follower acknowledges before it saves.'],
  ],
  'not-linearizable': [
    rules['not-linearizable'].cause,
    [4, 'Or a server does not apply its log again after a crash.'],
  ],
  'commits-unmatched': [
    rules['commits-unmatched'].cause,
    [4, 'Or it starts too high after a crash.'],
  ],
  'commits-too-early': ['onCommand appends the entry, but does not save the log.'],
  'forgets-entries': ['The log is not read from saved, or is saved while it is cut short.'],
  'applies-out-of-order': [
    'lastApplied does not rise by one with each call of apply.',
    [4, 'Or it does not start at 0 after a crash.'],
  ],
}

/** Undefined for a rule whose general cause fits the workshop too. */
export function causeInStage(rule: RuleName, stage: Stage): string | undefined {
  return causes[rule]
    ?.flatMap((cause) => {
      if (typeof cause === 'string') return cause
      return cause[0] <= stage ? cause[1] : []
    })
    .join(' ')
}
