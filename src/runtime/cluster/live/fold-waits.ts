import type { AdminOutcome, AdminRequest, ServerId } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import type { ClusterEvent } from '../cluster'
import { RequestError } from '../../../core/lib/request-error'
import { createTaskQueue } from '../task-queue'
import type { LiveRun } from './live-run'

/** Lets a request wait until its effects have come back through the recording. It rejects if the run ends first. */
export interface FoldWaits {
  onEvent(event: ClusterEvent): void
  /** Resolves once the page's world contains everything that has happened by now. */
  caughtUp(): Promise<void>
  /** Resolves once the page's world fulfils a condition. */
  until(isReached: (world: World) => boolean): Promise<void>
  /** Resolves with a server's answer to an admin request. Rejects if it crashes first. */
  answered(server: ServerId, ask: AdminRequest): Promise<AdminOutcome>
}

export function createFoldWaits(run: LiveRun, world: () => World): FoldWaits {
  const listeners = new Set<(event: ClusterEvent) => void>()
  const askLastEvent = inGroups(() => run.lastEvent())

  /** Resolves with the first result of `find` that is not null. */
  function wait<T>(find: (event: ClusterEvent) => T | null): Promise<T> {
    const found = new Promise<T>((resolve) => {
      listeners.add(function look(event) {
        const result = find(event)
        if (result === null) return
        listeners.delete(look)
        resolve(result)
      })
    })
    return run.recorder.orEnd(found)
  }

  async function until(isReached: (world: World) => boolean): Promise<void> {
    if (!isReached(world())) await wait(() => isReached(world()) || null)
  }

  return {
    onEvent: (event) => listeners.forEach((look) => look(event)),
    until,
    async caughtUp() {
      const last = await askLastEvent()
      await until(({ count }) => count >= last)
    },
    async answered(server, ask) {
      const answer = await wait((event) => answerIn(event, server, JSON.stringify(ask)))
      if (answer === 'crashed') throw new RequestError(`${server} has crashed.`)
      return answer
    },
  }
}

/** `ask` is the request as JSON. */
function answerIn(event: ClusterEvent, id: ServerId, ask: string): AdminOutcome | 'crashed' | null {
  // The page fell behind, and skipped the answer.
  if (event.type === 'world') return { type: 'ok' }
  if (event.type !== 'records') return null
  for (const { record, applied } of event.steps) {
    if (record.type === 'crash' && record.server === id) return 'crashed'
    if (record.type !== 'step' || record.server !== id) continue
    for (const decision of applied.decisions)
      if (decision.type === 'asked' && JSON.stringify(decision.ask) === ask) return decision.outcome
  }
  return null
}

/**
 * Many requests may wait at the same time. Those that come while an earlier question is open share the next one,
 * which is asked after all of them.
 */
function inGroups(ask: () => Promise<number>): () => Promise<number> {
  const queue = createTaskQueue()
  let next: Promise<number> | null = null
  return () =>
    (next ??= queue.run(() => {
      next = null
      return ask()
    }))
}
