import { proxy, wrap, type Remote } from 'comlink'

import type { ExplainedHistory } from '../../../linearizability/explain-history'
import type { History, HistoryOperation } from '../../../linearizability/history'
import type { AnswerCheck } from '../../../linearizability/wrong-answers'
import type { CheckProgress, checkerService } from './checker-service'
import { createOpenAnswers } from './open-answers'
import { createCachedEncoder, type CachedJson } from './text-cache'
import { keepThreadScripts, startThread } from './thread-scripts'

type Call<T> = (
  remote: Remote<typeof checkerService>,
  encode: (value: unknown) => CachedJson,
) => Promise<T>

interface Checker {
  call<T>(call: Call<T>): Promise<T>
  terminate(reason: string): void
}

let shared: Promise<Checker> | null = null

/** Runs `findWrongAnswers` in a worker. */
export function checkInWorker(operations: readonly HistoryOperation[]): Promise<AnswerCheck> {
  return callShared((remote, encode) => remote.findWrongAnswers(encode(operations)))
}

/** Runs `explainHistory` in the same worker. */
export async function explainInWorker(
  history: Omit<History, 'initial'>,
): Promise<ExplainedHistory> {
  const json = JSON.stringify({ ...history, initial: undefined })
  return JSON.parse(await callShared((remote) => remote.explain(json)))
}

/** Reads and explains a file in a worker of its own, which the signal ends at once. */
export async function explainFileInWorker(
  file: File,
  initial: string | undefined,
  onProgress: (progress: CheckProgress) => void,
  signal: AbortSignal,
): Promise<ExplainedHistory> {
  const checker = await startChecker()
  const stop = () => checker.terminate('The check was cancelled.')
  signal.addEventListener('abort', stop)
  try {
    signal.throwIfAborted()
    return JSON.parse(
      await checker.call((remote) => remote.explainFile(file, initial, proxy(onProgress))),
    )
  } finally {
    stop()
  }
}

/** The shared worker starts at the first call, and again after it has failed. */
async function callShared<T>(call: Call<T>): Promise<T> {
  try {
    return await (await (shared ??= startChecker())).call(call)
  } catch (error) {
    shared = null
    throw error
  }
}

async function startChecker(): Promise<Checker> {
  // A frame with an opaque origin can start workers only from copies.
  if (origin === 'null') await keepThreadScripts()
  const worker = startThread('checker', 'raft-checker')
  const answers = createOpenAnswers()
  function terminate(reason: string): void {
    worker.terminate()
    answers.end(reason)
  }
  worker.onerror = (event) => {
    event.preventDefault()
    terminate(event.message || 'The checker could not be started.')
  }
  const remote = wrap<typeof checkerService>(worker)
  const encode = createCachedEncoder()
  return { call: (call) => answers.orEnd(call(remote, encode)), terminate }
}
