import {
  lastIndex,
  logIndex,
  termAt,
  type AppendEntries,
  type AppendRefusal,
  type Substep,
} from '../../raft/index'
import { olderLeader } from './figure-2-terms'
import {
  compared,
  decisionIn,
  done,
  fails,
  holds,
  indexes,
  printed,
  switchedOff,
  withNotReached,
  type RuleBox,
  type RuleLine,
} from './rule-box'

const lines = [
  printed('AppendEntries 1', '1. A message whose term is below currentTerm is refused', '§5.1'),
  printed(
    'AppendEntries 2',
    '2. It is refused unless this log has prevLogTerm at prevLogIndex',
    '§5.3',
  ),
  printed(
    'AppendEntries 3',
    '3. Where the leader sends another term for an index, the log is cut off from that index on',
    '§5.3',
  ),
  printed('AppendEntries 4', '4. The entries that this log lacks go to its end', '§5.3'),
  printed(
    'AppendEntries 5',
    '5. commitIndex rises to leaderCommit, but not past the last entry of this message',
    null,
  ),
] as const
const [older, matches, conflict, append, commit] = lines

/** AppendEntries RPC, receiver implementation (Figure 2). */
export function appendEntries(substep: Substep, message: AppendEntries): RuleBox {
  const isEmpty = message.entries.length === 0
  return {
    title: 'AppendEntries RPC',
    source: 'Figure 2, receiver implementation',
    about: `from ${message.from}, term ${message.term}${isEmpty ? ', a heartbeat' : ''}`,
    lines: withNotReached(evaluated(substep, message), lines),
  }
}

function evaluated(substep: Substep, message: AppendEntries): readonly RuleLine[] {
  const first = olderLeader(older, substep, message)
  if (first.state === 'true') return [first]
  const because = decisionIn(substep, 'appendRefused')?.because ?? null
  if (because !== null) {
    return [first, holds(matches, `${refusal(because)}: refused`, true)]
  }
  return [first, matched(substep, message), ...stored(substep, message)]
}

function refusal(because: AppendRefusal): string {
  switch (because.type) {
    case 'tooShort':
      return `nothing is at ${because.prevLogIndex}, the log ends at ${because.lastIndex}`
    case 'termDiffers':
      return `index ${because.prevLogIndex} has term ${because.mine} here, prevLogTerm is ${because.theirs}`
    case 'olderTerm':
      return `it is in term ${because.currentTerm}`
  }
}

/** The consistency check that passed. */
function matched({ before }: Substep, { prevLogIndex, prevLogTerm }: AppendEntries): RuleLine {
  const { log, rules } = before
  if (prevLogIndex < log.baseIndex) {
    return fails(matches, `index ${prevLogIndex} is in the snapshot here, so it is committed`)
  }
  if (prevLogIndex === 0) return fails(matches, 'prevLogIndex is 0: nothing stands before it')
  const mine = termAt(log, prevLogIndex)
  const words = `index ${prevLogIndex} has term ${mine ?? 'unknown'} here, prevLogTerm is ${prevLogTerm}`
  const isSame = mine === prevLogTerm
  return isSame || rules.checkPreviousEntry ? fails(matches, words) : switchedOff(matches, words)
}

/**
 * Lines 3 to 5, for a request that matches. The line with the greatest effect is marked as the
 * deciding one.
 */
function stored(substep: Substep, message: AppendEntries): readonly RuleLine[] {
  const cut = decisionIn(substep, 'truncated')
  const added = decisionIn(substep, 'appended')?.added ?? 0
  const learned = decisionIn(substep, 'commitLearned')
  const { entries, prevLogIndex } = message
  const last = prevLogIndex + entries.length
  const theirs = cut?.newTerm == null ? 'and the message ends before it' : `${cut.newTerm} there`
  const third =
    cut === null
      ? fails(conflict, entries.length === 0 ? 'no new entries' : noConflict(substep, message))
      : holds(
          conflict,
          `index ${cut.fromIndex} has term ${cut.oldTerm} here, ${theirs}: ` +
            `${indexes(cut.fromIndex, cut.toIndex)} deleted${cutAlways(substep)}`,
          true,
        )
  const fourth =
    added > 0
      ? done(append, `${indexes(last - added + 1, last)} appended`, cut === null)
      : fails(append, entries.length === 0 ? 'no new entries' : 'all of them are there already')
  return [
    third,
    fourth,
    committed(substep, message, learned !== null && cut === null && added === 0),
  ]
}

function cutAlways({ before }: Substep): string {
  return before.rules.truncateOnlyOnConflict ? '' : ' (only on a conflict: switched off)'
}

function noConflict({ before }: Substep, { entries, prevLogIndex }: AppendEntries): string {
  const first = prevLogIndex + 1
  const last = prevLogIndex + entries.length
  const end = lastIndex(before.log)
  return end < first
    ? `the log ends at ${end}: nothing is at ${indexes(first, last)}`
    : `${indexes(first, Math.min(end, last))} ${first < Math.min(end, last) ? 'have' : 'has'} the same term here`
}

function committed(substep: Substep, message: AppendEntries, decides: boolean): RuleLine {
  const { before, after } = substep
  const { leaderCommit, prevLogIndex, entries } = message
  const words = compared(leaderCommit, '>', before.commitIndex)
  if (leaderCommit <= before.commitIndex) return fails(commit, words)
  const isMatchedOnly = before.rules.commitOnlyMatched
  const matchedIndex = logIndex(prevLogIndex + entries.length)
  const known = isMatchedOnly ? matchedIndex : lastIndex(after.log)
  const least = `min(${leaderCommit}, ${known}) = ${Math.min(leaderCommit, known)}`
  const off = isMatchedOnly ? '' : ' (the last entry here, not of this message: switched off)'
  return after.commitIndex > before.commitIndex
    ? holds(commit, `${words}: commitIndex = ${least}${off}`, decides)
    : holds(commit, `${words}: ${least}${off}, so it stays ${before.commitIndex}`)
}
