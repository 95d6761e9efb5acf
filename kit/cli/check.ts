import { readHistory } from '../../src/check/formats/read-history'
import { initialClient } from '../../src/check/linearizability/history'
import type { History } from '../../src/check/linearizability/history'
import { checkLinearizability } from '../../src/check/linearizability/linearizability'
import { describeVerdict } from '../../src/check/linearizability/linearizability-words'
import { historyOfRun } from '../../src/debug/sharing/run-history'
import { emptyMap } from '../../src/lib/persistent-map'
import type { Command } from './command'
import { openRun, reportEach } from './input'
import type { Input, Report } from './input'
import { otherBranchOf } from './replay'

export const check: Command = {
  name: 'check',
  about: 'says whether a history, or that of a run, is linearizable',
  files: 'histories or runs',
  options: [],
  run: ({ json }, files) => reportEach(files, { json, reads: ['history', 'run'] }, checkReport),
}

async function checkReport(input: Input): Promise<Report> {
  const contents = await historiesIn(input)
  const report = checkHistories(contents, input)
  const { failure } = contents
  if (failure === undefined) return report
  return { exitCode: 1, lines: [...report.lines, failure], json: { ...report.json, failure } }
}

interface Contents {
  readonly histories: readonly History[]
  readonly complaints: readonly string[]
  /** What the fuzzer found, if it wrote the file. */
  readonly failure?: string | undefined
}

function checkHistories({ histories, complaints }: Contents, input: Input): Report {
  const checked = histories.map((history, i) => {
    const verdict = checkLinearizability(history, undefined, (used) =>
      input.progress('searching', used),
    )
    return {
      verdict,
      sentence: (i === 0 ? '' : 'The other branch: ') + describeVerdict(verdict, history),
    }
  })
  const lines = [...complaints, ...checked.map(({ sentence }) => sentence)]
  const worst = (type: string) => checked.find(({ verdict }) => verdict.type === type)
  const failed = worst('illegal') ?? worst('unknown')
  if (failed !== undefined)
    return {
      exitCode: 1,
      lines,
      json: { ...failed.verdict, sentence: [...complaints, failed.sentence].join(' ') },
    }
  if (complaints.length === 0) {
    const answered = histories.flatMap(answersIn).length
    const said = answered > 0 ? lines : ['Nothing to check: no operation was answered.']
    return { exitCode: 0, lines: said, json: { type: 'linearizable', answered } }
  }
  const sentence = 'Not known: the run could not be replayed as it was recorded.'
  return {
    exitCode: 1,
    lines: [...complaints, sentence],
    json: { type: 'unknown', keys: [], sentence },
  }
}

async function historiesIn(input: Input): Promise<Contents> {
  const { text, kind, progress } = input
  if (kind !== 'run')
    return { histories: [readHistory(text, (done) => progress('reading', done))], complaints: [] }
  const { run, complaints } = await openRun(input)
  const histories = [run, otherBranchOf(run)]
    .filter((branch) => branch !== null)
    .map((branch): History => ({
      initial: emptyMap(),
      operations: historyOfRun(branch, 'counted'),
    }))
  return { histories, complaints, failure: run.failure }
}

function answersIn({ operations }: History): History['operations'] {
  return operations.filter(({ client, response }) => response !== null && client !== initialClient)
}
