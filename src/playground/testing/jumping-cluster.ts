import type { Cluster, ClusterEvent } from '../../runtime/cluster/cluster'

/** A cluster whose page can fall behind and then gets a checkpoint. */
export interface JumpingCluster extends Cluster {
  /** From here on, the page gets no events. */
  fallBehind(): void
  /** The page continues at the latest world, without the events before it. */
  jump(): void
}

export function jumpingCluster(cluster: Cluster): JumpingCluster {
  const listeners = new Set<(event: ClusterEvent) => void>()
  let isBehind = false
  let missed: ClusterEvent | null = null
  let audit: ClusterEvent | null = null
  cluster.subscribe((event) => {
    if (event.type === 'world' && event.isNewRun) {
      isBehind = false
      missed = null
    }
    if (!isBehind) return tell(event)
    if (event.type === 'records' || event.type === 'world')
      missed = { type: 'world', world: event.world, isNewRun: false }
    else if (event.type === 'audit') audit = event
    else tell(event)
  })

  function tell(event: ClusterEvent): void {
    for (const listener of listeners) listener(event)
  }

  return {
    ...cluster,
    subscribe(listener) {
      // The events that a new subscriber gets.
      cluster.subscribe(listener)()
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    fallBehind() {
      isBehind = true
    },
    jump() {
      isBehind = false
      if (missed !== null) tell(missed)
      if (audit !== null) tell(audit)
      missed = null
      audit = null
    },
  }
}
