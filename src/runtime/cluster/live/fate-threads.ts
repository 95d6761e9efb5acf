// oxlint-disable import/default -- Vite answers with the address of the built script.
import { wrap, type Remote } from 'comlink'

import address from '../../../../workers/fate.worker.ts?worker&url'
import type { sampleElections } from '../../sim/fate/elections'
import type { recordLoss, sampleFutures } from '../../sim/fate/futures'
import { createOpenAnswers } from './open-answers'
import { copyScript } from './thread-scripts'

type FateWorker = Remote<{
  recordLoss: typeof recordLoss
  sampleElections: typeof sampleElections
  sampleFutures: typeof sampleFutures
}>

export interface FateThreads {
  /** Gives a task to the next worker in turn. Rejects once a worker has failed, and after `close`. */
  run<T>(task: (worker: FateWorker) => Promise<T>): Promise<T>
  close(): void
}

/** A pool of workers, usually two to four, each started by its first task. */
export function openFateThreads(
  size = Math.min(4, Math.max(2, navigator.hardwareConcurrency - 1)),
): FateThreads {
  const answers = createOpenAnswers()
  const workers: Worker[] = []
  const remotes: FateWorker[] = []
  let copy: Promise<string> | undefined
  let turn = 0

  function start(copied: string | null): FateWorker {
    const type = copied === null ? 'module' : 'classic'
    const worker = new Worker(copied ?? address, { type, name: 'raft-fate' })
    worker.onerror = (event) => {
      event.preventDefault()
      answers.end(event.message || 'The worker that runs the futures could not be started.')
    }
    workers.push(worker)
    return wrap(worker)
  }

  return {
    async run(task) {
      // A frame with an opaque origin can start workers only from copies.
      const copied = origin === 'null' ? await (copy ??= copyScript(address)) : null
      answers.check()
      return answers.orEnd(task((remotes[turn++ % size] ??= start(copied))))
    },
    close() {
      answers.end('The futures were cancelled.')
      for (const worker of workers) worker.terminate()
    },
  }
}
