import { commitRules, type Configuration, type RaftNode } from '../../../core/raft/index'
import type { ServerDecision } from '../../../core/server/step'
import type { Applied } from '../../../core/world/applied'
import { holds, positionAt } from './copies'
import type { DecisionOf } from './fact'
import { note, noteAct, remember, type Observer } from './observer'
import { isQuorumWeak, reachOf } from './reach'

/** A leader has one change under way at a time, but a replaced leader may have another. */
const maxChanges = 4

/** Follows changes of members through one decision of a server: refused, appended, committed, and learned by others. */
export function followMembers(
  observer: Observer,
  { decisions }: Applied,
  raft: RaftNode,
  decision: ServerDecision,
): void {
  switch (decision.type) {
    case 'asked': {
      const { ask, outcome } = decision
      if (outcome.type === 'refused')
        noteAct(observer, { type: 'refusal', server: raft.id, ask, because: outcome.because })
      return
    }
    case 'configurationTaken': {
      const isAsked = decisions.some(({ type }) => type === 'asked')
      return afterConfiguration(observer, raft, decision, isAsked)
    }
    case 'committed':
    case 'commitLearned':
      return afterCommit(observer, raft, decision)
    default:
  }
}

function afterConfiguration(
  observer: Observer,
  raft: RaftNode,
  { index, configuration: after, because }: DecisionOf<'configurationTaken'>,
  isAsked: boolean,
): void {
  const { world, known } = observer
  const { id: server, role, configurations, rules } = raft
  const before = configurations.findLast((each) => each.index < index)?.configuration ?? after
  const change = {
    type: 'members',
    server,
    index,
    before,
    after,
    obstacle: null,
    isQuorumWeak: false,
    isSuperseded: false,
  } as const
  if (because === 'byHand') return noteAct(observer, { ...change, stage: 'byHand' })
  const entry = positionAt(world, raft, index)
  if (because !== 'appended' || role.type !== 'leader' || entry === null) return
  // Marking a learner for promotion changes no member yet.
  if (membersText(before) === membersText(after)) return
  const changes = [...known.changes, { entry, before, after, isCommitted: false }]
  remember(observer, { changes: changes.slice(-maxChanges) })
  const reach = reachOf(world, server, commitRules(rules))
  const appended = {
    ...change,
    stage: 'appended',
    obstacle: reach.isQuorum ? null : reach,
  } as const
  if (isAsked) noteAct(observer, appended)
  else note(observer, appended)
}

function membersText({ voters, outgoing, learners }: Configuration): string {
  return [voters, outgoing, learners].join(' ')
}

function afterCommit(
  observer: Observer,
  { id: server, log, rules, configurations }: RaftNode,
  { fromIndex, toIndex }: DecisionOf<'committed' | 'commitLearned'>,
): void {
  for (const change of observer.known.changes) {
    const { entry, before, after, isCommitted } = change
    if (entry.index < fromIndex || entry.index > toIndex || !holds(log, entry)) continue
    const changes = observer.known.changes.map((each) =>
      each === change ? { ...each, isCommitted: true } : each,
    )
    remember(observer, { changes })
    note(observer, {
      type: 'members',
      stage: isCommitted ? 'learned' : 'committed',
      server,
      index: entry.index,
      before,
      after,
      obstacle: null,
      isQuorumWeak: isQuorumWeak(rules, after),
      isSuperseded: configurations.some(({ index }) => index > entry.index),
    })
  }
}
