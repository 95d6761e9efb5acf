import type { RunHeader } from '../../../core/world/record'
import { isSubmitted, type Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import type { Cluster, RequestResult } from '../cluster'
import { submissionOf, validRequest } from '../dispatch'
import { headerAfter } from '../reload/settings'
import { createSubscribers } from '../subscribers'
import { createTaskQueue } from '../task-queue'
import { startSimulatedRun, type SimulatedRun, type Tell } from './simulated-run'

/**
 * A cluster whose time is always paused. It runs the same hosts as the workers do, but in one thread
 * on simulated ports. Every request is carried out at once, and its effects are folded before it
 * returns.
 */
export function openSimulatedCluster(header: RunHeader): Cluster {
  return simulate(header, startSimulatedRun).cluster
}

/** A cluster of simulated runs, and what its owner can do besides. */
export interface Simulated<Run> {
  readonly cluster: Cluster
  current(): Run
  /** Replaces the own cluster with an empty one. */
  startOver(header: RunHeader): void
}

export function simulate<Run extends SimulatedRun>(
  header: RunHeader,
  start: (header: RunHeader, tell: Tell) => Run,
): Simulated<Run> {
  const { add, tell } = createSubscribers()
  let current = start(header, tell)
  const tapes = new Map([[header.run, current.tape]])
  /** The own cluster, while another run replaces it. */
  let left: { readonly world: World; readonly wasRunning: boolean } | null = null
  const queue = createTaskQueue()

  async function request(asked: Request): Promise<RequestResult> {
    const wanted = validRequest(asked, current.world())
    if (isSubmitted(wanted)) return current.submit(submissionOf(wanted), wanted.client)
    await queue.run(() => current.dispatch(wanted))
    return { type: 'accepted' }
  }

  function begin(next: RunHeader): void {
    current.close()
    const run = `${header.run}/${tapes.size}`
    current = start({ ...next, run }, tell)
    tapes.set(run, current.tape)
    tell({ type: 'world', world: current.world(), isNewRun: true })
    current.open()
  }

  current.open()
  const cluster: Cluster = {
    request,
    subscribe(listener) {
      const unsubscribe = add(listener)
      listener({ type: 'world', world: current.world(), isNewRun: true })
      return unsubscribe
    },
    async load(image, isOwn = false) {
      const wasRunning = current.world().perMille > 0
      if (wasRunning) await request({ type: 'pause' })
      left = isOwn ? null : (left ?? { world: current.world(), wasRunning })
      begin(headerAfter(image, header))
    },
    async backToOwn() {
      if (left === null) return
      const { world, wasRunning } = left
      begin(headerAfter(world, header))
      left = null
      if (wasRunning) await request({ type: 'play' })
    },
    async makeOwn() {
      left = null
    },
    readRecords: async (run, first, count) => (await tapes.get(run)?.read(first, count)) ?? [],
    worldNow: () => current.now(),
    readDisk: async (id) => current.readDisk(id),
    isSimulated: true,
    caughtUp: async () => {},
    verify: async () => current.verify(),
    close: async () => current.close(),
  }
  return {
    cluster,
    current: () => current,
    startOver(empty) {
      left = null
      begin(empty)
    },
  }
}
