import { digest } from '../../../core/lib/digest'
import {
  electionRules,
  lastIndex,
  logIndex,
  obeysAll,
  type ServerId,
} from '../../../core/raft/index'
import { isLeftToRecovery } from '../../../core/server/disk-fault'
import type { LinkRules } from '../../../core/server/links'
import type { Message } from '../../../core/server/messages'
import type { BootReport } from '../../../core/server/report'
import { isLinked, partitionOf } from '../../../core/world/partition'
import { configurationIn, serversOf } from '../../../core/world/queries'
import type { CrashRecord, DiskRecord } from '../../../core/world/record'
import { sufferedFault } from '../../../core/world/suffered-fault'
import type { World } from '../../../core/world/world'
import { commandAt } from './commands'
import { closeNeedlessElection } from './elections'
import { noteBehind, noteOldTerm } from './entries'
import type { EpisodeOf } from './episode'
import { advance, begin, sameAct, type Plot } from './plot'
import { bestConnected, latestLeader, reachOf, votersWhere } from './reach'

export function afterCrash(before: Plot, world: World, record: CrashRecord): Plot {
  const { server, failure } = record
  const { count: event, servers } = world
  const slot = servers[server]
  if (slot === undefined) return before
  const fault = sufferedFault(slot)
  // A crash may lose the write in progress by itself, but a torn write is that write.
  const { log } = (isLeftToRecovery(fault) ? slot.writing : null) ?? slot.disk
  const areDisksWhole = Object.values(servers).every((each) => each.fault === null)
  const hasLed = before.leader === server
  const leader = hasLed ? server : null
  const plot = closeNeedlessElection(hasLed ? { ...before, leader: null } : before, world)
  const running = votersWhere(world, configurationIn(world), (id) => servers[id]?.server != null)
  const connected = bestConnected(world)
  const last = sameAct(plot, event)
  const isPlain = (crash: Pick<CrashRecord, 'fault' | 'failure'>) =>
    crash.fault === null && crash.failure === null
  if (last?.type === 'crash' && isPlain(last) && isPlain(record)) {
    const all = { servers: [...last.servers, server], leader: leader ?? last.leader }
    return advance(plot, { ...last, ...all, running, connected, areDisksWhole }, event)
  }
  const index = lastIndex(log)
  const operation = commandAt({ log }, logIndex(index))?.operation
  const end = { lastIndex: index, lastWrite: operation ?? null }
  const facts = {
    servers: [server],
    leader,
    failure,
    fault,
    running,
    connected,
    areDisksWhole,
    ...end,
  }
  return begin(plot, event, { type: 'crash', ...facts })
}

export function afterBoot(before: Plot, world: World, record: BootReport): Plot {
  const { server, incarnation, dropped } = record
  const { count: event } = world
  const log = world.servers[server]?.disk.log
  const crash = before.episodes.findLast(
    (each): each is EpisodeOf<'crash'> => each.type === 'crash' && each.servers.includes(server),
  )
  const isFirstStart = incarnation === 1 && crash === undefined && dropped === undefined
  if (log === undefined) return before
  if (isFirstStart) return afterFirstStart(before, world, server)
  const plot = afterReturn(noteOldTerm(before, world, server), world, [server])
  const { rememberTerm, rememberVote } = record.rules
  const forgets = !rememberTerm ? 'term' : rememberVote ? null : 'vote'
  const fault = crash?.fault ?? null
  const isDropped = dropped !== undefined
  const last = sameAct(plot, event)
  const isPlain = (restart: { fault: unknown; isDropped: boolean }) =>
    restart.fault === null && !restart.isDropped
  if (last?.type === 'restart' && isPlain(last) && isPlain({ fault, isDropped }))
    return advance(plot, { ...last, servers: [...last.servers, server] }, event)
  const lostEntries = fault === null ? 0 : Math.max(0, (crash?.lastIndex ?? 0) - lastIndex(log))
  const lostWrite = lostEntries === 1 ? (crash?.lastWrite ?? null) : null
  const facts = { servers: [server], fault, isDropped, lostEntries, lostWrite, forgets } as const
  return begin(plot, event, { type: 'restart', ...facts })
}

/** A partition does not cut the links of a server that is added later. */
function afterFirstStart(plot: Plot, world: World, server: ServerId): Plot {
  const { [server]: _, ...others } = world.servers
  const { length: sides } = partitionOf({ ...world, servers: others })
  const isBridge = sides > 0 && serversOf(world).every((id) => isLinked(world, server, id))
  return isBridge ? begin(plot, world.count, { type: 'bridge', server, sides }) : plot
}

/** These servers can take part again, after a restart, a thaw or a repair of their links. */
export function afterReturn(plot: Plot, world: World, servers: readonly ServerId[]): Plot {
  const rules = electionRules(world.rules)
  const stuck = plot.stuck.filter((id) => !reachOf(world, id, rules).isQuorum)
  return noteBehind({ ...plot, stuck }, world, servers)
}

export function afterLinks(told: Plot, world: World): Plot {
  const { count: event, links: after } = world
  const before = told.links
  const change = changeOf(before, after)
  if (change === null) return told
  const freed = serversOf(world).filter((id) =>
    before.cuts.some((key) => key.endsWith(`>${id}`) && !after.cuts.includes(key)),
  )
  const plot = afterReturn({ ...told, links: after }, world, freed)
  const server = latestLeader(plot, world)
  const isAwake = server !== null && world.servers[server]?.status === 'up'
  const leader = isAwake ? { server, reach: reachOf(world, server) } : null
  const facts = { after, sides: partitionOf(world), leader, changedAt: event, resignation: null }
  const last = sameAct(plot, event)
  const isSame =
    last?.type === 'links' &&
    last.resignation === null &&
    changeOf(last.before, last.after) === change &&
    changeOf(last.before, after) === change
  return isSame
    ? advance(plot, { ...last, ...facts }, event)
    : begin(plot, event, { type: 'links', before, ...facts })
}

/** What a new version of the links does; null if it changes nothing. */
export function changeOf(before: LinkRules, after: LinkRules): 'cut' | 'heal' | 'rule' | null {
  if (after.cuts.some((key) => !before.cuts.includes(key))) return 'cut'
  if (after.cuts.length < before.cuts.length) return 'heal'
  const rulesOf = ({ servers, clients, single }: LinkRules) => digest([servers, clients, single])
  return rulesOf(before) === rulesOf(after) ? null : 'rule'
}

/** The user has dropped, held, released or duplicated a message. */
export function afterHandling(
  plot: Plot,
  event: number,
  action: EpisodeOf<'byHand'>['action'],
  message: Message,
): Plot {
  const last = sameAct(plot, event)
  return last?.type === 'byHand' && last.action === action
    ? advance(plot, { ...last, count: last.count + 1 }, event)
    : begin(plot, event, { type: 'byHand', action, message, count: 1 })
}

export function afterOptions(told: Plot, { count: event, options, rules }: World): Plot {
  const [before, after] = [told.settings, { options, rules }]
  if (digest(before) === digest(after)) return told
  const plot = { ...told, settings: after, hasAllRules: told.hasAllRules && obeysAll(rules) }
  const last = sameAct(plot, event)
  return last?.type === 'options' && digest(last.before) !== digest(after)
    ? advance(plot, { ...last, after }, event)
    : begin(plot, event, { type: 'options', before, after })
}

/** The user has made a disk slow, full or normal. */
export function afterDiskChange(before: Plot, world: World, record: DiskRecord): Plot {
  const { server, delayMs, isFull } = record
  const slot = world.servers[server]
  if (slot?.diskSetting === undefined && !before.faultyDisks.includes(server)) return before
  const isFrozen = slot?.status === 'frozen'
  const plot = withFaultyDisks(before, world)
  return begin(plot, world.count, { type: 'disk', server, delayMs, isFull, isFrozen })
}

export function withFaultyDisks(plot: Plot, { servers }: World): Plot {
  const faulty = Object.values(servers).filter(({ diskSetting }) => diskSetting !== undefined)
  return { ...plot, faultyDisks: faulty.map(({ id }) => id) }
}

/** All writes wait for the user from now on, or no longer do. */
export function afterDiskMode(plot: Plot, { count, disk: mode }: World): Plot {
  if (mode === plot.diskMode) return plot
  return begin({ ...plot, diskMode: mode }, count, { type: 'diskMode', mode })
}
