import type { Job, Program } from '../src/lab/workshop/protocol'
import { runJob } from '../src/lab/workshop/job/run-job'

/* The end of the script that runs a learner's file. `src/lab/workshop/sandbox/watch-job.ts` puts these two before it. */
declare const workshopProgram: Program
declare const workshopJob: Job

const post = (report: object): void => postMessage(JSON.stringify(report))

post({ outcome: runJob(workshopProgram, workshopJob, (progress) => post({ progress })) })
