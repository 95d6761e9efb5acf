import {
  asText,
  currentConfiguration,
  hasQuorum,
  sameConfiguration,
  termAt,
  votersOf,
  type Configuration,
  type PlacedConfiguration,
  type RaftNode,
  type Rules,
  type ServerId,
  type Term,
} from '../raft/index'
import type { World } from '../world/world'
import { runningServers, serverChecker, type Checker, type Violation } from './checker'

/** A committed configuration, and the term of the server that first knew that it was committed. */
interface Committed extends PlacedConfiguration {
  readonly term: Term
}

interface Elected {
  readonly id: ServerId
  readonly term: Term
  /** The configurations in its log when it won. The last one was in force. */
  readonly configurations: readonly PlacedConfiguration[]
}

/**
 * Any two quorums that may decide at the same time have a server in common (§6; thesis §4.1). Configurations
 * that deposed leaders left in logs need not overlap. These must:
 *
 * – the configurations that a leader may decide by: the last committed one, and all after it in its log;
 * – the configuration that elected a leader, and the last one committed in any earlier term. The leader has
 *   that one in its log, and is at most one change ahead of it (2015 rule);
 * – a configuration that an older leader commits late, and those that elected later leaders without it.
 */
export function configurationOverlap(first: World): Checker {
  const seen: Seen = { committed: [], elected: [] }
  for (const { raft } of runningServers(first)) {
    onCommit(seen, raft)
    if (raft.role.type === 'leader') onElected(seen, raft, raft.currentTerm)
  }
  return serverChecker(first, (folded, { raft }) => {
    // The server's disk also holds what was committed before the recording began.
    if (folded.record.type === 'boot') return checkCommit(seen, raft)
    for (const decision of folded.applied.decisions) {
      const broken =
        decision.type === 'becameLeader'
          ? checkElection(seen, raft, decision.term)
          : decision.type === 'committed'
            ? checkCommit(seen, raft)
            : decision.type === 'configurationTaken' && raft.role.type === 'leader'
              ? checkAppended(raft)
              : null
      if (broken !== null) return broken
    }
    return null
  })
}

/** The committed configurations and the elected leaders so far. */
interface Seen {
  /** Sorted by term and index. */
  committed: readonly Committed[]
  /** Oldest first. */
  elected: readonly Elected[]
}

/** Records the last configuration that a server knows to be committed; null if that was known before. */
function onCommit(seen: Seen, raft: RaftNode): Committed | null {
  const last = lastCommitted(raft)
  if (last === undefined || last.configuration.voters.length === 0) return null
  const latest = { index: last.index, configuration: last.configuration, term: raft.currentTerm }
  const earlier = seen.committed.filter((each) => each.term <= latest.term)
  if ((earlier.at(-1)?.index ?? -1) >= latest.index) return null
  const before = earlier.filter((each) => each.term < latest.term).slice(-mostTerms)
  const later = seen.committed.filter(
    (each) => each.term > latest.term && each.index > latest.index,
  )
  seen.committed = [...before, latest, ...later]
  return latest
}

function checkCommit(seen: Seen, raft: RaftNode): Violation | null {
  const latest = onCommit(seen, raft)
  if (latest === null) return null
  const apart = seen.elected.find((leader) => {
    if (leader.term <= latest.term) return false
    const held = leader.configurations.findLast(({ index }) => index <= latest.index)
    // A server that was added later begins with no voters, in place of the first configuration.
    if (held === undefined || (latest.index === 0 && held.configuration.voters.length === 0))
      return false
    const isHeld = sameConfiguration(held.configuration, latest.configuration)
    return !isHeld && !overlaps(latest.configuration, currentConfiguration(leader), raft.rules)
  })
  return apart === undefined
    ? null
    : violation(apart.id, currentConfiguration(apart), latest.configuration)
}

function onElected(seen: Seen, raft: RaftNode, wonTerm: Term): Elected {
  const configurations = raft.configurations.filter(
    ({ index }) => index <= raft.log.baseIndex || (termAt(raft.log, index) ?? 0) < wonTerm,
  )
  const leader: Elected = { id: raft.id, term: wonTerm, configurations }
  seen.elected = [...seen.elected, leader].slice(-mostLeaders)
  return leader
}

function checkElection(seen: Seen, raft: RaftNode, wonTerm: Term): Violation | null {
  const leader = onElected(seen, raft, wonTerm)
  const last = seen.committed.findLast((each) => each.term < wonTerm)
  if (last === undefined || overlaps(last.configuration, currentConfiguration(leader), raft.rules))
    return null
  return violation(raft.id, currentConfiguration(leader), last.configuration)
}

function checkAppended({ id, configurations, commitIndex, rules }: RaftNode): Violation | null {
  const from = configurations.findLastIndex(({ index }) => index <= commitIndex)
  const pending = configurations.slice(Math.max(0, from)).map((each) => each.configuration)
  const newest = pending.at(-1)
  const apart = pending.find((each) => newest !== undefined && !overlaps(each, newest, rules))
  return apart === undefined || newest === undefined ? null : violation(id, newest, apart)
}

/**
 * The last configuration that a server knows to be committed. The first configuration of a cluster is
 * committed, and so is every one that is followed by another in the log, since a change has to wait for the
 * one before it (§6).
 */
function lastCommitted({
  configurations,
  commitIndex,
  rules,
}: RaftNode): PlacedConfiguration | undefined {
  return configurations.findLast(
    ({ index }, place) =>
      index <= commitIndex || (rules.oneChangeAtATime && place < configurations.length - 1),
  )
}

function violation(id: ServerId, used: Configuration, other: Configuration): Violation {
  return {
    invariant: 'Configuration Overlap',
    detail: `${id} decides by a quorum of ${asText(used)}, which need not meet one of ${asText(other)}.`,
  }
}

/** How many terms and leaders are remembered. */
const mostTerms = 64
const mostLeaders = 8

/**
 * Whether every quorum of one configuration has a server in common with every quorum of the other. Otherwise
 * two separate groups of servers could each decide. A configuration without voters decides nothing.
 */
function overlaps(a: Configuration, b: Configuration, rules: Rules): boolean {
  if (a.voters.length === 0 || b.voters.length === 0) return true
  const voters = [...new Set([...votersOf(a), ...votersOf(b)])]
  const quorums = { isMajorityNeeded: true, areBothHalvesNeeded: rules.bothHalvesDecide }
  for (let set = 0; set < 2 ** voters.length; set++) {
    const isIn = (id: ServerId) => ((set >> voters.indexOf(id)) & 1) === 1
    const isApart =
      hasQuorum(a, isIn, quorums) && hasQuorum(b, (id) => voters.includes(id) && !isIn(id), quorums)
    if (isApart) return false
  }
  return true
}
