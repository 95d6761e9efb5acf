import {
  entriesOf,
  lastIndex,
  micros,
  stepRaft,
  type RaftInput,
  type RaftMessage,
  type RaftNode,
  type ReadResult,
  type ServerId,
} from '../../core/raft/index'
import { serverNames } from '../../core/world/bounds'
import type { World } from '../../core/world/world'
import { defaultScenarioOptions } from '../../runtime/scenario/language/options'
import { parseScenario } from '../../runtime/scenario/language/parse'
import { codeOf, type MessageCode } from '../../runtime/scenario/language/pattern'
import { firstWorld } from '../../runtime/scenario/run/first-world'
import type { Random } from './exercise'

/**
 * Raft cores with one message queue, without disks, clients or a recording. It is synchronous and quick enough to try
 * many situations for one question. Each action is also written down as the scenario line that repeats it.
 */
export interface ScriptedCluster {
  /** The cluster as it was declared. */
  readonly first: World
  /** The servers that run. */
  readonly nodes: Map<ServerId, RaftNode>
  queue: RaftMessage[]
  /** The reads that have ended. */
  readonly reads: ReadResult[]
  readonly lines: string[]
}

/** Starts the servers S1, S2, … with the settings of one `node` line each, and an empty spare after them if asked. */
export function declareCluster(settings: readonly string[], hasSpare = false): ScriptedCluster {
  const ids = serverNames.slice(0, settings.length)
  const lines = [
    `cluster ${ids.join(' ')}`,
    ...(hasSpare ? [`spare S${ids.length + 1}`] : []),
    ...ids.map((id, i) => `node ${id} ${settings[i]}`),
    'ready',
  ]
  const parsed = parseScenario(lines.join('\n'))
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const first = firstWorld(parsed.scenario, defaultScenarioOptions)
  const nodes = Object.values(first.servers).flatMap(({ id, server }) =>
    server === null ? [] : [[id, server.raft] as const],
  )
  return { first, nodes: new Map(nodes), queue: [], reads: [], lines }
}

/** A copy on which something can be tried. Its lines begin empty. */
export function forkCluster({ first, nodes, queue }: ScriptedCluster): ScriptedCluster {
  return { first, nodes: new Map(nodes), queue: [...queue], reads: [], lines: [] }
}

export function nodeOf({ nodes }: ScriptedCluster, id: ServerId): RaftNode {
  const node = nodes.get(id)
  if (node === undefined) throw new Error(`${id} is down`)
  return node
}

/** A server's log, as the terms of its entries. */
export function logTerms(cluster: ScriptedCluster, id: ServerId): readonly number[] {
  const { log } = nodeOf(cluster, id)
  return entriesOf(log).map(({ term }) => term)
}

export function timeout(cluster: ScriptedCluster, id: ServerId): void {
  cluster.lines.push(`timeout ${id}`)
  step(cluster, id, { type: 'timeout', timer: 'election' })
}

/** Client A sets x to the index of the new entry. */
export function write(cluster: ScriptedCluster, leader: ServerId): void {
  const index = lastIndex(nodeOf(cluster, leader).log) + 1
  cluster.lines.push(`put A.w${index} x=${index} @${leader}`)
  step(cluster, leader, { type: 'propose', command: '' })
}

export function heartbeat(cluster: ScriptedCluster, leader: ServerId): void {
  cluster.lines.push(`hb ${leader}`)
  step(cluster, leader, { type: 'timeout', timer: 'heartbeat' })
}

/** Client B reads x by ReadIndex. */
export function read(cluster: ScriptedCluster, id: ServerId): void {
  cluster.lines.push(`get B x @${id} mode=readindex`)
  step(cluster, id, { type: 'read', id: 1, isLease: false })
}

export function changeVoters(
  cluster: ScriptedCluster,
  leader: ServerId,
  voters: readonly ServerId[],
): void {
  cluster.lines.push(`conf ${leader} ${voters.join(',')}`)
  step(cluster, leader, { type: 'ask', ask: { type: 'changeVoters', how: 'single', voters } })
}

/** Delivers or drops the waiting messages of one type: all of them, or those to some servers. */
export function route(
  cluster: ScriptedCluster,
  action: 'deliver' | 'drop',
  code: MessageCode,
  receivers?: readonly ServerId[],
): void {
  const chosen = cluster.queue.filter(
    ({ type, to }) => codeOf(type) === code && (receivers?.includes(to) ?? true),
  )
  if (chosen.length === 0) return
  cluster.lines.push(
    `${action} ${code}${receivers === undefined ? '' : ` *>${receivers.join(',')}`}`,
  )
  cluster.queue = cluster.queue.filter((message) => !chosen.includes(message))
  if (action === 'deliver')
    for (const message of chosen) step(cluster, message.to, { type: 'receive', message })
}

/** Runs an election that leaves all logs as they are. Returns whether the candidate has won. */
export function elect(cluster: ScriptedCluster, candidate: ServerId): boolean {
  timeout(cluster, candidate)
  route(cluster, 'deliver', 'RV')
  route(cluster, 'deliver', 'RVR')
  route(cluster, 'drop', 'AE')
  return nodeOf(cluster, candidate).role.type === 'leader'
}

function step(cluster: ScriptedCluster, id: ServerId, input: RaftInput): void {
  const before = cluster.nodes.get(id)
  if (before === undefined) return
  const { node, messages, reads } = stepRaft(before, micros(0), [input])
  cluster.nodes.set(id, node)
  cluster.queue.push(...messages)
  cluster.reads.push(...reads)
  if (input.type !== 'stored' && node.log !== before.log)
    step(cluster, id, { type: 'stored', lastIndex: lastIndex(node.log) })
}

export const fiveServers = serverNames.slice(0, 5)

/**
 * Five servers after a few leaders, each of which reached only some followers. The core makes these logs, so they can
 * really occur. All servers end in the same term.
 */
export function randomHistory(random: Random): ScriptedCluster {
  const cluster = declareCluster(fiveServers.map(() => 'term=1 vote=S1 log=1 commit=1'))
  for (let terms = random.integer(3, 4); terms > 0; terms--) {
    const leader = random.pick(fiveServers)
    if (!elect(cluster, leader)) continue
    for (let writes = random.integer(1, 3); writes > 0; writes--) {
      if (logTerms(cluster, leader).length >= 6) break
      write(cluster, leader)
      route(cluster, 'drop', 'AE', random.sample(fiveServers, random.integer(3, 5)))
      while (cluster.queue.length > 0) {
        route(cluster, 'deliver', 'AE')
        route(cluster, 'deliver', 'AER')
      }
    }
  }
  return cluster
}

/** A new cluster of followers with the same terms, votes and logs. `extra` adds settings to a server's `node` line. */
export function redeclare(
  cluster: ScriptedCluster,
  extra: (id: ServerId) => string = () => '',
): ScriptedCluster {
  return declareCluster(
    fiveServers.map((id) => {
      const { currentTerm, votedFor } = nodeOf(cluster, id)
      const terms = logTerms(cluster, id)
      const log = terms.length === 0 ? '' : ` log=${terms.join(',')}`
      return `term=${currentTerm} vote=${votedFor ?? '-'}${log} ${extra(id)}`.trim()
    }),
  )
}
