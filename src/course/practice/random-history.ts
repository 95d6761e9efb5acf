import type { ServerId } from '../../core/raft/index'
import type { Random } from './exercise'
import {
  declareCluster,
  elect,
  logTerms,
  nodeOf,
  route,
  serverIds,
  write,
  type ScriptedCluster,
} from './scripted-cluster'

export const fiveServers = serverIds(5)

/**
 * Five servers after a few leaders, each of which reached only some followers. The core makes these logs, so they can
 * really occur. All servers end in the same term.
 */
export function randomHistory(random: Random): ScriptedCluster {
  const cluster = declareCluster(fiveServers.map(() => 'term=1 vote=S1 log=1 commit=1'))
  for (let terms = random.integer(3, 4); terms > 0; terms--) {
    const leader = random.pick(fiveServers)
    if (!elect(cluster, leader).hasWon) continue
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
