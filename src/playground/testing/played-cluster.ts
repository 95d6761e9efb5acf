import type { Audit, Cluster, ClusterEvent } from '../../runtime/cluster/cluster'
import { RequestError } from '../../core/lib/request-error'
import { newWorld } from '../../core/world/new-world'
import type { RunHeader, WorldRecord } from '../../core/world/record'
import { recordedStep } from '../../core/world/recorded-step'
import type { World } from '../../core/world/world'

/**
 * Replays a recorded run as if it was live, either event by event or in jumps, as for a page that has fallen
 * behind. Time can be paused.
 */
export interface PlayedCluster extends Cluster {
  /** Replays the next `count` events. */
  tell(count: number): void
  /** Skips the next `count` events and reports the world after them. */
  jump(count: number): void
  judge(violations: Audit['violations']): void
  /** Ends the run and begins another one. */
  beginAnew(): void
  world(): World
}

export function playedCluster(header: RunHeader, recorded: readonly WorldRecord[]): PlayedCluster {
  const listeners = new Set<(event: ClusterEvent) => void>()
  const tape: WorldRecord[] = []
  let world = newWorld(header)
  const unused = async () => Promise.reject(new RequestError('That is not played.'))

  function say(event: ClusterEvent): void {
    for (const listener of listeners) listener(event)
  }

  function happen(records: readonly WorldRecord[]) {
    return records.map((record) => {
      tape.push(record)
      const step = recordedStep(world, record)
      world = step.applied.world
      return step
    })
  }

  function tell(records: readonly WorldRecord[]): void {
    const steps = happen(records)
    if (steps.length > 0) say({ type: 'records', steps, world })
  }

  function next(count: number): readonly WorldRecord[] {
    return world.perMille === 0 && world.count > 0
      ? []
      : recorded.slice(tape.length).slice(0, count)
  }

  return {
    tell: (count) => tell(next(count)),
    jump(count) {
      happen(next(count))
      say({ type: 'world', world, isNewRun: false })
    },
    judge(violations) {
      const records = tape.length
      const kept = { keptRecords: records, spilledRecords: 0, earliest: 1 }
      say({
        type: 'audit',
        audit: { records, hashesCompared: 0, divergence: null, violations, ...kept },
      })
    },
    beginAnew() {
      tape.length = 0
      world = newWorld({ ...header, run: `${header.run}’` })
      say({ type: 'world', world, isNewRun: true })
    },
    world: () => world,
    async request({ type }) {
      if (type === 'pause') tell([{ type: 'speed', perMille: 0, at: world.at }])
      else if (type !== 'play') throw new RequestError('That is not played.')
      return { type: 'accepted' }
    },
    subscribe(listener) {
      listeners.add(listener)
      listener({ type: 'world', world, isNewRun: true })
      return () => listeners.delete(listener)
    },
    readRecords: async (run, first, count) =>
      run === world.header.run ? tape.slice(first - 1, first - 1 + count) : [],
    worldNow: () => world.at,
    load: unused,
    backToOwn: unused,
    makeOwn: unused,
    readDisk: unused,
    caughtUp: async () => {},
    verify: unused,
    close: async () => listeners.clear(),
  }
}
