import { listed } from '../../../core/explain/words'
import { operationIn } from '../../../core/server/execute'
import { serverId, entriesOf, firstIndex, votersOf, type ServerId } from '../../../core/raft/index'
import { worldTime } from '../../../core/server/own-clock'
import type { Server } from '../../../core/server/server'
import { leaderOf, serversOf, configurationIn } from '../../../core/world/queries'
import { quorumText } from '../../../core/world/quorum-texts'
import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import { firstPerMille } from '../../../runtime/cluster/speeds'
import { splitVoteIn } from '../../picture/stage/world/stage-words'
import type { Glance, Story } from './first-run.machine'

/** The state of the world that the first run depends on, or null if there is no world yet. */
export function glanceAt(world: World | null): Glance | null {
  if (world === null) return null
  const leader = leaderOf(world)
  const servers = Object.values(world.servers).map(({ server }) => server)
  const hasCandidate = servers.some((server) => server?.raft.role.type === 'candidate')
  return {
    leader,
    term: leader === null ? 0 : (world.servers[leader]?.server?.raft.currentTerm ?? 0),
    isVoting: hasCandidate && splitVoteIn(world) === null,
    isWritten: fateOf('first', leader, world) === 'committed',
  }
}

/** The values that the introduction puts into x: after the election, to the cut-off leader, and to its successor. */
const values = { first: '1', lost: '2', kept: '3' } as const
type Write = keyof typeof values

export function writeRequest(write: Write, { leader, rival, term }: Story): Request {
  const put = { type: 'put', key: 'x', value: values[write], mode: null } as const
  if (write !== 'lost') return { ...put, server: serverId(leader ?? ''), as: null }
  // A second client, because this one never gets its answer.
  return { ...put, server: serverId(rival ?? ''), as: { client: 'C2', serial: term } }
}

/** What has become of a write in one server's log. */
function fateOf(write: Write, id: string | null, world: World): 'missing' | 'stored' | 'committed' {
  const raft = raftOf(id, world)
  if (raft === undefined) return 'missing'
  const first = firstIndex(raft.log)
  const place = entriesOf(raft.log, first).findIndex((entry) => {
    const operation = operationIn(entry)
    return operation?.type === 'put' && operation.key === 'x' && operation.value === values[write]
  })
  if (place < 0) return 'missing'
  return first + place <= raft.commitIndex ? 'committed' : 'stored'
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
  // Time is paused for a moment while the cluster is copied.
  const speed = world.perMille === 0 ? firstPerMille : world.perMille
  return { id: next.id, seconds: Math.max(0, next.at - now) / 1000 / speed }
}

/** The caption while the followers' timers run out. */
export function drainingText(crashed: string | null, world: World, now: number): string {
  const next = nextTimeout(world, now)
  const who = next === null ? '' : ` ${next.id} in ${next.seconds.toFixed(1)} s.`
  const split = splitVoteIn(world)
  if (split !== null)
    return `The votes of term ${split.term} are split, so nobody wins. The next election begins soon:${who}`
  return `${crashed ?? 'The leader'} has crashed. The server whose election timer ends first asks for votes:${who}`
}

/** The caption during the election. */
export function votingText(world: World): string {
  const needed = quorumText(configurationIn(world))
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
  return `${listed(
    all.map(({ id }) => id),
    9,
  )} ask for votes in term ${term}: ${votes}. A leader needs ${needed}.`
}

/** The caption after the election. The commit comes too soon to replace it, so it is added. */
export function settledText({ leader, term }: Story, world: World): string {
  const elected = `${leader} leads term ${term}, and a client sends it put x=1.`
  return fateOf('first', leader, world) === 'committed'
    ? `${elected} A majority has stored x=1, so it is committed: the cluster works without the crashed server.`
    : elected
}

/** The caption while the leader is cut off from the majority. */
export function partedText({ rival }: Story): string {
  return `${rival} is cut off, so its heartbeats reach no majority. The others wait for their election timers, then elect a leader of their own.`
}

/** The caption while two servers lead, in different terms. It says only what their logs show. */
export function rivalsText({ rival, leader, term }: Story, world: World): string {
  const isShown =
    fateOf('lost', rival, world) === 'stored' && fateOf('kept', leader, world) === 'committed'
  const rivals = `${leader} leads term ${term}, and ${rival} does not know it. Each gets a write.`
  return isShown
    ? `${rivals} Only ${leader} reaches a majority, so it commits x=3 while x=2 waits.`
    : rivals
}

/** The caption after the network was healed. */
export function healedText({ rival, leader, term }: Story, world: World): string {
  if ((raftOf(rival, world)?.currentTerm ?? 0) < term)
    return `The network is whole again, and the crashed server restarts. ${rival} is about to hear of term ${term}.`
  const follows = `${rival} has heard of term ${term} and follows ${leader}.`
  return fateOf('lost', rival, world) === 'missing'
    ? `${follows} It has ${leader}’s entries in place of x=2, which was never committed. No client was told that x=2 was saved.`
    : `${follows} Its log still has x=2, which was never committed.`
}

function raftOf(id: string | null, world: World): Server['raft'] | undefined {
  return id === null ? undefined : world.servers[serverId(id)]?.server?.raft
}

/** Cuts off the leader alone, because the other side needs all servers that still run to elect a new one. */
export function splitRequest(world: World): Request {
  const ids = votersOf(configurationIn(world))
  const leader = leaderOf(world) ?? ids[0]
  const groups = [ids.filter((id) => id === leader), ids.filter((id) => id !== leader)]
  return { type: 'partition', groups: groups.filter((group) => group.length > 0) }
}
