import { isOperationType } from '../../../core/kv/operation'
import { plainHeader } from '../../../core/world/testing/header'
import type { Cluster, ClusterEvent } from '../cluster'
import { openSimulatedCluster } from '../simulated/simulated-cluster'

/** A simulated cluster that takes steps until a command is answered, as if its time ran. */
export function openAnsweringCluster(): Cluster {
  const cluster = openSimulatedCluster(plainHeader)
  const running = (event: ClusterEvent): ClusterEvent =>
    'world' in event ? { ...event, world: { ...event.world, perMille: 1000 } } : event
  return {
    ...cluster,
    subscribe: (listener) => cluster.subscribe((event) => listener(running(event))),
    async request(asked) {
      const answer = cluster.request(asked)
      if (!isOperationType(asked.type)) return answer
      let isPending = true
      const end = () => (isPending = false)
      answer.then(end, end)
      await Promise.resolve()
      while (isPending) await cluster.request({ type: 'step' })
      return answer
    },
  }
}
