import { spawn } from 'node:child_process'

import type { Job } from '../../src/lab/workshop/protocol'
import {
  watchJob,
  type Ending,
  type StartThread,
  type ThreadEvent,
  type Watcher,
} from '../../src/lab/workshop/sandbox/watch-job'

/** Runs a learner's file in a process of its own. A thread would not do: an array that grows for ever aborts Node. */
export function runInProcess(code: string, job: Job, watcher?: Watcher): Promise<Ending> {
  return watchJob(startProcess, code, job, watcher)
}

/** Runs the script that it is sent in a thread, and so stays free to notice that the command has gone. */
const host = `
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'))
process.once('message', (script) => {
  const post = "const postMessage = (text) => require('node:worker_threads').parentPort.postMessage(text);"
  new (require('node:worker_threads').Worker)(post + script, { eval: true })
    .on('message', (text) => process.send({ type: 'posted', text: String(text) }))
    .on('error', (error) => process.send({ type: 'threw', message: String(error) }))
    .on('exit', () => process.send({ type: 'threw', message: 'The code has ended its process.' }))
})`

const startProcess: StartThread = (script, onEvent) => {
  const child = spawn(process.execPath, ['--max-old-space-size=1024', '-e', host], {
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  })
  const fail = (message: string) => onEvent({ type: 'threw', message })
  child
    .on('message', (event: ThreadEvent) => onEvent(event))
    .on('error', (error) => fail(`No process could be started: ${error.message}`))
    .on('close', () => fail('The code has run out of memory. Is there an endless loop?'))
    .send(script)
  return () =>
    child
      .removeAllListeners()
      .on('error', () => {})
      .kill('SIGKILL')
}
