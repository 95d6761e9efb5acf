import type { Violation } from '../../../core/invariants/checker'
import type { RaftNode } from '../../../core/raft/index'
import type { ServerDecision } from '../../../core/server/step'
import type { Applied } from '../../../core/world/applied'
import { atCommit, holds, isOnMajority, positionAt } from './copies'
import type { DecisionOf, MinorityCommit } from './fact'
import { remember, type Observer } from './observer'

type Range = Pick<DecisionOf<'committed'>, 'fromIndex' | 'toIndex'>

const maxCommits = 32
/** A branch reports only the first violation of each invariant, so the first few causes are enough. */
const maxCausesPerInvariant = 8

/** Follows what is committed on a minority while `majorityCommits` is off, and notes where that breaks an invariant. */
export function followMinorityCommits(
  observer: Observer,
  { world, decisions }: Applied,
  raft: RaftNode,
  decision: ServerDecision,
): void {
  const { minorityCommits: commits } = observer.known
  if (raft.rules.majorityCommits && commits.length === 0) return
  switch (decision.type) {
    case 'committed': {
      blameConflict(observer, raft, decision)
      const last = positionAt(world, raft, decision.toIndex)
      if (raft.rules.majorityCommits || last === null) return
      if (isOnMajority(world, atCommit(raft, decisions), last)) return
      // The leader may have taken a later term in the same step.
      const term = raft.role.type === 'leader' ? raft.currentTerm : last.term
      return afterCommit(observer, { server: raft.id, term, fromIndex: decision.fromIndex, last })
    }
    case 'commitLearned':
      return blameConflict(observer, raft, decision)
    case 'becameLeader': {
      const lost = commits.findLast(
        ({ term, last }) => term < decision.term && !holds(raft.log, last),
      )
      if (lost !== undefined) blame(observer, 'Leader Completeness', lost)
      return
    }
    case 'stored': {
      // A commit that reaches a majority within its term is as safe as any other.
      const open = commits.filter(
        ({ term, last }) => term !== raft.currentTerm || !isOnMajority(world, raft, last),
      )
      if (open.length < commits.length) remember(observer, { minorityCommits: open })
      return
    }
    default:
  }
}

function afterCommit(observer: Observer, commit: MinorityCommit): void {
  const { server, term, fromIndex } = commit
  const { minorityCommits: commits, ledTerm, committed } = observer.known
  const earlier = commits.find((each) => each.server === server && each.term === term)
  const minorityCommits = [
    ...commits.filter((each) => each !== earlier),
    { ...commit, fromIndex: earlier?.fromIndex ?? fromIndex },
  ].slice(-maxCommits)
  remember(observer, { minorityCommits })
  blame(observer, 'Durability', commit)
  if (term < ledTerm) blame(observer, 'Leader Completeness', commit)
  const isIndexTaken = Object.entries(committed).some(
    ([other, index]) => Number(other) > term && index >= fromIndex,
  )
  if (isIndexTaken) blame(observer, 'State Machine Safety', commit)
}

/** A server commits entries of a later term in the place of those that a minority has committed. */
function blameConflict(observer: Observer, raft: RaftNode, range: Range): void {
  const lost = observer.known.minorityCommits.find(({ fromIndex, last }) => {
    const index = Math.min(range.toIndex, last.index)
    const isShared = index >= Math.max(range.fromIndex, fromIndex)
    return isShared && (positionAt(observer.world, raft, index)?.term ?? 0) > last.term
  })
  if (lost !== undefined) blame(observer, 'State Machine Safety', lost)
}

function blame(
  observer: Observer,
  invariant: Violation['invariant'],
  { server, term }: MinorityCommit,
): void {
  const { causes } = observer.known
  const { length } = causes.filter((each) => each.invariant === invariant)
  const cause = { event: observer.world.count, invariant, server, term }
  if (length < maxCausesPerInvariant) remember(observer, { causes: [...causes, cause] })
}
