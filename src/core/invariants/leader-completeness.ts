import { entryAt, termAt, type Log, type LogIndex, type ServerId, type Term } from '../raft/index'
import type { Server } from '../server/server'
import type { World } from '../world/world'
import { runningServers, serverChecker, withInitial, type Checker, type Violation } from './checker'
import { entryDigest } from './entry-digest'

/** The last committed entry that a server of this term knew. */
interface Committed {
  readonly term: Term
  readonly index: LogIndex
  readonly entryTerm: Term
  /** null if the entry is covered by a snapshot. */
  readonly digest: number | null
  /** Whether it was known when the recording began. Then it may have been committed before `term`. */
  readonly isInitial: boolean
}

/** A leader, with its log at its election or at the beginning of the recording. */
interface Elected {
  readonly id: ServerId
  readonly term: Term
  readonly log: Log
}

/**
 * An entry committed in a term is in the logs of the leaders of all later terms (§5.4). This is checked when
 * a leader is elected, against the last entry committed in any earlier term, and when an older leader commits
 * after a later one was elected. For the entries before that one, Log Matching is enough.
 */
export function leaderCompleteness(first: World): Checker {
  /** Sorted by term and index. */
  let committed: readonly Committed[] = []
  let elected: readonly Elected[] = []

  function onCommit({ raft }: Server, isInitial: boolean): Violation | null {
    const { commitIndex: index, currentTerm: term, log } = raft
    const entryTerm = termAt(log, index)
    const earlier = committed.filter((each) => each.term <= term)
    if (entryTerm === null || (earlier.at(-1)?.index ?? 0) >= index) return null
    const entry = entryAt(log, index)
    const digest = entry === undefined ? null : entryDigest(entry)
    const last: Committed = { term, index, entryTerm, digest, isInitial }
    const before = earlier.filter((each) => each.term < term).slice(-mostTerms)
    const later = committed.filter((each) => each.term > term && each.index > index)
    committed = [...before, last, ...later]
    const without = elected.find((leader) => leader.term > term && !holds(leader.log, last))
    return without === undefined ? null : violation(without, last)
  }

  function onElected({ id, raft: { log } }: Server, term: Term): Violation | null {
    const leader = { id, term, log }
    elected = [...elected, leader].slice(-mostLeaders)
    const last = committed.findLast((each) => each.term < term)
    return last === undefined || holds(log, last) ? null : violation(leader, last)
  }

  for (const server of runningServers(first)) onCommit(server, true)
  // A leader also holds what its own followers know to be committed.
  const initial = runningServers(first).map(({ id, raft: { role, currentTerm: term, log } }) => {
    if (role.type !== 'leader') return null
    elected = [...elected, { id, term, log }]
    const missing = committed.find((each) => each.term <= term && !holds(log, each))
    return missing === undefined ? null : violation({ id, term, log }, missing)
  })
  // The servers that knew of the last commit may be down. It happened in the highest term at the latest.
  const { index: lastCommitted, term: lastTerm } = first.committed
  if (lastCommitted > (committed.at(-1)?.index ?? 0)) {
    const term = Object.values(first.servers)
      .map(({ server, disk }) => (server?.raft ?? disk).currentTerm)
      .reduce((a, b) => (a > b ? a : b), lastTerm)
    const last = { term, index: lastCommitted, entryTerm: lastTerm, digest: null, isInitial: true }
    committed = [...committed, last]
  }
  const checker = serverChecker(first, (folded, server, before) => {
    const hasCommitted =
      server.raft.commitIndex > 0 &&
      (before?.incarnation !== server.incarnation ||
        before.raft.commitIndex !== server.raft.commitIndex)
    const broken = hasCommitted ? onCommit(server, false) : null
    const election = folded.applied.decisions.find((decision) => decision.type === 'becameLeader')
    return broken ?? (election === undefined ? null : onElected(server, election.term))
  })
  return withInitial(initial, checker)
}

/** Whether a log holds an entry, or begins after it. */
function holds(log: Log, { index, entryTerm, digest }: Committed): boolean {
  if (index < log.baseIndex) return true
  if (termAt(log, index) !== entryTerm) return false
  const entry = entryAt(log, index)
  return entry === undefined || digest === null || entryDigest(entry) === digest
}

function violation({ id, term }: Elected, missing: Committed): Violation {
  const { index, entryTerm } = missing
  const isCommitTermKnown = !missing.isInitial || missing.term === entryTerm
  const which = isCommitTermKnown ? `in term ${missing.term}` : `of term ${entryTerm}`
  return {
    invariant: 'Leader Completeness',
    detail: `${id} led term ${term} without what was committed up to entry ${index} ${which}.`,
  }
}

/** How many terms and leaders are remembered. */
const mostTerms = 64
const mostLeaders = 8
