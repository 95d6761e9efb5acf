import type { AppendRefusal, Decision } from '../raft/index'
import { neededWords } from './election-words'
import { count, range } from './words'
import { phrase, type Phrase, type SentenceContext } from './phrase'

export type ReplicationDecision = Extract<
  Decision,
  {
    readonly type:
      | 'appended'
      | 'heartbeatAccepted'
      | 'truncated'
      | 'appendRefused'
      | 'matchAdvanced'
      | 'backtracked'
      | 'promiseDoubted'
      | 'promiseBroken'
      | 'answerIgnored'
      | 'committed'
      | 'commitWaits'
      | 'commitLearned'
      | 'proposed'
      | 'proposalRefused'
  }
>

/** How entries get into logs and are committed. */
export function describeReplication(
  decision: ReplicationDecision,
  { isTranscript, isJoint, rules }: SentenceContext,
): Phrase {
  switch (decision.type) {
    case 'appended':
      return appended(decision)
    case 'heartbeatAccepted':
      return phrase(
        decision.prevLogIndex === 0
          ? `hears from its leader ${decision.from}`
          : `hears from its leader ${decision.from}: their logs match up to index ${decision.prevLogIndex}`,
        '§5.2',
      )
    case 'truncated':
      return phrase(
        `${isTranscript === true ? 'removes' : 'replaces'} ${range(decision.fromIndex, decision.toIndex)}: ` +
          `term ${decision.oldTerm} here, term ${decision.newTerm} at the leader`,
        '§5.3',
      )
    case 'appendRefused':
      return appendRefused(decision.from, decision.because)
    case 'matchAdvanced':
      return phrase(
        `knows that ${decision.follower} has all entries up to index ${decision.matchIndex}`,
        '§5.3',
      )
    case 'backtracked':
      return phrase(
        `goes back to index ${decision.nextIndex} for ${decision.follower}, which refused entries after index ${decision.refusedAt}` +
          (decision.conflictTerm === null ? '' : ` with term ${decision.conflictTerm}`),
        '§5.3',
      )
    case 'promiseDoubted':
      return phrase(
        `asks ${decision.follower} again: it refuses entries after index ${decision.refusedAt}, but had acknowledged everything up to ${decision.matchIndex}`,
        '§5.3',
      )
    case 'promiseBroken':
      return phrase(
        `finds that ${decision.follower} broke its promise: it had acknowledged everything up to index ${decision.matchIndex}, and has lost some of it`,
        'Figure 2, persistent state',
      )
    case 'answerIgnored':
      return answerIgnored(decision)
    case 'committed':
      return phrase(
        `commits ${range(decision.fromIndex, decision.toIndex)}: stored on ${decision.stored} of ${decision.voters}` +
          (isJoint ? `, ${neededWords(rules, decision.voters, isJoint)}` : ''),
        '§5.3',
      )
    case 'commitWaits':
      return phrase(
        `may not commit index ${decision.index} yet: a majority stores it, but it is of term ${decision.entryTerm}, not ${decision.term}`,
        '§5.4.2',
      )
    case 'commitLearned':
      return phrase(
        `learns from ${decision.from} that ${range(decision.fromIndex, decision.toIndex)} ${decision.fromIndex === decision.toIndex ? 'is' : 'are'} committed`,
        '§5.3',
      )
    case 'proposed':
      return phrase(`adds index ${decision.index} to its log in term ${decision.term}`, '§5.3')
    case 'proposalRefused':
      return proposalRefused[decision.because]
  }
}

type Of<T extends ReplicationDecision['type']> = Extract<ReplicationDecision, { readonly type: T }>

function appended({ from, added, prevLogIndex, lastIndex }: Of<'appended'>): Phrase {
  return added === 0
    ? phrase(`holds ${range(prevLogIndex + 1, lastIndex)} of ${from} already`, '§5.3')
    : phrase(
        `appends ${count(added, 'entry', 'entries')} from ${from}: its log now ends at index ${lastIndex}`,
        '§5.3',
      )
}

function answerIgnored({ from, because, term, currentTerm }: Of<'answerIgnored'>): Phrase {
  if (term < currentTerm) {
    return phrase(
      `ignores ${from}’s answer of term ${term}: it is term ${currentTerm} by now`,
      '§5.1',
    )
  }
  if (because === 'olderRequest')
    return phrase(`ignores ${from}’s answer: it refuses a message of an earlier term`, '§5.1')
  return because === 'stale'
    ? phrase(`ignores ${from}’s answer: a later one has overtaken it`, '§5.3')
    : phrase(`ignores ${from}’s answer: it does not lead ${from} in term ${currentTerm}`, '§5.3')
}

const proposalRefused = {
  notLeader: phrase('accepts no command: it does not lead', '§8'),
  overloaded: phrase('accepts no command: too many are waiting', '§8'),
  transferring: phrase('accepts no command: it is transferring its leadership', 'thesis §3.10'),
}

function appendRefused(from: string, because: AppendRefusal): Phrase {
  switch (because.type) {
    case 'olderTerm':
      return phrase(
        `refuses ${from}: term ${because.term} is older than its term ${because.currentTerm}`,
        '§5.1',
      )
    case 'tooShort':
      return phrase(
        `refuses ${from}’s entries: they follow index ${because.prevLogIndex}, but its log ends at ${because.lastIndex}`,
        '§5.3',
      )
    case 'termDiffers':
      return phrase(
        `refuses ${from}’s entries: index ${because.prevLogIndex} has term ${because.mine} here, but term ${because.theirs} at the leader`,
        '§5.3',
      )
  }
}
