import { isMainThread } from 'node:worker_threads'

import { fuzzShare } from './fuzz'
import { runProgram } from './program'

// A thread of `fuzz` runs this file, too.
if (isMainThread) process.exitCode = await runProgram(process.argv.slice(2))
else fuzzShare()
