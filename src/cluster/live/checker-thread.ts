import { wrap } from 'comlink'

import type { HistoryOperation } from '../../check/linearizability/history'
import type { AnswerCheck } from '../../check/linearizability/wrong-answers'
import { createOpenAnswers } from './open-answers'
import { keepThreadScripts, startThread } from './thread-scripts'

type Check = (json: string) => Promise<AnswerCheck>

let thread: Promise<Check> | null = null

/** Runs `findWrongAnswers` in a worker, which starts at the first call, and again after it has failed. */
export async function checkInWorker(operations: readonly HistoryOperation[]): Promise<AnswerCheck> {
  try {
    const check = await (thread ??= startChecker())
    // Text crosses to another thread several times as fast as objects.
    return await check(JSON.stringify(operations))
  } catch (error) {
    thread = null
    throw error
  }
}

async function startChecker(): Promise<Check> {
  // A frame with an opaque origin can start workers only from copies.
  if (origin === 'null') await keepThreadScripts()
  const worker = startThread('checker', 'raft-checker')
  const answers = createOpenAnswers()
  worker.onerror = (event) => {
    event.preventDefault()
    worker.terminate()
    answers.end(event.message || 'The checker could not be started.')
  }
  const remote = wrap<(json: string) => AnswerCheck>(worker)
  return (json) => answers.orEnd(remote(json))
}
