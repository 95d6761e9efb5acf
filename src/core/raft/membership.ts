import { unreachable } from '../lib/assert'
import {
  changesBetween,
  enterJoint,
  isJoint,
  isLearner,
  isMember,
  isVoter,
  leaveJoint,
  sameConfiguration,
  simpleChange,
  stagingOf,
  withStaging,
  type Changed,
  type Configuration,
  type ConfigurationChange,
} from './configuration'
import { becomeFollower } from './follower'
import { logIndex, serverId, type LogIndex, type ServerId } from './ids'
import { appendEntries, lastIndex, termAt, entryBytes, type Entry } from './log'
import type { AdminOutcome, AdminRefusal, AdminRequest } from './messages'
import { beginRound } from './reads'
import { newProgress, sendOnce } from './replication'
import { giveUp } from './transfer'
import type { Leader, RaftNode } from './node'
import {
  currentConfiguration,
  others,
  configurationIndex,
  takeConfigurations,
  type DraftLeader,
  type Transition,
} from './transition'

/**
 * A request to change the members. Each change is one log entry, in force as soon as it is appended (§6;
 * thesis §4).
 */
export type MembershipRequest = Exclude<AdminRequest, { readonly type: 'transfer' }>

export function onMembershipRequest(t: Transition, ask: MembershipRequest): AdminOutcome {
  if (ask.type === 'setConfiguration') return setConfiguration(t, ask.configuration)
  const { role } = t.node
  if (role.type !== 'leader') return refused('notLeader')
  const because = whyNoChange(t.node, role)
  if (because !== null) return refused(because)
  const before = currentConfiguration(t.node)
  switch (ask.type) {
    case 'changeVoters': {
      const { learners } = before
      const kept = learners.filter((learner) => !ask.voters.includes(learner))
      const changes = changesBetween(before, ask.voters, kept)
      return ask.how === 'joint'
        ? propose(t, role, enterJoint(before, changes, true))
        : propose(t, role, singleChange(t, before, changes, ask.voters))
    }
    case 'addServer':
      return addServer(t, role, ask.server, ask.as)
    case 'removeServer':
      if (!isMember(before, ask.server)) return refused('notMember')
      return propose(t, role, simpleChange(before, [{ type: 'remove', server: ask.server }]))
    default:
      return unreachable(ask)
  }
}

/**
 * What a leader does on its own: it ends joint consensus once that is committed (§6), promotes a learner that
 * has caught up (thesis §4.2.1), tells removed servers once their removal is committed, and steps down if it
 * is not a voter of the committed configuration (thesis §4.2.2).
 */
export function manageMembers(t: Transition): void {
  const { node } = t
  if (node.role.type !== 'leader') return
  leaveJointIfDue(t, node.role)
  promoteIfCaughtUp(t, node.role)
  if (configurationIndex(t) > node.commitIndex) return
  notifyRemovedServers(t, node.role)
  const isRemoved = !isVoter(currentConfiguration(node), node.id)
  if (isRemoved && node.rules.stepDownWhenRemoved) becomeFollower(t, 'removed', node.id)
}

/**
 * Tells removed servers once that they are no longer members, so that they stop campaigning. No answer is
 * needed.
 */
function notifyRemovedServers(t: Transition, leader: DraftLeader): void {
  const leaving = Object.entries(leader.leaving).map(
    ([id, index]) => [serverId(id), index] as const,
  )
  if (leaving.length === 0) return
  leader.leaving = {}
  const members = others(t.node)
  for (const [id, matchIndex] of leaving)
    if (!members.includes(id)) sendOnce(t, leader, id, matchIndex)
}

/** Why a leader refuses every change of members now, or null. */
export function whyNoChange(node: RaftNode, leader: Pick<Leader, 'transfer'>): AdminRefusal | null {
  const { rules, log, commitIndex, currentTerm } = node
  if (leader.transfer !== null) return 'transferring'
  const current = node.configurations.at(-1)
  const isPending =
    current !== undefined && (current.index > commitIndex || isJoint(current.configuration))
  if (isPending && rules.oneChangeAtATime) return 'inProgress'
  const hasCommitted = termAt(log, commitIndex) === currentTerm
  return hasCommitted || !rules.changeAfterOwnTermCommit ? null : 'noCommittedEntryInTerm'
}

/** If the rule `changeOneVoter` is off, any set of voters may follow any other at once (Figure 10). */
function singleChange(
  { node }: Transition,
  before: Configuration,
  changes: readonly ConfigurationChange[],
  voters: readonly ServerId[],
): Changed {
  if (node.rules.changeOneVoter) return simpleChange(before, changes)
  if (voters.length === 0) return { type: 'refused', because: 'noVotersLeft' }
  const learners = before.learners.filter((learner) => !voters.includes(learner))
  const after = { ...before, voters: [...voters].sort(), learners }
  return { type: 'ok', configuration: withStaging(after, stagingOf(before)) }
}

/**
 * A new server first catches up as a learner. A learner that has caught up becomes a voter at once (thesis
 * §4.2.1).
 */
function addServer(
  t: Transition,
  leader: DraftLeader,
  server: ServerId,
  as: 'voter' | 'learner',
): AdminOutcome {
  const before = currentConfiguration(t.node)
  const isReady = isLearner(before, server) && hasCaughtUp(t, leader, server)
  const type = as === 'learner' ? 'learner' : isReady ? 'voter' : 'staging'
  if (isVoter(before, server) && as === 'voter') return refused('alreadyMember')
  const outcome = propose(t, leader, simpleChange(before, [{ type, server }]))
  const isSame = outcome.type === 'refused' && outcome.because === 'unchanged'
  return isSame && as === 'learner' ? refused('alreadyMember') : outcome
}

function leaveJointIfDue(t: Transition, leader: DraftLeader): void {
  const current = currentConfiguration(t.node)
  const isDue = isJoint(current) && current.autoLeave && configurationIndex(t) <= t.node.commitIndex
  if (isDue) propose(t, leader, leaveJoint(current))
}

/** The configuration itself names the learners to promote, so a new leader continues with them. */
function promoteIfCaughtUp(t: Transition, leader: DraftLeader): void {
  const current = currentConfiguration(t.node)
  const staging = stagingOf(current)
  if (staging.length === 0 && leader.promoting === null) return
  const ready = staging.find((server) => hasCaughtUp(t, leader, server))
  leader.promoting = ready ?? staging[0] ?? null
  if (ready === undefined || whyNoChange(t.node, leader) !== null) return
  const outcome = propose(t, leader, simpleChange(current, [{ type: 'voter', server: ready }]))
  if (outcome.type === 'ok') leader.promoting = stagingOf(currentConfiguration(t.node))[0] ?? null
}

function hasCaughtUp({ node }: Transition, { progress }: DraftLeader, server: ServerId): boolean {
  return (progress[server]?.matchIndex ?? 0) >= node.commitIndex
}

/** Appends the new configuration, which is in force at once. */
function propose(t: Transition, leader: DraftLeader, changed: Changed): AdminOutcome {
  if (changed.type === 'refused') return refused(changed.because)
  const { node } = t
  const { configuration } = changed
  if (sameConfiguration(configuration, currentConfiguration(node))) return refused('unchanged')
  const entry: Entry = { type: 'configuration', term: node.currentTerm, configuration }
  const index = logIndex(lastIndex(node.log) + 1)
  node.uncommittedBytes += entryBytes(entry)
  node.log = appendEntries(node.log, [entry])
  t.decisions.push({ type: 'proposed', index, term: node.currentTerm })
  takeConfigurations(t, [entry], index)
  followMembers(t, leader, index)
  return { type: 'ok' }
}

/**
 * Keeps a `Progress` for each current member. For a new member, the leader starts to probe at `nextIndex`.
 */
function followMembers(t: Transition, leader: DraftLeader, nextIndex: LogIndex): void {
  const wanted = others(t.node)
  for (const id of Object.keys(leader.progress).map(serverId)) {
    const matchIndex = leader.progress[id]?.matchIndex
    if (wanted.includes(id) || matchIndex === undefined) continue
    leader.leaving = { ...leader.leaving, [id]: matchIndex }
    delete leader.progress[id]
  }
  const joined = wanted.filter((id) => leader.progress[id] === undefined)
  // Answers that a server sent before it was removed have an older round than its new membership.
  if (joined.length > 0) beginRound(t, leader)
  for (const id of joined) leader.progress[id] = newProgress(nextIndex, leader.round)
  for (const id of wanted) t.due.push(id)
  const { transfer } = leader
  if (transfer !== null && !isVoter(currentConfiguration(t.node), transfer.to)) giveUp(t, leader)
}

/** Sets the configuration as if the server had begun with it, to show what can go wrong (Figure 10). */
function setConfiguration(t: Transition, configuration: Configuration): AdminOutcome {
  const { node } = t
  const [first, ...later] = node.configurations
  node.configurations = [{ index: first?.index ?? logIndex(0), configuration }, ...later]
  const placed = { index: configurationIndex(t), configuration: currentConfiguration(node) }
  t.decisions.push({ type: 'configurationTaken', ...placed, because: 'byHand' })
  if (node.role.type === 'leader') followMembers(t, node.role, logIndex(lastIndex(node.log) + 1))
  return { type: 'ok' }
}

function refused(because: AdminRefusal): AdminOutcome {
  return { type: 'refused', because }
}
