import { rules } from '../judge/traces/rule-table'
import type { RuleName } from '../judge/traces/verdict'
import { firstStageWith, type Stage } from './protocol'

/** The mistakes that usually break a rule in the workshop, which has no threads, no snapshots and at first no disk. */
export function causeInStage(rule: RuleName, stage: Stage): string {
  const cause = causes[rule] ?? rules[rule].cause
  const ofCrash = stage >= firstStageWith.crashes ? causesInCrashes[rule] : undefined
  return ofCrash === undefined ? cause : `${cause} ${ofCrash}`
}

/** For the rules whose general cause doesn't fit. */
const causes: Partial<Record<RuleName, string>> = {
  'two-votes': 'votedFor is not checked before a vote, or an election starts without a new term.',
  'vote-changes':
    'votedFor is not set with the vote, or is changed although the term stays the same.',
  'vote-for-stale-log': 'The logs are not compared, or by their lengths before their last terms.',
  'accepts-older-term': 'The handler lacks the check term < currentTerm, or goes on after it.',
  'term-falls': 'currentTerm is overwritten with the term of an old message.',
  'two-leaders': 'A server has given two votes in this term.',
  'leads-unelected':
    'Refused, repeated or old votes are counted, or the majority is too small. Or a server goes on acting as the leader in a new term.',
  'leader-rewrites':
    'A new entry is written over an old one, or a leader takes the entries of an older term.',
  'leader-lacks-committed': 'The voters do not compare their logs with the candidate’s.',
  'entry-differs':
    'An entry is stored at the wrong index, or with another term or command. Or a conflicting entry is not deleted first.',
  'commit-without-majority':
    'The majority is too small, or a server is counted twice or without having the entry.',
  'match-unproven':
    'matchIndex is taken from the leader’s log or nextIndex, and not from what this reply vouches for. Or an old reply counts, or it is not reset after an election.',
  'commits-too-early': 'onCommand appends the entry, but does not save the log.',
  'forgets-entries': 'The log is not read from saved, or is saved while it is cut short.',
  'applies-out-of-order': 'lastApplied does not rise by one with each call of apply.',
}

const causesInCrashes: Partial<Record<RuleName, string>> = {
  'vote-changes': 'Or it is saved apart from its term, or is not read from saved.',
  'term-falls': 'Or it is not read from saved.',
  'two-leaders': 'It may have lost the first in a crash.',
  'match-unproven': 'Or the follower acknowledges before it saves.',
  'not-linearizable': 'Or a server does not apply its log again after a crash.',
  'commits-unmatched': 'Or it starts too high after a crash.',
  'applies-out-of-order': 'Or it does not start at 0 after a crash.',
}
