import type { DecisionOf } from '../../../core/explain/phrase'
import { commitRules, type Configuration, type RaftNode } from '../../../core/raft/index'
import type { ServerDecision } from '../../../core/server/step'
import { holds, positionAt } from './copies'
import type { MembersChange } from './fact'
import { note, noteAct, remember, type StepObserver } from './observer'
import { isQuorumWeak, reachOf } from './reach'

/** A leader has one change under way at a time, but a replaced leader may have another. */
const maxChanges = 4

/** Follows changes of members through one decision of a server: refused, appended, committed, and learned by others. */
export function followMembers(observer: StepObserver, decision: ServerDecision): void {
  const { id: server } = observer.raft
  switch (decision.type) {
    case 'asked': {
      const { ask, outcome } = decision
      if (outcome.type === 'refused')
        noteAct(observer, { type: 'refusal', server, ask, because: outcome.because })
      return
    }
    case 'configurationTaken':
      return afterConfiguration(observer, decision)
    case 'committed':
    case 'commitLearned':
      return afterCommit(observer, decision)
    default:
  }
}

function afterConfiguration(observer: StepObserver, taken: DecisionOf<'configurationTaken'>): void {
  const { world, known, raft, decisions } = observer
  const { index, configuration: after, because } = taken
  const before = raft.configurations.findLast((each) => each.index < index)?.configuration ?? after
  const change = changeAt(raft, index, { before, after })
  if (because === 'byHand') return noteAct(observer, { ...change, stage: 'byHand' })
  const entry = positionAt(world, raft, index)
  if (because !== 'appended' || raft.role.type !== 'leader' || entry === null) return
  // Marking a learner for promotion changes no member yet.
  if (membersText(before) === membersText(after)) return
  const changes = [...known.changes, { entry, before, after, isCommitted: false }]
  remember(observer, { changes: changes.slice(-maxChanges) })
  const reach = reachOf(world, raft.id, commitRules(raft.rules))
  const obstacle = reach.isQuorum ? null : reach
  const noteChange = decisions.some(({ type }) => type === 'asked') ? noteAct : note
  noteChange(observer, { ...change, stage: 'appended', obstacle })
}

/** The fields that a change's fact has at every stage. */
function changeAt(raft: RaftNode, index: number, { before, after }: MembersChange) {
  return {
    type: 'members',
    server: raft.id,
    index,
    before,
    after,
    obstacle: null,
    isQuorumWeak: isQuorumWeak(raft.rules, after),
    isSuperseded: raft.configurations.some((each) => each.index > index),
  } as const
}

function membersText({ voters, outgoing, learners }: Configuration): string {
  return [voters, outgoing, learners].join(' ')
}

function afterCommit(
  observer: StepObserver,
  { fromIndex, toIndex }: DecisionOf<'committed' | 'commitLearned'>,
): void {
  const { raft } = observer
  for (const change of observer.known.changes) {
    const { entry, isCommitted } = change
    if (entry.index < fromIndex || entry.index > toIndex || !holds(raft.log, entry)) continue
    const changes = observer.known.changes.map((each) =>
      each === change ? { ...each, isCommitted: true } : each,
    )
    remember(observer, { changes })
    const stage = isCommitted ? 'learned' : 'committed'
    note(observer, { ...changeAt(raft, entry.index, change), stage })
  }
}
