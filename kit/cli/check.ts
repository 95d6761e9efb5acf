import { Option } from 'commander'

import { readHistory } from '../../src/linearizability/history-formats/read-history'
import {
  countCalls,
  describeCalls,
  explainKeys,
  headlineOf,
  isAnswered,
  keysToBlame,
  searchKeys,
  sentenceWithAdvice,
} from '../../src/linearizability/explain-history'
import type { History } from '../../src/linearizability/history'
import { historyOfRun } from '../../src/playground/sharing/run-history'
import type { SharedRun } from '../../src/runtime/recording/shared-run'
import { CannotJudge } from '../../src/core/lib/cannot-judge'
import { emptyMap } from '../../src/core/lib/persistent-map'
import { printable } from '../../src/core/lib/printable'
import type { Command } from './command'
import { missingHash, openRun, reportEach, type Input, type Report } from './input'
import { hasRoomToSearch, isHeapFull, needsMoreMemory } from './memory'
import { otherBranchOf } from './replay'

export const initialOption = new Option(
  '--initial <value>',
  'the first value of every key of a history (default: absent)',
)

export const check: Command<{ initial?: string }> = {
  name: 'check',
  about: 'says whether a history, or that of a run, is linearizable',
  files: 'histories or runs',
  options: [initialOption],
  run: ({ json, initial }, files) =>
    reportEach(files, { json, reads: ['history', 'run'] }, (input) => checkReport(input, initial)),
}

async function checkReport(input: Input, initial: string | undefined): Promise<Report> {
  const history = historyIn(input, initial)
  if (history !== null) return checkHistory(history, '', input)
  const { run, complaints, lacksHash } = await openRun(input)
  const report = checkBranches(
    run,
    complaints.map((each) => printable(each)),
    input,
  )
  // What the fuzzer found, if it wrote the file.
  const failure = run.failure && printable(run.failure, Infinity)
  if (lacksHash && failure === undefined && report.exitCode === 0) throw missingHash()
  if (failure === undefined) return report
  return { exitCode: 1, lines: [...report.lines, failure], json: { ...report.json, failure } }
}

function checkBranches(run: SharedRun, complaints: readonly string[], input: Input): Report {
  const histories = [run, otherBranchOf(run)]
    .filter((branch) => branch !== null)
    .map((branch): History => ({
      initial: emptyMap(),
      operations: historyOfRun(branch, 'counted'),
    }))
  const reports = histories.map((history, i) =>
    checkHistory(history, i === 0 ? '' : 'The other branch: ', input),
  )
  const [worst] = precedence.flatMap((type) => reports.filter(({ json }) => json.type === type))
  if (worst !== undefined && (complaints.length === 0 || worst.exitCode === 1)) {
    const lines = [worst, ...reports.filter((each) => each !== worst)].flatMap((each) => each.lines)
    const sentence = [worst.json.sentence, ...complaints].join(' ')
    return { ...worst, lines: [...lines, ...complaints], json: { ...worst.json, sentence } }
  }
  const sentence = 'Not known: the run could not be replayed as it was recorded.'
  return {
    exitCode: 1,
    lines: [sentence, ...complaints],
    json: { type: 'unknown', keys: [], sentence, assumes: [] },
  }
}

const precedence = ['illegal', 'unknown', 'linearizable', 'empty'] as const
const exitCodes = { linearizable: 0, illegal: 1, unknown: 1, empty: 2 } as const

function checkHistory(
  history: History,
  prefix: string,
  { progress }: Input,
): Report & { readonly json: { readonly type: string; readonly sentence: string } } {
  if (!hasRoomToSearch(history)) throw tooLarge()
  const results = searchKeys(history, (used) => progress('searching', used))
  const explained = explainKeys(history, results)
  const { verdict: type, notes = [], assumes = [], hole, gap } = explained
  const sentence = prefix + sentenceWithAdvice(explained, 'commandLine')
  const { length: answered } = history.operations.filter(isAnswered)
  const wrong = keysToBlame(history, results)
  const keys = type === 'illegal' ? wrong.map(({ key }) => key) : results.undecided
  const counts = countCalls(history)
  const json = { type, ...wrong[0], keys, answered, counts, sentence, assumes, hole, gap, notes }
  const scope = history.failed === undefined ? ' This format leaves out refused calls.' : ''
  const lines = [headlineOf(explained) + sentence, ...notes, `${describeCalls(history)}.${scope}`]
  return { exitCode: gap === undefined ? exitCodes[type] : 2, lines, json }
}

/** Null if the input is a run. */
export function historyIn(
  { text, kind, progress }: Input,
  initial: string | undefined,
): History | null {
  if (kind !== 'run')
    return readHistory(text, {
      initial,
      onProgress(done) {
        if (isHeapFull()) throw tooLarge()
        progress('reading', done)
      },
    })
  if (initial !== undefined)
    throw new Error('A run has its own first values. --initial is for histories.')
  return null
}

const tooLarge = (): CannotJudge =>
  new CannotJudge(null, `This history ${needsMoreMemory()} Or split the history by key.`)
