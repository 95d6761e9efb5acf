import { isVoter } from './configuration'
import { campaign } from './election'
import { micros, type ServerId } from './ids'
import { lastIndex } from './log'
import type { AdminOutcome, TimeoutNow } from './messages'
import { currentConfiguration, mayCampaign, type DraftLeader, type Transition } from './transition'

/**
 * Transfers leadership (thesis §3.10). The leader accepts no more proposals, brings the successor's log up to
 * date, and then asks it to campaign at once. It gives up after one election timeout.
 */
export function onTransferRequest(t: Transition, to: ServerId): AdminOutcome {
  const { node } = t
  const { role } = node
  if (role.type !== 'leader') return { type: 'refused', because: 'notLeader' }
  if (to === node.id || !isVoter(currentConfiguration(node), to)) {
    return { type: 'refused', because: 'notEligible' }
  }
  const matchIndex = role.progress[to]?.matchIndex
  if (matchIndex === undefined) return { type: 'refused', because: 'notEligible' }
  const deadline = micros(t.now + node.options.electionTimeoutMax)
  role.transfer = { to, deadline, isSent: false }
  t.decisions.push({ type: 'transferStarted', to, matchIndex })
  if (matchIndex < lastIndex(node.log)) t.due.push(to)
  return { type: 'ok' }
}

/**
 * Asks the successor to campaign once its log is complete. The successor may do so whenever the message
 * arrives, even after the transfer was given up, so this leader has no lease for the rest of the term (thesis
 * §6.4.1).
 */
export function sendTimeoutNowIfReady(t: Transition, leader: DraftLeader): void {
  const { transfer } = leader
  if (transfer === null || transfer.isSent) return
  const { id: from, currentTerm, log, rules } = t.node
  const { to } = transfer
  const last = lastIndex(log)
  if (leader.progress[to]?.matchIndex !== last) return
  leader.transfer = { ...transfer, isSent: true }
  leader.isSuccessorAsked = true
  if (rules.leaseEndsWithTransfer) leader.leaseStart = null
  t.messages.push({ type: 'TimeoutNow', from, to, term: currentTerm })
  t.decisions.push({ type: 'timeoutNowSent', to, lastIndex: last })
}

/** The successor did not win in time, so this leader accepts proposals again. */
export function onTransferTimeout(t: Transition): void {
  const { role, rules } = t.node
  if (role.type === 'leader' && rules.giveUpTransfer) giveUp(t, role)
}

export function giveUp(t: Transition, leader: DraftLeader): void {
  if (leader.transfer === null) return
  t.decisions.push({ type: 'transferGivenUp', to: leader.transfer.to })
  leader.transfer = null
}

/**
 * The leader asks this server to take over. It campaigns without a pre-vote, and voters don't refuse because
 * of the old leader.
 */
export function onTimeoutNow(t: Transition, { from }: TimeoutNow): void {
  const { node } = t
  if (node.role.type === 'leader' || !mayCampaign(node)) return
  t.decisions.push({ type: 'timeoutNowTaken', from, term: node.currentTerm })
  campaign(t, true)
}
