import { substepsOf, type RaftMessage, type Substep } from '../../raft/index'
import type { StepReport } from '../../server/report'
import type { Server } from '../../server/server'
import type { Input } from '../../server/step'
import { takeInputs } from '../../server/take-inputs'
import { inputsOf } from '../../world/apply-server'
import type { AppliedRecord } from '../../world/recorded-step'
import type { World } from '../../world/world'
import { appendEntries } from './figure-2-append'
import { candidates, preCandidates, preVoteCounted, voteCounted } from './figure-2-candidates'
import { extensions } from './figure-2-extensions'
import {
  commandsCame,
  electedLeader,
  followerAnswered,
  leaderSends,
  ownCopyStored,
} from './figure-2-leaders'
import { installSnapshot } from './figure-2-snapshot'
import { aroundRaft, startsUp } from './figure-2-state'
import { allServers, followerAnswers, followerTimesOut, timerForNothing } from './figure-2-terms'
import { preVote, requestVote } from './figure-2-votes'
import { boxes, type RuleBox } from './rule-box'

/**
 * The boxes of Figure 2 and of the thesis that took part in an event, in the order in which they
 * applied, each line with the values that it compared. The step is repeated input by input, so this
 * shows exactly what the same handlers did. Empty for events that are not steps of a server.
 */
export function figure2(step: AppliedRecord, before: World | null): readonly RuleBox[] {
  const { record, applied } = step
  if (record.type === 'boot') return startsUp(record, step)
  if (record.type !== 'step' || before === null || applied.divergence !== null) return []
  const server = before.servers[record.server]?.server ?? null
  const after = applied.world.servers[record.server]?.server ?? null
  if (server === null || after === null) return []
  if (after.n !== record.n || server.incarnation !== record.incarnation) return []
  const around = aroundRaft(server, after, applied.decisions)
  if (after.failure !== null) return around.filter(({ title }) => title === 'State')
  const inputs = inputsOf(record, applied.taken)
  return [...substepsIn(record, server, inputs).flatMap(boxesOf), ...around]
}

/** The transitions that a recorded step consisted of. */
export function substepsIn(
  { now }: Pick<StepReport, 'now'>,
  server: Server,
  inputs: readonly Input[],
): readonly Substep[] {
  return substepsOf(server.raft, now, takeInputs(server, now, inputs).raftInputs)
}

function boxesOf(substep: Substep): readonly RuleBox[] {
  const { input } = substep
  const own = input.type === 'receive' ? onReceive(substep, input.message) : onOther(substep)
  return [...own, ...boxes(electedLeader(substep)), ...extensions(substep)]
}

/**
 * A server that hears from a leader becomes a follower before it handles the message. A server that
 * counts votes changes its role after it.
 */
function onReceive(substep: Substep, message: RaftMessage): readonly RuleBox[] {
  const own = receiver(substep, message)
  const isOfLeader = message.type === 'AppendEntries' || message.type === 'InstallSnapshot'
  const all = allServers(substep, message)
  return isOfLeader
    ? boxes(all, candidates(substep), ...own)
    : boxes(all, ...own, candidates(substep))
}

function receiver(substep: Substep, message: RaftMessage): readonly (RuleBox | null)[] {
  switch (message.type) {
    case 'RequestVote':
      return [requestVote(substep, message), followerAnswers(substep, message)]
    case 'PreVote':
      return [preVote(substep, message)]
    case 'AppendEntries':
      return [appendEntries(substep, message), followerAnswers(substep, message)]
    case 'InstallSnapshot':
      return [installSnapshot(substep, message), followerAnswers(substep, message)]
    case 'RequestVoteResponse':
      return [voteCounted(substep, message)]
    case 'PreVoteResponse':
      return [preVoteCounted(substep, message)]
    case 'AppendEntriesResponse':
    case 'InstallSnapshotResponse':
      return [followerAnswered(substep, message)]
    case 'TimeoutNow':
    case 'ReadIndex':
    case 'ReadIndexResponse':
      return []
  }
}

function onOther(substep: Substep): readonly RuleBox[] {
  switch (substep.input.type) {
    case 'wake':
    case 'timeout':
      return boxes(
        followerTimesOut(substep),
        timerForNothing(substep),
        preCandidates(substep),
        candidates(substep),
      )
    case 'proposeAll':
      return boxes(commandsCame(substep))
    case 'stored':
      return boxes(ownCopyStored(substep))
    case 'lead':
      return boxes(leaderSends(substep))
    case 'receive':
    case 'read':
    case 'ask':
    case 'restartTimers':
    case 'configure':
      return []
  }
}
