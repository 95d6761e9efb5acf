import { proxy, transfer, type Remote } from 'comlink'

import { createClockOffset } from '../../adapters/clock-offset'
import { realNow, type ClockMapping } from '../../adapters/clock-world'
import { reasonOf } from '../../../core/lib/reason-of'
import type { Micros, ServerId } from '../../../core/raft/index'
import { endThread, type Threads } from './live-threads'
import { createOpenAnswers } from './open-answers'
import type { ServerWorker, StartServer } from './server-service'

/** What a starting server waits for, in this order. */
export type StartPhase = 'thread' | 'lock' | 'disk'

/** One incarnation of one server, on its thread. */
export interface LiveServer {
  readonly id: ServerId
  readonly incarnation: number
  /** The last phase that its start has reached. */
  phase(): StartPhase
  /** Makes the server's clock follow a mapping of the page. */
  setClock(mapping: ClockMapping): void
  /** Compares the thread's real time with the page's. Resolves with true if it needs a new mapping. */
  measureClock(): Promise<boolean>
  /** Calls the worker once it has started. Does nothing if the server has been ended by then. */
  order(what: (worker: Remote<ServerWorker>) => unknown): void
  /** Calls the worker and resolves with its answer; null if the server is ended first. */
  ask<T>(what: (worker: Remote<ServerWorker>) => Promise<T>): Promise<T | null>
  /** Resolves once the server is idle (see `Host.whenIdle`), or has been ended. */
  idle(): Promise<void>
  /** How many posts it had sent to the recorder when it was last idle. */
  posts(): number
  /** Ends the thread without warning, like a real crash. */
  terminate(): void
  /** Ends the server, and keeps its thread for the next run. */
  leave(): void
}

export interface LiveServerPorts {
  readonly threads: Threads
  readonly start: StartServer
  /** The world time on the page. */
  readonly now: () => Micros
  readonly report: MessagePort
  readonly disk: MessagePort | null
  readonly onLate: (standsAt: Micros) => void
  /** The thread threw. The reason is one sentence. */
  readonly onFailure: (reason: string) => void
}

/** Starts a server on its thread. The browser's developer tools show the thread's name. */
export function startLiveServer(ports: LiveServerPorts): LiveServer {
  const { id, incarnation } = ports.start.host
  const thread = ports.threads.take(id)
  const { worker, remote } = thread
  let isEnded = false
  let posts = 0
  const answers = createOpenAnswers()
  worker.onerror = (event) => {
    event.preventDefault()
    if (!isEnded) ports.onFailure(event.message || 'its thread could not be started')
  }
  const offset = createClockOffset(() => remote.realNow())
  let phase: StartPhase = 'thread'
  const started = offset.measure().then(async () => {
    if (isEnded) return
    phase = 'lock'
    const { start, report, disk, onLate } = ports
    // The page's real time may have jumped since the mapping was made. A running clock would count that jump.
    const renewed = { ...start.clock, worldMicros: ports.now(), realMs: realNow() }
    const clock = offset.translate(start.clock.perMille === 0 ? start.clock : renewed)
    const moved = disk === null ? [report] : [report, disk]
    await remote.start({ ...start, clock }, transfer(report, moved), disk, proxy(onLate))
    phase = 'disk'
  })
  started.catch(failed)

  function failed(error: unknown): void {
    if (!isEnded) ports.onFailure(reasonOf(error))
  }

  const live: LiveServer = {
    id,
    incarnation,
    phase: () => phase,
    setClock: (mapping) => live.order(() => remote.setClock(offset.translate(mapping))),
    measureClock: async () => phase === 'disk' && (await live.ask(offset.measure)) === true,
    order(what) {
      const run = async () => {
        if (!isEnded) await what(remote)
      }
      // An error inside the other thread comes back as a rejected answer.
      void started.then(
        () => run().catch(failed),
        () => {},
      )
    },
    ask: (what) =>
      answers.orEnd(started.then(() => (isEnded ? null : what(remote)))).catch(() => null),
    async idle() {
      posts = (await live.ask(() => remote.idle())) ?? posts
    },
    posts: () => posts,
    terminate() {
      if (isEnded) return
      isEnded = true
      endThread(thread)
      answers.end(`${id} has crashed.`)
    },
    leave() {
      isEnded = true
      answers.end('The run is over.')
      remote.leave().catch(() => endThread(thread))
      ports.threads.keep(id, thread)
    },
  }
  return live
}
