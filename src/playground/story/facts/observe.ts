import { get } from '../../../core/lib/persistent-map'
import { logIndex, obeysAll } from '../../../core/raft/index'
import { isServer } from '../../../core/server/links'
import type { StepReport } from '../../../core/server/report'
import type { ServerDecision } from '../../../core/server/step'
import type { Applied } from '../../../core/world/applied'
import { committedLog } from '../../../core/world/committed'
import { currentLeaderOf } from '../../../core/world/queries'
import type { AppliedRecord } from '../../../core/world/recorded-step'
import { afterClientLoss, afterClientStep, afterReplies, afterRequest } from './clients'
import { followCommands } from './commands'
import { afterSending, followRepairs } from './details'
import { afterLoss, afterUnseenElection, followElections, rememberUnseenTerms } from './elections'
import { afterCompaction, followEntries, rememberBehind, rememberCommitted } from './entries'
import {
  afterBoot,
  afterCrash,
  afterDiskChange,
  afterDiskMode,
  afterLinks,
  afterOptions,
  afterReturn,
  afterThrow,
  rememberFaultyDisks,
} from './faults'
import { afterRefusal, afterRelease } from './late-entries'
import { countWrite } from './load'
import { followMembers } from './members'
import { noteAct, noteCounts, nothingKnown, remember, type Observer } from './observer'
import { latestLeader } from './reach'
import { afterWaitingReads, followReads } from './reads'

/** Takes in the world that a run begins with. */
export function observeStart(observer: Observer): void {
  const { world } = observer
  const { links, options, rules, committed } = world
  const leader = currentLeaderOf(world)
  remember(observer, {
    ledTerm: leader === null ? 0 : (world.servers[leader]?.server?.raft.currentTerm ?? 0),
    lastLeader: leader,
    leader,
    lastExecuted: committed.index,
    hasAllRules: obeysAll(rules),
    diskMode: world.disk,
    links,
    settings: { options, rules },
  })
  rememberFaultyDisks(observer)
  rememberUnseenTerms(observer, Object.values(world.servers))
  rememberCommitted(observer, committedLog(world), 1, committed.index)
}

/** Finds the facts of one event. A heartbeat and other routine have none, and change nothing that is known. */
export function observe(observer: Observer, { record, applied }: AppliedRecord): void {
  const { world, taken } = applied
  switch (record.type) {
    case 'step':
      return afterStep(observer, record, applied)
    case 'clientStep':
      return afterClientStep(observer, record, applied)
    case 'crash':
      return afterCrash(observer, record)
    case 'boot':
      // After a reload, a server brings a disk from before the run.
      if (record.disk !== null) rememberUnseenTerms(observer, [world.servers[record.server]])
      return afterBoot(observer, record)
    case 'links':
      return afterLinks(observer)
    case 'options':
      return afterOptions(observer)
    case 'disk':
      return afterDiskChange(observer, record)
    case 'setDisk':
      return afterDiskMode(observer)
    case 'discard':
      for (const { message, to, isStray } of taken) {
        const isDown = isServer(to) && world.servers[to]?.server === null
        afterLoss(observer, message, isDown || isStray)
        // A message to a crashed server would have been lost anyway.
        if (isDown) continue
        // A stray message was sent while its server was down, so the crash explains its loss.
        if (!isStray) afterClientLoss(observer, message)
        if (record.reason !== 'byHand') continue
        // The second sending of dropped entries is told.
        if (message.type === 'AppendEntries' && message.entries.length > 0) {
          const index = logIndex(message.prevLogIndex + message.entries.length)
          const { term } = message.entries.at(-1) ?? message
          rememberBehind(observer, message.to, observer.known.lastWrite, { index, term })
        }
        noteAct(observer, { type: 'byHand', action: 'discard', message, count: 1 })
      }
      return
    case 'hold':
    case 'release':
    case 'duplicate': {
      if (record.type === 'release') afterRelease(observer, record.message)
      const message = get(world.inFlight, record.message)?.message
      if (message) noteAct(observer, { type: 'byHand', action: record.type, message, count: 1 })
      return
    }
    case 'speed':
      // While time is paused, the user sends each command.
      if (record.perMille === 0 && observer.known.streak.count > 0)
        remember(observer, { streak: nothingKnown.streak })
      return
    case 'thaw':
      afterReturn(observer, [record.server])
      return noteAct(observer, { type: 'record', record })
    case 'freeze':
    case 'clock':
    case 'refused':
      return noteAct(observer, { type: 'record', record })
    default:
  }
}

/** Goes on at a later world. `skipped` events are reported as missing if entries were committed in them. */
export function observeJump(observer: Observer, skipped: number): void {
  const { world } = observer
  const known = Math.max(0, ...Object.values(observer.known.committed))
  const { index } = world.committed
  rememberCommitted(observer, committedLog(world), known + 1, index)
  // Meanwhile, a command, a change or a handover may have ended.
  remember(observer, {
    commands: [],
    changes: [],
    successors: {},
    latest: {},
    isCounting: true,
    nextInLoad: null,
    lastExecuted: index,
  })
  afterLinks(observer)
  afterOptions(observer)
  afterDiskMode(observer)
  rememberUnseenTerms(observer, Object.values(world.servers))
  afterUnseenElection(observer)
  remember(observer, { leader: latestLeader(observer) })
  if (index > known && skipped > 0) noteCounts(observer, { skipped })
}

function afterStep(base: Observer, { server, inputs }: StepReport, applied: Applied): void {
  const { world, decisions, sent, lost, taken } = applied
  const slot = world.servers[server]
  if (slot?.server == null) return
  const { raft } = slot.server
  // Only a step that has thrown leaves the server as it was, without a failure of its own.
  if (slot.failure !== null && slot.server.failure === null) afterThrow(base, raft, taken)
  // Not a copy: what is remembered must reach the caller's observer.
  const observer = Object.assign(base, { raft, decisions, sent, lost })
  let isSnapshotAsked = false
  for (const input of inputs) {
    if (input.type !== 'ask') continue
    if (input.ask.type === 'request') afterRequest(observer, input.ask.request)
    isSnapshotAsked ||= input.ask.type === 'snapshot'
  }
  for (const decision of inOrderOfCause(decisions)) {
    if (decision.type === 'compacted') afterCompaction(observer, decision, isSnapshotAsked)
    followElections(observer, decision)
    if (decision.type === 'applied') countWrite(observer, decision)
    if (observer.known.commands.length > 0) followCommands(observer, decision)
    followReads(observer, decision)
    followEntries(observer, decision)
    followMembers(observer, decision)
    followRepairs(observer, decision)
    if (decision.type === 'appendRefused') afterRefusal(observer, decision, taken)
  }
  afterWaitingReads(observer)
  afterSending(observer)
  for (const { message } of lost) {
    afterLoss(observer, message, false)
    afterClientLoss(observer, message)
  }
  afterReplies(observer)
}

/** A server applies commands at the end of its step, but their commit comes before a change of members that follows from it. */
function inOrderOfCause(decisions: readonly ServerDecision[]): readonly ServerDecision[] {
  const commit = decisions.findLastIndex(({ type }) => type === 'committed')
  const later = commit < 0 ? [] : decisions.slice(commit)
  const changes = later.filter(({ type }) => type === 'configurationTaken')
  if (changes.length === 0) return decisions
  return [...decisions.filter((each) => !changes.includes(each)), ...changes]
}
