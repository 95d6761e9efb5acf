import { runInThisContext } from 'node:vm'

import type { Job, Outcome, Program, Stage } from '../protocol'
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
