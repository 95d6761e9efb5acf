import type { AdminOutcome, AdminRequest, ServerId } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import type { ClusterEvent } from '../cluster'
import { RequestError } from '../../../core/lib/request-error'

/** Lets a request wait until its effects have come back through the recording. */
export interface FoldWaits {
  /** Throws if the run is over. */
  check(): void
  onEvent(event: ClusterEvent): void
  /** Resolves once the page's world contains everything that has happened by now. */
  caughtUp(): Promise<void>
  /** Resolves once the page's world fulfils a condition. */
  until(isReached: (world: World) => boolean): Promise<void>
  /** Resolves with a server's answer to an admin request. Rejects if it crashes first. */
  answered(server: ServerId, ask: AdminRequest): Promise<AdminOutcome>
  /** Ends the run: rejects everything that still waits. */
  end(error: Error): void
}

interface Wait {
  readonly isOver: (event: ClusterEvent) => boolean
  readonly resolve: () => void
  readonly reject: (error: Error) => void
}

/** `lastEvent` resolves with the number of the last event, once everything known is recorded. */
export function createFoldWaits(world: () => World, lastEvent: () => Promise<number>): FoldWaits {
  let waits: readonly Wait[] = []
  let over: Error | null = null
  const askLastEvent = inGroups(lastEvent)

  function check(): void {
    if (over !== null) throw over
  }

  function wait(isOver: Wait['isOver']): Promise<void> {
    return new Promise((resolve, reject) => {
      if (over !== null) return reject(over)
      waits = [...waits, { isOver, resolve, reject }]
    })
  }

  async function until(isReached: (world: World) => boolean): Promise<void> {
    if (!isReached(world())) await wait(() => isReached(world()))
  }

  return {
    check,
    onEvent(event) {
      if (waits.length === 0) return
      const reached = waits.filter(({ isOver }) => isOver(event))
      waits = waits.filter((each) => !reached.includes(each))
      for (const { resolve } of reached) resolve()
    },
    until,
    async caughtUp() {
      const last = await askLastEvent()
      await until(({ count }) => count >= last)
    },
    async answered(server, ask) {
      const text = JSON.stringify(ask)
      let outcome: AdminOutcome = { type: 'ok' }
      let isEnded = false
      await wait((event) => {
        // The page fell behind, and skipped the answer.
        if (event.type === 'world') return true
        if (event.type !== 'records') return false
        for (const { record, applied } of event.steps) {
          if (record.type === 'crash' && record.server === server) isEnded = true
          if (isEnded) return true
          if (record.type !== 'step' || record.server !== server) continue
          for (const decision of applied.decisions) {
            if (decision.type !== 'asked' || JSON.stringify(decision.ask) !== text) continue
            outcome = decision.outcome
            return true
          }
        }
        return false
      })
      if (isEnded) throw new RequestError(`${server} has crashed.`)
      return outcome
    },
    end(error) {
      over = error
      for (const { reject } of waits) reject(error)
      waits = []
    },
  }
}

/**
 * Many requests may wait at the same time. Those that come while an earlier question is open share the next one,
 * which is asked after all of them.
 */
function inGroups(ask: () => Promise<number>): () => Promise<number> {
  let open: Promise<unknown> = Promise.resolve()
  let next: Promise<number> | null = null
  return () => {
    next ??= open.then(() => {
      next = null
      const answer = ask()
      open = answer.catch(() => undefined)
      return answer
    })
    return next
  }
}
