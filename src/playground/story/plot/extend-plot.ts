import { get } from '../../../core/lib/persistent-map'
import { obeysAll } from '../../../core/raft/index'
import type { StepReport } from '../../../core/server/report'
import type { ServerDecision } from '../../../core/server/step'
import type { Applied } from '../../../core/world/applied'
import { committedLog } from '../../../core/world/committed'
import { currentLeaderOf } from '../../../core/world/queries'
import type { AppliedRecord } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import { afterClientStep, afterReplies, afterRequest, countWrite, followCommands } from './commands'
import { changesAfterCommit } from './copies'
import {
  afterBoot,
  afterCrash,
  afterDiskChange,
  afterDiskMode,
  afterHandling,
  afterLinks,
  afterOptions,
  afterReturn,
  withFaultyDisks,
} from './faults'
import { afterLoss, afterUnseenElection, followElections, withUnseenTerms } from './elections'
import { afterCompaction, followEntries, withCommitted } from './entries'
import { followMinorityCommits } from './minority-commits'
import { begin, emptyPlot, tally, type Plot } from './plot'
import { latestLeader } from './reach'

/** The plot of a run that begins with this world. */
export function newPlot(world: World): Plot {
  const { links, options, rules, committed } = world
  const leader = currentLeaderOf(world)
  const first: Plot = {
    ...emptyPlot,
    ledTerm: leader === null ? 0 : (world.servers[leader]?.server?.raft.currentTerm ?? 0),
    leader,
    lastExecuted: committed.index,
    hasAllRules: obeysAll(rules),
    diskMode: world.disk,
    links,
    settings: { options, rules },
  }
  const plot = withUnseenTerms(withFaultyDisks(first, world), Object.values(world.servers))
  return withCommitted(plot, committedLog(world), 1, committed.index)
}

/** Adds one event. For a heartbeat and other routine, the result is the same object. */
export function extendPlot(plot: Plot, { record, applied }: AppliedRecord): Plot {
  const { world, taken } = applied
  const { count: event } = world
  switch (record.type) {
    case 'step':
      return afterStep(plot, record, applied)
    case 'clientStep':
      return afterClientStep(plot, record, applied)
    case 'crash':
      return afterCrash(withFaultyDisks(plot, world), world, record)
    case 'boot': {
      // After a reload, a server brings a disk from before the run.
      const slots = record.disk === null ? [] : [world.servers[record.server]]
      return afterBoot(withUnseenTerms(plot, slots), world, record)
    }
    case 'links':
      return afterLinks(plot, world)
    case 'options':
      return afterOptions(plot, world)
    case 'disk':
      return afterDiskChange(plot, world, record)
    case 'setDisk':
      return afterDiskMode(plot, world)
    case 'discard':
      return taken.reduce((before, { message }) => {
        const next = afterLoss(before, event, message)
        return record.reason === 'byHand' ? afterHandling(next, event, 'discard', message) : next
      }, plot)
    case 'hold':
    case 'release':
    case 'duplicate': {
      const message = get(world.inFlight, record.message)?.message
      return message === undefined ? plot : afterHandling(plot, event, record.type, message)
    }
    case 'speed':
      // While time is paused, the user sends each command.
      return record.perMille === 0 && plot.streak.count > 0
        ? { ...plot, streak: emptyPlot.streak }
        : plot
    case 'thaw':
      return begin(afterReturn(plot, world, [record.server]), event, { type: 'record', record })
    case 'freeze':
    case 'clock':
    case 'refused':
      return begin(plot, event, { type: 'record', record })
    default:
      return plot
  }
}

/** Continues at a later world. The story says that events are missing if entries were committed in them. */
export function plotAfterJump(before: Plot, world: World, skipped: number): Plot {
  const known = Math.max(0, ...Object.values(before.committed))
  const { index } = world.committed
  const caughtUp = withCommitted(before, committedLog(world), known + 1, index)
  // Meanwhile, an open command or a handover may have ended, and a commit may have reached a majority.
  const counting = {
    ...caughtUp,
    commands: [],
    successors: {},
    minorityCommits: [],
    isCounting: true,
    nextInLoad: null,
    lastExecuted: index,
  }
  const changed = afterDiskMode(afterOptions(afterLinks(counting, world), world), world)
  const elected = withUnseenTerms(afterUnseenElection(changed, world), Object.values(world.servers))
  const plot = { ...elected, leader: latestLeader(elected, world) }
  const hasMissed = index > known && before.episodes.length > 0
  return hasMissed ? tally(plot, world.count, { skipped }) : plot
}

function afterStep(before: Plot, { server, inputs }: StepReport, applied: Applied): Plot {
  const { world, decisions, lost } = applied
  const raft = world.servers[server]?.server?.raft
  if (raft === undefined) return before
  let plot = before
  let isSnapshotAsked = false
  for (const input of inputs) {
    if (input.type !== 'ask') continue
    if (input.ask.type === 'request') plot = afterRequest(plot, world, input.ask.request)
    isSnapshotAsked ||= input.ask.type === 'snapshot'
  }
  for (const decision of inOrderOfCause(decisions)) {
    if (decision.type === 'compacted')
      plot = afterCompaction(plot, world.count, server, decision, isSnapshotAsked)
    plot = followElections(plot, world, raft, decision)
    if (decision.type === 'applied') plot = countWrite(plot, world.count, decision)
    if (plot.commands.length > 0) plot = followCommands(plot, applied, raft, decision)
    plot = followEntries(plot, applied, raft, decision)
    plot = followMinorityCommits(plot, applied, raft, decision)
  }
  for (const { message } of lost) plot = afterLoss(plot, world.count, message)
  return afterReplies(plot, applied)
}

/** A server applies commands at the end of its step, but their commit comes before a change of members that follows from it. */
function inOrderOfCause(decisions: readonly ServerDecision[]): readonly ServerDecision[] {
  const changes: readonly ServerDecision[] = changesAfterCommit(decisions)
  if (changes.length === 0) return decisions
  return [...decisions.filter((each) => !changes.includes(each)), ...changes]
}
