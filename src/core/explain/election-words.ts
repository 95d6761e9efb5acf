import type { Position, Timer, Rules } from '../raft/index'
import {
  phrase,
  positionText,
  roleName,
  type DecisionOf,
  type DecisionWords,
  type Phrase,
  type SentenceContext,
} from './phrase'

/** Elections, and the rules that prevent unnecessary ones. */
export const electionWords = {
  // A server that is timed out by hand may have just had a heartbeat.
  timedOut: ({ term, isEarly }) => {
    if (isEarly) return phrase('times out', '§5.2')
    return phrase(`times out: it has not heard from a leader of term ${term}`, '§5.2')
  },
  timersRestarted: ({ timers }) =>
    phrase(`${timersAnew(timers)} again, because time was paused`, null),
  becamePreCandidate: ({ term }) =>
    phrase(`asks which servers would vote for it in term ${term}`, 'thesis §9.6'),
  becameCandidate: ({ term }) =>
    phrase(`becomes a candidate in term ${term} and votes for itself`, '§5.2'),
  becameLeader: (decision, speaker) =>
    speaker.isJoint
      ? phrase(
          `leads term ${decision.term} with ${votes(decision)}, ${neededWords(speaker.rules, decision.voters, true)}`,
          '§6',
        )
      : phrase(
          `leads term ${decision.term} with ${decision.voters === 1 ? 'the only vote' : votes(decision)}`,
          '§5.2',
        ),
  becameFollower,
  voteGranted,
  voteRefused,
  voteRequestIgnored({ from, term, leaderId }, speaker) {
    const why =
      leaderId === null
        ? leaseWait
        : leaderId === speaker.self
          ? 'it leads'
          : `it hears from its leader ${leaderId}`
    return phrase(`ignores ${from}’s request for votes in term ${term}: ${why}`, '§6')
  },
  voteCounted,
  voteIgnored,
  quorumChecked: ({ heard, voters, isExcused }) =>
    phrase(
      `has heard from ${heard} of ${voters} voters since its last check${isExcused ? ', but gives new members time to answer' : ''}`,
      'thesis §6.2',
    ),
} satisfies Partial<DecisionWords>

function timersAnew(timers: readonly Timer[]): string {
  const names = {
    election: 'election timer',
    heartbeat: 'heartbeat',
    quorumCheck: 'next look for a quorum',
    transfer: 'end of the transfer',
  }
  return `sets its ${timers.map((timer) => names[timer]).join(' and its ')}`
}

function becameFollower({ term, because, from, wasRole }: DecisionOf<'becameFollower'>): Phrase {
  const role = roleName(wasRole)
  switch (because) {
    case 'leaderOfTerm':
      if (wasRole === 'follower') {
        return phrase(`follows ${from}, the leader of term ${term}`, '§5.2')
      }
      // Only a switched-off rule or a damaged disk gives a term two leaders.
      if (wasRole === 'leader')
        return phrase(`steps down as leader: ${from} leads term ${term} too`, '§5.2')
      return wasRole === 'preCandidate'
        ? phrase(`stops asking for votes: ${from} leads term ${term}`, '§5.2')
        : phrase(`gives up its candidacy: ${from} leads term ${term}`, '§5.2')
    case 'quorumLost':
      return phrase(
        `steps down as leader of term ${term}: no quorum answered for an election timeout`,
        'thesis §6.2',
      )
    case 'removed':
      return phrase(
        `steps down as leader of term ${term}: it does not vote in the committed configuration`,
        'thesis §4.2.2',
      )
    case 'higherTerm':
      return wasRole === 'follower'
        ? phrase(`moves to term ${term} after a message from ${from}`, '§5.1')
        : phrase(`steps down as ${role}: ${from} is in term ${term}`, '§5.1')
  }
}

function position({ index, term }: Position): string {
  return positionText(index, term)
}

function voteGranted({ to, term, isPreVote, mine, theirs }: DecisionOf<'voteGranted'>): Phrase {
  const isSame = mine.index === theirs.index && mine.term === theirs.term
  const logs = isSame
    ? `both logs end at ${position(mine)}`
    : `the candidate’s log ends at ${position(theirs)}, its own at ${position(mine)}`
  return isPreVote
    ? phrase(`would vote for ${to} in term ${term}: ${logs}`, 'thesis §9.6')
    : phrase(`votes for ${to} in term ${term}: ${logs}`, '§5.2, §5.4.1')
}

function voteRefused(
  { to, term, isPreVote, because }: DecisionOf<'voteRefused'>,
  { self }: SentenceContext,
): Phrase {
  const refuses = isPreVote ? `would not vote for ${to} in term ${term}` : `refuses ${to}`
  switch (because.type) {
    case 'olderTerm':
      return phrase(
        `${refuses}: the request is for term ${term}, but its own term is ${because.currentTerm}`,
        '§5.1',
      )
    case 'voted':
      return phrase(`${refuses}: it has voted for ${because.votedFor} in term ${term}`, '§5.2')
    case 'leaderHeard':
      if (because.leaderId === null) return phrase(`${refuses}: ${leaseWait}`, 'thesis §6.4.1')
      return phrase(
        because.leaderId === self
          ? `${refuses}: it leads itself`
          : `${refuses}: it hears from the leader ${because.leaderId}`,
        'thesis §9.6',
      )
    case 'logBehind':
      return phrase(
        `${refuses}: the candidate’s log ends at ${position(because.theirs)}, its own at ${position(because.mine)}`,
        '§5.4.1',
      )
  }
}

function voteCounted(
  decision: DecisionOf<'voteCounted'>,
  { isJoint, rules }: SentenceContext,
): Phrase {
  return phrase(
    `counts ${answer(decision)}: ${votes(decision)}, needs ${neededWords(rules, decision.voters, isJoint)}`,
    decision.isPreVote ? 'thesis §9.6' : isJoint ? '§6' : '§5.2',
  )
}

function voteIgnored(decision: DecisionOf<'voteIgnored'>): Phrase {
  const ignores = `ignores ${answer(decision)}`
  switch (decision.because) {
    case 'olderTerm':
      return phrase(`${ignores}: it is of term ${decision.term}`, '§5.1')
    case 'notCandidate':
      return decision.isPreVote
        ? phrase(`${ignores}: the pre-vote is over`, 'thesis §9.6')
        : phrase(`${ignores}: the election is over`, '§5.2')
    case 'notVoter':
      return phrase(`${ignores}: it does not vote in this configuration`, '§6')
  }
}

function answer({ from, granted, isPreVote }: DecisionOf<'voteCounted' | 'voteIgnored'>): string {
  return `${from}’s ${isPreVote ? 'pre-' : ''}${granted ? 'vote' : 'refusal'}`
}

function votes({ votes: n, voters }: { readonly votes: number; readonly voters: number }): string {
  return `${n} of ${voters} votes`
}

/** How many votes are needed from this many voters, by the rules in force. */
export function neededWords(
  { majorityElects, bothHalvesDecide }: Pick<Rules, 'majorityElects' | 'bothHalvesDecide'>,
  voters: number,
  isJoint: boolean,
): string {
  if (isJoint && bothHalvesDecide) return 'majorities of both halves'
  if (isJoint) return 'a majority of the new half (both halves: switched off)'
  const majority = Math.floor(voters / 2) + 1
  // At least one vote is always needed.
  if (majorityElects || majority === 1) return `${majority}`
  return `one fewer than ${majority}: the majority is switched off`
}

const leaseWait = 'it waits one election timeout, since an earlier leader may still hold a lease'
