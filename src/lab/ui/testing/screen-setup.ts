import { vi } from 'vitest'

import { threads } from '../../../ui/app/testing/clock'
import type { runInFrame as RunInFrame } from '../../workshop/sandbox/run-in-frame'
import type { StartThread } from '../../workshop/sandbox/watch-job'

// Runs before each file of screen tests. happy-dom has no frame for a learner's code, so a thread of Node runs it.
vi.mock('../../workshop/sandbox/run-in-frame', async () => {
  const { Worker } = await import('node:worker_threads')
  const { watchJob } = await import('../../workshop/sandbox/watch-job')
  const post = `const postMessage = (text) => require('node:worker_threads').parentPort.postMessage(text);`
  const startThread: StartThread = (script, onEvent) => {
    const worker = new Worker(post + script, { eval: true })
      .on('message', (text: string) => onEvent({ type: 'posted', text }))
      .on('error', (error) => onEvent({ type: 'threw', message: String(error) }))
    threads.add(worker)
    return () => {
      threads.delete(worker)
      void worker.removeAllListeners('message').terminate()
    }
  }
  // A search of 500 seeds takes seconds, so the first three stand for it.
  const runInFrame: typeof RunInFrame = (code, job, watcher) => {
    const { from } = job.seeds
    return watchJob(startThread, code, { ...job, seeds: { from, to: from + 2 } }, watcher)
  }
  return { runInFrame }
})
