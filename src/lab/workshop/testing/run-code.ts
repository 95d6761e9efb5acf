import { runInThisContext } from 'node:vm'

import type { Job, Program, Stage } from '../protocol'
import type { Outcome } from '../reports'
import { runJob } from '../job/run-job'
import { wrapSource } from '../sandbox/wrap-source'

export const compile = (code: string): Program =>
  runInThisContext(wrapSource(code), { filename: 'raft.js' }) as Program

/** Searches the seeds from 1 to `seeds`. */
export function runCode(
  code: string,
  stage: Stage,
  seeds: number,
  job: Partial<Job> = {},
): Outcome {
  return runJob(compile(code), { stage, seeds: { from: 1, to: seeds }, ...job }, () => {})
}
