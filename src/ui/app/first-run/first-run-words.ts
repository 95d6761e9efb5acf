import { decodeCommand } from '../../../core/kv/command'
import type { Operation } from '../../../core/kv/operation'
import { truncate } from '../../../core/lib/persistent-list'
import {
  serverId,
  entriesBetween,
  firstIndex,
  lastIndex,
  votersOf,
  type Log,
  type ServerId,
} from '../../../core/raft/index'
import { worldTime } from '../../../core/server/own-clock'
import type { Server } from '../../../core/server/server'
import {
  leaderOf,
  logOf,
  quorumText,
  serversOf,
  configurationIn,
} from '../../../core/world/queries'
import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import { splitVoteIn, listed } from '../../picture/stage/stage-words'
import type { Committed, Glance, Story } from './first-run.machine'

/** The state of the world that the first run depends on, or null if there is no world yet. */
export function glanceAt(world: World | null): Glance | null {
  if (world === null) return null
  const leader = leaderOf(world)
  const servers = Object.values(world.servers).map(({ server }) => server)
  return {
    leader,
    term: leader === null ? 0 : (world.servers[leader]?.server?.raft.currentTerm ?? 0),
    hasCandidate: servers.some((server) => server?.raft.role.type === 'candidate'),
    isCut: world.links.cuts.length > 0,
    at: world.at,
  }
}

/** Writes for an empty log, so that the visitor sees entries. They change nothing if the key exists already. */
const firstOperations: readonly Operation[] = [
  { type: 'cas', key: 'x', expected: null, value: '1' },
  { type: 'cas', key: 'y', expected: null, value: '2' },
]

/** The next write for an unused log, or null if all are written or the visitor has written something. */
export function nextFirstWrite({ servers, clients }: World): Request | null {
  const logs = Object.values(servers).map(logOf)
  if (logs.some(({ baseIndex }) => baseIndex > 0)) return null
  const commands = logs
    .flatMap((log) => entriesBetween(log, firstIndex(log), lastIndex(log)))
    .map((entry) => (entry.type === 'command' ? decodeCommand(entry.command) : null))
  const operations = [
    ...commands.flatMap((command) => (command?.type === 'operation' ? [command.operation] : [])),
    ...Object.values(clients).flatMap(({ pending }) => pending.map(({ operation }) => operation)),
  ].map((operation) => JSON.stringify(operation))
  const first = firstOperations.map((operation) => JSON.stringify(operation))
  if (operations.some((operation) => !first.includes(operation))) return null
  const next = firstOperations.find((_, i) => !operations.includes(first[i] ?? ''))
  return next === undefined ? null : { ...next, server: null, mode: null, as: null }
}

/** The committed entries, according to the server that knows of the most. */
export function committedIn(world: World): Committed {
  let best: Committed = { size: 0, digest: 0 }
  for (const id of serversOf(world)) {
    const raft = world.servers[id]?.server?.raft
    if (raft === undefined || raft.commitIndex < best.size) continue
    best = { size: raft.commitIndex, digest: digestThrough(raft.log, raft.commitIndex) }
  }
  return best
}

/**
 * The server whose election timer ends first, and the real seconds until then at the current speed. Null if no
 * timer runs.
 */
export function nextTimeout(
  world: World,
  now: number,
): { readonly id: ServerId; readonly seconds: number } | null {
  let next: { readonly id: ServerId; readonly at: number } | null = null
  for (const id of serversOf(world)) {
    const slot = world.servers[id]
    const role = slot?.server?.raft.role
    if (slot?.status !== 'up' || role === undefined || role.type === 'leader') continue
    const at = worldTime(slot.clock, role.electionDeadline)
    if (next === null || at < next.at) next = { id, at }
  }
  if (next === null) return null
  const speed = Math.max(1, world.perMille)
  return { id: next.id, seconds: Math.max(0, next.at - now) / 1000 / speed }
}

/** The caption while the followers' timers run out. */
export function drainingText(crashed: string | null, world: World, now: number): string {
  const next = nextTimeout(world, now)
  const who = next === null ? '' : ` ${next.id} in ${next.seconds.toFixed(1)} s.`
  return `${crashed ?? 'The leader'} has crashed. The server whose election timer ends first asks for votes:${who}`
}

/** The caption during the election. */
export function votingText(world: World): string {
  const needed = quorumText(configurationIn(world))
  const split = splitVoteIn(world)
  if (split !== null) {
    const votes = split.candidates.map(({ id, votes }) => `${votes} for ${id}`).join(', ')
    return `The votes of term ${split.term} are split: ${votes}. A leader needs ${needed}, so there will be another election.`
  }
  const asking = Object.values(world.servers).flatMap(({ id, server }) => {
    const raft = server?.raft
    if (raft?.role.type !== 'candidate') return []
    const votes = Object.values(raft.role.votes).filter(Boolean).length
    return [{ id, term: raft.currentTerm, votes }]
  })
  const term = Math.max(...asking.map((each) => each.term))
  const [one, ...more] = asking.filter((each) => each.term === term)
  if (one === undefined)
    return 'No server is a candidate now. The next one whose election timer ends will be.'
  if (more.length === 0)
    return `${one.id} asks for votes in term ${term}. It has ${one.votes} and needs ${needed}.`
  const all = [one, ...more]
  const votes = all.map((each) => `${each.id} has ${each.votes}`).join(', ')
  return `${listed(all.map(({ id }) => id))} ask for votes in term ${term}: ${votes}. A leader needs ${needed}.`
}

/** The caption after the election, with the numbers of this run. */
export function settledText(story: Story, world: World): string {
  const ms = Math.round((story.electedAt - story.crashedAt) / 1000)
  const elected = `${story.leader} leads term ${story.term} after ${ms} ms.`
  return isAllKept(story, world) ? `${elected} No committed entry was lost.` : elected
}

/** The command that only the cut-off leader gets. It is never committed. */
export const rivalWrite: Operation = { type: 'put', key: 'z', value: '9' }

/** The caption while the leader is cut off from the majority. */
export function partedText({ rival }: Story, world: World): string {
  if (raftOf(rival, world)?.role.type !== 'leader')
    return `${rival} reaches no majority and has stepped down. The others elect a leader of their own.`
  return `${rival} still leads, but its heartbeats reach no majority. The others wait for their election timers, then elect a leader of their own.`
}

/** The caption while two servers lead, in different terms. With check quorum, the old leader soon gives up. */
export function rivalsText({ rival, leader, term }: Story, world: World): string {
  if (raftOf(rival, world)?.role.type !== 'leader')
    return `${leader} leads term ${term}. ${rival} reaches no majority and has stepped down, so it can’t commit client B’s z=9.`
  return `${leader} leads term ${term}, and ${rival} does not know it. Both take writes, but only ${leader} reaches a majority: ${rival} got z=9 and can’t commit it, so client B waits.`
}

/** The caption after the network was healed. */
export function healedText({ rival, leader, term }: Story, world: World): string {
  return (raftOf(rival, world)?.currentTerm ?? 0) < term
    ? `The network is whole again. ${rival} is about to hear of term ${term}.`
    : `${rival} heard of term ${term} and follows ${leader}. It never committed z=9, and now takes ${leader}’s log. No client was told that z was saved.`
}

/** Whether the new leader has every entry that was committed when the old leader crashed. */
export function isAllKept({ leader, committed }: Story, world: World): boolean {
  const raft = raftOf(leader, world)
  if (raft === undefined || lastIndex(raft.log) < committed.size) return false
  return committed.size === 0 || digestThrough(raft.log, committed.size) === committed.digest
}

function raftOf(id: string | null, world: World): Server['raft'] | undefined {
  return id === null ? undefined : world.servers[serverId(id)]?.server?.raft
}

/** A digest of the log up to an index. It differs for logs that were compacted at different indexes. */
function digestThrough({ baseIndex, entries }: Log, index: number): number {
  return truncate(entries, Math.max(0, index - baseIndex)).digest
}

/** A partition that leaves the leader with a minority, while the other side can elect a new leader. */
export function splitRequest(world: World): Request {
  const ids = votersOf(configurationIn(world))
  const leader = leaderOf(world) ?? ids[0]
  const isDown = (id: ServerId) => world.servers[id]?.server == null
  // Only running servers are counted: those that are down vote on neither side.
  const others = ids
    .filter((id) => id !== leader)
    .toSorted((a, b) => Number(isDown(b)) - Number(isDown(a)))
  const minority = Math.floor((ids.length - 1) / 2)
  const side: readonly ServerId[] =
    leader === undefined ? [] : [leader, ...others.slice(0, minority - 1)]
  const groups = [side, ids.filter((id) => !side.includes(id))]
  return { type: 'partition', groups: groups.filter((group) => group.length > 0) }
}
