import type { HistoryOperation } from '../../linearizability/history'
import type { AnswerCheck } from '../../linearizability/wrong-answers'
import { afterMs } from './task-queue'

/** What chaos and `window.raft` need from their page. A cluster in virtual time brings its own. */
export interface PagePorts {
  /** Calls back when a limit of waiting is reached. Returns a function that cancels this. */
  readonly after: (ms: number, onTime: () => void) => () => void
  /** Lets a little time pass. */
  readonly tick: () => Promise<unknown>
  readonly check: (operations: readonly HistoryOperation[]) => Promise<AnswerCheck>
  /** The address of the page, for links. */
  readonly page: () => string
}

export const pagePorts: PagePorts = {
  after(ms, onTime) {
    const timer = setTimeout(onTime, ms)
    return () => clearTimeout(timer)
  },
  tick: () => afterMs(15),
  check: async (operations) => (await import('./live/checker-thread')).checkInWorker(operations),
  page: () => `${location.origin}${location.pathname}`,
}
