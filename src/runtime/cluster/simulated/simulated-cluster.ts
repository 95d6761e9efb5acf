import type { RunHeader } from '../../../core/world/record'
import { isSubmitted, type Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import type { Cluster, RequestResult } from '../cluster'
import { dispatch, submissionOf, validRequest } from '../dispatch'
import { headerAfter } from '../reload/settings'
import { createSubscribers } from '../subscribers'
import { createTaskQueue } from '../task-queue'
import { startSimulatedRun } from './simulated-run'

/**
 * A cluster whose time is always paused. It runs the same hosts as the workers do, but in one thread
 * on simulated ports. Every request is carried out at once, and its effects are folded before it
 * returns.
 */
export function openSimulatedCluster(header: RunHeader): Cluster {
  const { add, tell } = createSubscribers()
  let current = startSimulatedRun(header, tell)
  const tapes = new Map([[header.run, current.tape]])
  /** The own cluster, while another run replaces it. */
  let left: World | null = null
  const queue = createTaskQueue()

  async function request(asked: Request): Promise<RequestResult> {
    const wanted = validRequest(asked, current.world())
    if (isSubmitted(wanted)) return current.submit(submissionOf(wanted), wanted.client)
    await queue.run(() => dispatch(wanted, current))
    return { type: 'accepted' }
  }

  function begin(image: World): void {
    current.close()
    const run = `${header.run}/${tapes.size}`
    current = startSimulatedRun(headerAfter(image, { ...header, run }), tell)
    tapes.set(run, current.tape)
    tell({ type: 'world', world: current.world(), isNewRun: true })
    current.open()
  }

  current.open()
  return {
    request,
    subscribe(listener) {
      const unsubscribe = add(listener)
      listener({ type: 'world', world: current.world(), isNewRun: true })
      return unsubscribe
    },
    async load(image, isOwn = false) {
      left = isOwn ? null : (left ?? current.world())
      begin(image)
    },
    async backToOwn() {
      if (left === null) return
      begin(left)
      left = null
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
}
