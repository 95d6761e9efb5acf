import { seedOf } from '../../../core/lib/seed-of'
import { micros, type Micros } from '../../../core/raft/index'
import type { RunHeader } from '../../../core/world/record'
import type { Cluster } from '../cluster'
import { validRequest } from '../dispatch'
import { clusterFromSettings, newHeader, withChoice, type Chosen } from '../reload/settings'
import { startRunningRun, type RunningRun } from './running-run'
import { simulate } from './simulated-cluster'

/** A simulated cluster that takes every request of a live one. Its time passes only in `tick`. */
export interface RunningCluster extends Cluster, Pick<RunningRun, 'tick'> {
  /** Ticks until this much time has passed, or time is paused. */
  runFor(duration: Micros): void
  /** The world time that has passed in all its runs together. */
  elapsed(): Micros
}

/** What a simulated cluster begins with. The seed decides everything that is left to chance, and the names of its runs. */
export interface Beginning extends Chosen {
  readonly build: string
  readonly seed: number
  readonly servers: number
}

/** It begins with time paused. The same requests and ticks lead to the same events. */
export function openRunningCluster(beginning: Beginning): RunningCluster {
  const speed = { perMille: 1000 }
  let chosen: Chosen = beginning
  /** The time of the runs that have ended, less the time at which the current one began. */
  let offset = 0
  let latest: RunningRun | null = null
  const elapsed = () => micros(offset + (latest?.now() ?? 0))
  const { cluster, current, startOver } = simulate(headerOf(beginning), (header, tell) => {
    const before = elapsed()
    latest = startRunningRun(header, tell, speed)
    offset = before - latest.now()
    return latest
  })
  return {
    ...cluster,
    async request(asked) {
      const wanted = asked?.type === 'newCluster' ? validRequest(asked, current().world()) : null
      if (wanted?.type !== 'newCluster') return cluster.request(asked)
      const seed = seedOf(current().world().header.seed, 'new cluster')
      startOver(headerOf({ ...beginning, ...chosen, seed, servers: wanted.servers }))
      return cluster.request({ type: 'play' })
    },
    subscribe(listener) {
      listener({ type: 'storage', kind: 'memory' })
      return cluster.subscribe(listener)
    },
    keepChoice: (choice) => void (chosen = withChoice(chosen, choice, current().world().options)),
    tick: (most) => current().tick(most),
    runFor(duration) {
      const end = elapsed() + duration
      let isRunning = true
      while (isRunning && elapsed() < end) isRunning = current().tick(micros(end - elapsed()))
    },
    elapsed,
  }
}

function headerOf({ build, seed, servers, options, rules }: Beginning): RunHeader {
  const run = seed.toString(36)
  const empty = clusterFromSettings(run, { servers, spares: 0, options, rules })
  return { ...newHeader(build, run, empty), seed }
}
