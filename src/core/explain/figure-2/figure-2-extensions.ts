import {
  currentConfiguration,
  isJoint,
  lastIndex,
  type RaftMessage,
  type Substep,
} from '../../raft/index'
import { describeAdminRequest, describeConfiguration, describeRefusal } from '../member-words'
import {
  boxes,
  decisionIn,
  decisionsIn,
  done,
  fails,
  holds,
  ms,
  notReached,
  printed,
  ruleBox,
  test,
  type RuleBox,
  type RuleLine,
} from './rule-box'

const wakes = printed(
  'TimeoutNow',
  'TimeoutNow: start an election at once, without a pre-vote',
  'thesis §3.10',
)
const stops = printed(
  'Transfer 1',
  'The leader stops taking commands, and brings the target’s log up to its own',
  'thesis §3.10',
)
const lets = printed('Transfer 2', 'Once the logs are equal, it sends TimeoutNow', 'thesis §3.10')
const endsTransfer = printed(
  'Transfer 3',
  'If nothing came of it within an election timeout, it goes on leading',
  'thesis §3.10',
)

/** Leadership transfer. */
function transfers(substep: Substep): RuleBox {
  const { input } = substep
  const started = decisionIn(substep, 'transferStarted')
  const sent = decisionIn(substep, 'timeoutNowSent')
  const given = decisionIn(substep, 'transferGivenUp')
  const lines: RuleLine[] = []
  if (input.type === 'receive' && input.message.type === 'TimeoutNow')
    lines.push(...wake(substep, input.message))
  if (started !== null) {
    const { to, matchIndex } = started
    const end = lastIndex(substep.before.log)
    lines.push(holds(stops, `${to} has confirmed up to index ${matchIndex}, of ${end}`, true))
  }
  if (sent !== null)
    lines.push(holds(lets, `${sent.to} has all through index ${sent.lastIndex}: asked`, true))
  if (given !== null) lines.push(holds(endsTransfer, `${given.to} does not lead: given up`, true))
  return ruleBox('Leadership transfer', 'thesis §3.10', lines)
}

function wake(substep: Substep, { from, term }: RaftMessage): readonly RuleLine[] {
  const { currentTerm, role } = substep.before
  if (decisionIn(substep, 'timeoutNowTaken') !== null)
    return [holds(wakes, `${from} wants it`, true)]
  if (term < currentTerm) return [notReached(wakes)]
  return [fails(wakes, role.type === 'leader' ? 'it leads already' : 'it has no vote', true)]
}

const counts = printed(
  'CheckQuorum',
  'If no quorum answered within an election timeout: step down',
  'thesis §6.2',
)

/** A leader checks which servers it has heard from. */
function quorumCheck(substep: Substep): RuleBox | null {
  const checked = decisionIn(substep, 'quorumChecked')
  if (checked === null) return null
  const isLost = decisionIn(substep, 'becameFollower')?.because === 'quorumLost'
  const words = `${checked.heard} of ${checked.voters} voters heard, itself among them${checked.isExcused ? '; new members get time to answer' : ''}`
  const line = {
    ...test(counts, isLost, isLost ? `${words}: it steps down` : words),
    decides: true,
  }
  return ruleBox('Check quorum', 'thesis §6.2', [line])
}

const waits = printed('Read 1', 'Wait until an entry of the own term is committed', '§8')
const notes = printed('Read 2', 'Note commitIndex as readIndex', '§8')
const confirms = printed(
  'Read 3',
  'Confirm by a round of heartbeats, answered by a majority, that it still leads',
  '§8',
)
const leases = printed('Read 3l', 'With a lease: confirmed while the lease lasts', 'thesis §6.4.1')
const forwards = printed('Read 0', 'A follower asks the leader for the readIndex', 'thesis §6.4')
const onlyLeaders = printed('Read 4', 'Only the leader can say what is committed', 'thesis §6.4')

/** Linearizable reads that do not go through the log. */
function reads(substep: Substep): RuleBox {
  const lines: RuleLine[] = []
  for (const { to } of decisionsIn(substep, 'readForwarded'))
    lines.push(done(forwards, `${to} leads: asked`, true))
  for (const read of decisionsIn(substep, 'readNoted')) {
    if (read.readIndex === null)
      lines.push(holds(waits, 'none is committed yet: the read waits', true))
    else {
      lines.push(done(notes, `readIndex = ${read.readIndex}`, true))
      if (substep.before.rules.confirmReads)
        lines.push(fails(confirms, `waits for round ${read.round}`))
    }
  }
  for (const read of decisionsIn(substep, 'leaseRead')) {
    lines.push(done(notes, `readIndex = ${read.readIndex}`))
    lines.push(holds(leases, `${ms(read.leaseEnd - read.now)} are left`, true))
  }
  for (const read of decisionsIn(substep, 'readConfirmed')) {
    const words = `round ${read.round} is answered: all through index ${read.readIndex} may be read`
    if (substep.before.rules.confirmReads) lines.push(holds(confirms, words, true))
    else lines.push(notReached(confirms, 'not asked for: switched off'))
  }
  for (const read of decisionsIn(substep, 'readRefused')) {
    const words =
      read.because === 'notLeader'
        ? 'it does not lead: refused'
        : 'it leads no more: the read fails'
    lines.push(fails(onlyLeaders, words, true))
  }
  return ruleBox('Linearizable read', '§8; thesis §6.4', lines)
}

const asked = printed(
  'Members 1',
  'A change is taken on by a leader, one at a time, once an entry of its own term is committed',
  '§6; thesis §4.1',
)
const inForce = printed(
  'Members 2',
  'A configuration counts as soon as it is in the log, even before it is committed',
  '§6',
)
const leaves = printed('Members 3', 'Once C_old,new is committed, the leader appends C_new', '§6')
const removed = printed(
  'Members 4',
  'A leader that is no member of a committed configuration steps down',
  '§6; thesis §4.2.2',
)

/** Membership changes. */
function membership(substep: Substep): RuleBox {
  const lines: RuleLine[] = []
  for (const { ask, outcome } of decisionsIn(substep, 'asked')) {
    if (ask.type === 'transfer') {
      if (outcome.type === 'refused')
        lines.push(fails(stops, `refused: ${describeRefusal(outcome.because)}`, true))
      continue
    }
    const words = describeAdminRequest(ask)
    lines.push(
      outcome.type === 'ok'
        ? holds(asked, `${words}: taken on`, true)
        : fails(asked, `${words}: ${describeRefusal(outcome.because)}`, true),
    )
  }
  const taken = decisionsIn(substep, 'configurationTaken')
  const before = currentConfiguration(substep.before)
  if (
    substep.input.type === 'lead' &&
    isJoint(before) &&
    taken.some((each) => !isJoint(each.configuration))
  ) {
    lines.push(
      holds(
        leaves,
        `joint consensus is committed: ${describeConfiguration(currentConfiguration(substep.after))}`,
        true,
      ),
    )
  }
  for (const { index, configuration } of taken) {
    lines.push(done(inForce, `${describeConfiguration(configuration)}, of index ${index}`))
  }
  if (decisionIn(substep, 'becameFollower')?.because === 'removed') {
    lines.push(holds(removed, `${substep.before.id} does not vote in it`, true))
  }
  return ruleBox('Cluster membership', '§6; thesis §4', lines)
}

/** All extensions from the thesis that took part in a transition. */
export function extensions(substep: Substep): readonly RuleBox[] {
  return boxes(transfers(substep), quorumCheck(substep), reads(substep), membership(substep))
}
