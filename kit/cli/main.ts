import { isMainThread } from 'node:worker_threads'

import { fuzzShare } from './fuzzing/search'
import { runProgram } from './program'

// A reader such as `head` may close the pipe early. The work goes on, so that the exit code is true.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error
})

// A thread of `fuzz` runs this file, too.
if (isMainThread) process.exitCode = await runProgram(process.argv.slice(2))
else fuzzShare()
