import { Option } from 'commander'

import { readText, withoutFence } from '../../src/runtime/adapters/decode-text'
import { CannotJudge } from '../../src/core/lib/cannot-judge'
import { defaultSeeds, type Job, type Stage } from '../../src/lab/workshop/protocol'
import type { Outcome } from '../../src/lab/workshop/reports'
import type { Ending } from '../../src/lab/workshop/sandbox/watch-job'
import { verdictLines, verdictOf } from '../../src/lab/workshop/verdict'
import { isAddress } from '../../src/route'
import { parseSeeds, type Command } from './command'
import { readChunks, reportEachFile, type Report } from './input'
import { openFailure } from './open-trace'
import { printError } from './output'
import { runInProcess } from './run-in-process'

interface SimulateOptions {
  readonly stage: string
  readonly seeds: string
  readonly open?: true
}

export const simulate: Command<SimulateOptions> = {
  name: 'simulate',
  about: 'runs Rafts from the workshop under simulated faults',
  files: 'scripts, which run with your rights',
  takesLinks: false,
  options: [
    new Option('--stage <number>', '1 election, 2 replication, 3 commit, 4 persistence')
      .choices(['1', '2', '3', '4'])
      .default('4'),
    new Option('--seeds <range>', 'one seed, or the first and the last').default(
      `${defaultSeeds.from}..${defaultSeeds.to}`,
    ),
    new Option('--open', 'show the failure in the page'),
  ],
  async run(options, files) {
    const { json, open } = options
    if (open && files.length > 1) throw new Error('--open takes one file.')
    const job = { stage: Number(options.stage) as Stage, seeds: parseSeeds(options.seeds) }
    const failures: { code: string; outcome: Outcome }[] = []
    const exitCode = await reportEachFile(files, { json }, async (file, { progress }) => {
      const code = await readCode(file)
      const ending = await runInProcess(code, job, {
        onProgress: ({ phase, passed }) =>
          progress(phase, passed / (job.seeds.to - job.seeds.from + 1)),
      })
      if (ending.type === 'failed') failures.push({ code, outcome: ending })
      return reportOf(ending, job)
    })
    if (open && failures[0] !== undefined) await openFailure(job.stage, failures[0])
    else if (open) printError('No run has failed, so there is nothing to open.')
    return exitCode
  },
}

async function readCode(file: string): Promise<string> {
  if (isAddress(file))
    throw new Error('The code must be in a file. Open a link in the page, and download it there.')
  return withoutFence(await readText(readChunks(file), 1))
}

function reportOf(ending: Ending, job: Job): Report {
  if (ending.type === 'endless') throw new Error(`Seed ${ending.seed}: ${ending.message}`)
  if (ending.type === 'blocked' || ending.type === 'stopped')
    throw new Error('The run was stopped.')
  const verdict = verdictOf(ending)
  if (ending.type === 'limit')
    throw new CannotJudge(ending.line, `${verdict.title}: ${verdict.text}`)
  if (verdict.result === 'error') throw new CannotJudge(verdict.codeLine, verdict.text)
  const { result, title, text } = verdict
  const json = { result, ...job, title, text }
  const lines = verdictLines(verdict)
  if (ending.type !== 'failed' || verdict.result !== 'failed')
    return {
      exitCode: 0,
      lines,
      json: {
        ...json,
        ...(ending.type === 'passed' && { coverage: ending.coverage, notes: ending.notes }),
      },
    }
  const { seed, servers } = ending.schedule
  const { rule, codeLine: line, codeLines, moves, harm } = verdict
  return {
    exitCode: 1,
    lines: [
      ...lines,
      `Seed ${seed}, ${servers} servers. See it with --stage ${job.stage} --seeds ${seed} --open.`,
    ],
    json: {
      ...json,
      rule,
      line,
      lines: codeLines,
      seed,
      servers,
      moves,
      harm,
      trace: ending.trace,
    },
  }
}
