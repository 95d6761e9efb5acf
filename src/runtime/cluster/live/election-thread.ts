// oxlint-disable import/default -- Vite answers with the address of the built script.
import { wrap, type Remote } from 'comlink'

import address from '../../../../workers/elections.worker.ts?worker&url'
import type { Election, sampleElections } from '../../sim/timing/elections'
import { createOpenAnswers } from './open-answers'
import { copyScript } from './thread-scripts'

type ElectionWorker = Remote<{ sampleElections: typeof sampleElections }>

export interface ElectionThread {
  /** Rejects once the worker has failed, and after `close`. */
  sample(...orders: Parameters<typeof sampleElections>): Promise<readonly Election[]>
  close(): void
}

/** A worker that runs elections. Its first task starts it. */
export function openElectionThread(): ElectionThread {
  const answers = createOpenAnswers()
  let worker: Worker | undefined
  let remote: ElectionWorker | undefined
  let copy: Promise<string> | undefined

  function start(copied: string | null): ElectionWorker {
    const type = copied === null ? 'module' : 'classic'
    worker = new Worker(copied ?? address, { type, name: 'raft-elections' })
    worker.onerror = (event) => {
      event.preventDefault()
      answers.end(event.message || 'The worker that runs the elections could not be started.')
    }
    return wrap(worker)
  }

  return {
    async sample(...orders) {
      // A frame with an opaque origin can start workers only from copies.
      const copied = origin === 'null' ? await (copy ??= copyScript(address)) : null
      answers.check()
      remote ??= start(copied)
      return answers.orEnd(remote.sampleElections(...orders))
    },
    close() {
      answers.end('The elections were cancelled.')
      worker?.terminate()
    },
  }
}
