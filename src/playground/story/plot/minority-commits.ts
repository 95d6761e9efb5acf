import type { Violation } from '../../../core/invariants/checker'
import type { RaftNode } from '../../../core/raft/index'
import type { ServerDecision } from '../../../core/server/step'
import type { Applied } from '../../../core/world/applied'
import type { World } from '../../../core/world/world'
import { atCommit, holds, isOnMajority, positionAt } from './copies'
import type { MinorityCommit } from './episode'
import type { Plot } from './plot'

type Range = Pick<Extract<ServerDecision, { readonly type: 'committed' }>, 'fromIndex' | 'toIndex'>

const maxCommits = 32
/** A branch reports only the first violation of each invariant, so the first few causes are enough. */
const maxCausesPerInvariant = 8

/** Follows what is committed on a minority while `majorityCommits` is off, and notes where that breaks an invariant. */
export function followMinorityCommits(
  plot: Plot,
  { world, decisions }: Applied,
  raft: RaftNode,
  decision: ServerDecision,
): Plot {
  const { minorityCommits: commits } = plot
  if (raft.rules.majorityCommits && commits.length === 0) return plot
  switch (decision.type) {
    case 'committed': {
      const next = blameConflict(plot, world, raft, decision)
      const last = positionAt(world, raft, decision.toIndex)
      if (raft.rules.majorityCommits || last === null) return next
      if (isOnMajority(world, atCommit(raft, decisions), last)) return next
      // The leader may have taken a later term in the same step.
      const term = raft.role.type === 'leader' ? raft.currentTerm : last.term
      return afterCommit(next, world, {
        server: raft.id,
        term,
        fromIndex: decision.fromIndex,
        last,
      })
    }
    case 'commitLearned':
      return blameConflict(plot, world, raft, decision)
    case 'becameLeader': {
      const lost = commits.findLast(
        ({ term, last }) => term < decision.term && !holds(raft.log, last),
      )
      return lost === undefined ? plot : blame(plot, world, 'Leader Completeness', lost)
    }
    case 'stored': {
      // A commit that reaches a majority within its term is as safe as any other.
      const open = commits.filter(
        ({ term, last }) => term !== raft.currentTerm || !isOnMajority(world, raft, last),
      )
      return open.length === commits.length ? plot : { ...plot, minorityCommits: open }
    }
    default:
      return plot
  }
}

function afterCommit(before: Plot, world: World, commit: MinorityCommit): Plot {
  const { server, term, fromIndex } = commit
  const earlier = before.minorityCommits.find(
    (each) => each.server === server && each.term === term,
  )
  const minorityCommits = [
    ...before.minorityCommits.filter((each) => each !== earlier),
    { ...commit, fromIndex: earlier?.fromIndex ?? fromIndex },
  ].slice(-maxCommits)
  let plot = blame({ ...before, minorityCommits }, world, 'Durability', commit)
  if (term < plot.ledTerm) plot = blame(plot, world, 'Leader Completeness', commit)
  const isIndexTaken = Object.entries(plot.committed).some(
    ([other, index]) => Number(other) > term && index >= fromIndex,
  )
  return isIndexTaken ? blame(plot, world, 'State Machine Safety', commit) : plot
}

/** A server commits entries of a later term in the place of those that a minority has committed. */
function blameConflict(plot: Plot, world: World, raft: RaftNode, range: Range): Plot {
  const lost = plot.minorityCommits.find(({ fromIndex, last }) => {
    const index = Math.min(range.toIndex, last.index)
    const isShared = index >= Math.max(range.fromIndex, fromIndex)
    return isShared && (positionAt(world, raft, index)?.term ?? 0) > last.term
  })
  return lost === undefined ? plot : blame(plot, world, 'State Machine Safety', lost)
}

function blame(
  plot: Plot,
  { count: event }: World,
  invariant: Violation['invariant'],
  { server, term }: MinorityCommit,
): Plot {
  const { length } = plot.causes.filter((each) => each.invariant === invariant)
  if (length >= maxCausesPerInvariant) return plot
  return { ...plot, causes: [...plot.causes, { event, invariant, server, term }] }
}
