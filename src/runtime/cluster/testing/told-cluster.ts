import { newWorld } from '../../../core/world/new-world'
import type { RunHeader } from '../../../core/world/record'
import type { Recorded } from '../../../core/world/replay'
import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import type { Cluster, RecordedStep } from '../cluster'
import { RequestError } from '../../../core/lib/request-error'
import { openSimulatedCluster } from '../simulated/simulated-cluster'

/** A simulated cluster, and all events that it reported. */
export interface ToldCluster {
  readonly cluster: Cluster
  /** The world before the first event. */
  readonly first: World
  /** In order, each with the world before it. */
  readonly steps: readonly { readonly step: RecordedStep; readonly before: World }[]
  world(): World
  /** Sends requests one by one. Refusals are ignored. */
  ask(...requests: readonly Request[]): Promise<void>
}

/** The recording of the events that follow a world whose time is paused. */
export function recordingOf(first: World, steps: readonly RecordedStep[]): Recorded {
  const header = { ...first.header, image: first }
  return { header, records: steps.map(({ record }) => record), stood: [] }
}

export function toldCluster(header: RunHeader): ToldCluster {
  const cluster = openSimulatedCluster(header)
  const steps: { step: RecordedStep; before: World }[] = []
  let world = newWorld(header)
  let first: World | null = null
  cluster.subscribe((event) => {
    if (event.type === 'world') {
      world = event.world
      first ??= world
      steps.length = 0
    }
    if (event.type !== 'records') return
    for (const step of event.steps) {
      steps.push({ step, before: world })
      world = step.applied.world
    }
  })
  return {
    cluster,
    first: first ?? world,
    steps,
    world: () => world,
    async ask(...requests) {
      for (const request of requests) {
        try {
          await cluster.request(request)
        } catch (error) {
          if (!(error instanceof RequestError)) throw error
        }
      }
    },
  }
}
