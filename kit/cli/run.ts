import { Option } from 'commander'

import { count } from '../../src/core/explain/words'
import { printable } from '../../src/core/lib/printable'
import type { Violation } from '../../src/core/invariants/checker'
import { openSimulatedCluster } from '../../src/runtime/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../src/runtime/scenario/language/parse'
import { wordsOf } from '../../src/runtime/scenario/language/print'
import type { ScenarioError } from '../../src/runtime/scenario/language/reading'
import type { Scenario, ScenarioLine } from '../../src/runtime/scenario/language/syntax'
import { goalOf } from '../../src/deck/lesson'
import { mistakesInText } from '../../src/course/lesson/mistakes'
import { progressIn } from '../../src/course/lesson/puzzle'
import { scenarioHeader } from '../../src/runtime/scenario/run/first-world'
import { runScenario, type ScenarioRun } from '../../src/runtime/scenario/run/run'
import {
  transcriptOf,
  transcriptText,
  type TranscriptLine,
} from '../../src/runtime/scenario/run/transcript'
import { evaluatePredicate } from '../../src/core/world/predicate/predicate-holds'
import type { RunHeader, WorldRecord } from '../../src/core/world/record'
import type { RecordedStep } from '../../src/core/world/recorded-step'
import type { World } from '../../src/core/world/world'
import type { Command } from './command'
import { reportEach, type Input, type Report } from './input'
import { print } from './output'
import { checkRun, replayReport } from './replay'

export const run: Command<{ verbose?: true }> = {
  name: 'run',
  about: 'runs scenarios, and says which expectations fail',
  files: 'scenarios or runs',
  options: [new Option('--verbose', 'also print bookkeeping, such as time and disk writes')],
  async run({ json, verbose = false }, files) {
    const reports: ScenarioReport[] = []
    const exitCode = await reportEach(
      files,
      { json, isAlwaysList: true, reads: ['scenario', 'run', 'empty'] },
      async (input) => {
        const isRecorded = input.kind === 'run' || /^\s*[{<]/.test(input.text)
        const report = await (isRecorded ? replayReport(input) : scenarioReport(input, verbose))
        reports.push(report)
        return report
      },
    )
    const failed = files.length - reports.filter((each) => each.exitCode === 0).length
    const total =
      failed > 0
        ? `Failed: ${failed} of ${files.length} files.`
        : `Done: none of ${files.length} files failed.`
    const closing = files.length > 1 ? total : reports[0]?.verdict
    if (!json && closing !== undefined) print(`\n${closing}`)
    return exitCode
  },
}

interface ScenarioReport extends Report {
  /** The first line, if a transcript follows it. */
  readonly verdict?: string
}

async function scenarioReport(input: Input, isVerbose: boolean): Promise<ScenarioReport> {
  const parsed = parseScenario(input.text)
  const located = ({ line, column, sentence }: ScenarioError) =>
    `${input.name}:${line}:${column}: ${sentence}`
  if (parsed.type === 'bad') {
    const json = { transcript: [], failures: parsed.errors, violations: [] }
    return { exitCode: 1, lines: [], errors: parsed.errors.map(located), json }
  }
  const outcome = await runChecked(parsed.scenario, input)
  const { transcript, shortTranscript, failures, violations } = outcome
  const verdict = printable(verdictOf(parsed.scenario, outcome), Infinity)
  return {
    // Scenarios break invariants on purpose, so only mistakes, expectations and goals decide the exit code.
    exitCode: failures.length > 0 ? 1 : 0,
    verdict,
    lines: [
      verdict,
      '',
      transcriptText(isVerbose ? transcript : shortTranscript),
      ...violations.map((each) => `# This scenario breaks ${each.invariant}: ${each.detail}`),
    ],
    errors: failures.map(located),
    json: { transcript, failures, violations },
  }
}

function verdictOf(scenario: Scenario, { failures, violations }: Outcome): string {
  const [first, ...others] = failures
  if (first !== undefined) {
    const more = others.length > 0 ? ` (${count(others.length, 'more failure')})` : ''
    return `Failed at line ${first.line}: ${unmetExpectation(scenario, first)}${first.sentence}${more}`
  }
  const { length } = scenario.lines.flatMap(({ statement }) =>
    statement?.type === 'expect' ? statement.expectations : [],
  )
  const met = [
    ...(length > 0 ? [`${count(length, 'expectation is', 'expectations are')} met`] : []),
    ...(goalOf(scenario) === null ? [] : ['the goal is reached']),
  ]
  const result =
    met.length > 0 ? `Passed: ${met.join(', and ')}.` : 'Done: the scenario has no expectations.'
  const broken = violations.map(({ invariant }) => invariant).join(', ')
  return broken === '' ? result : `${result} The run breaks ${broken}.`
}

/** A sentence that names the expectation of a failure, with a space after it. Empty for any other failure. */
function unmetExpectation({ lines }: Scenario, { line, column }: ScenarioError): string {
  const { statement, columns = [] } = lines.find(({ number }) => number === line) ?? {}
  const at = columns.indexOf(column)
  return statement?.type === 'expect' && at > 0 ? `${wordsOf(statement)[at]} is not met. ` : ''
}

interface Outcome extends Pick<ScenarioRun, 'transcript' | 'failures'> {
  /** The transcript without bookkeeping. */
  readonly shortTranscript: readonly TranscriptLine[]
  /** Each invariant that broke in any of its forks, whether or not a line asks for it. */
  readonly violations: readonly Violation[]
}

async function runChecked(scenario: Scenario, input: Input): Promise<Outcome> {
  const cluster = openSimulatedCluster(scenarioHeader)
  const forks: { readonly header: RunHeader; readonly records: WorldRecord[] }[] = []
  let world: World | null = null
  // A puzzle's solution begins after the first `say` line.
  const firstSay = scenario.lines.find(({ statement }) => statement?.type === 'say')
  let solution: Solution | null = null
  cluster.subscribe((event) => {
    if (event.type === 'world' || event.type === 'records') world = event.world
    if (event.type === 'records') solution?.steps.push(...event.steps)
    if (event.type === 'world')
      forks.push({ header: { ...event.world.header, image: event.world }, records: [] })
    if (event.type === 'records')
      forks.at(-1)?.records.push(...event.steps.map(({ record }) => record))
  })
  const shortTranscript: TranscriptLine[] = []
  const result = await runScenario(scenario, cluster, {
    before: async () => true,
    after(line, { steps }) {
      shortTranscript.push(withoutBookkeeping(line, steps))
      input.progress('running', line.number / scenario.lines.length)
      if (line === firstSay && world !== null) solution = { start: world, steps: [] }
    },
  })
  const missed = result.isWhole ? missedGoal(scenario, solution) : []
  const violations = forks
    .flatMap((fork) => checkRun({ ...fork, stood: [] }, input).violations)
    .filter((each, i, all) => all.findIndex(({ invariant }) => invariant === each.invariant) === i)
  const failures = [...mistakesInText(scenario), ...result.failures, ...missed]
  return { ...result, shortTranscript, failures, violations }
}

/** The messages that a step of bookkeeping sends are kept. They follow the step's own sentence. */
function withoutBookkeeping(line: ScenarioLine, steps: readonly RecordedStep[]): TranscriptLine {
  const followed = steps.flatMap((step) =>
    transcriptOf(line, [step]).followed.slice(isBookkeeping(step) ? 1 : 0),
  )
  return { ...transcriptOf(line, []), followed }
}

const bookkeepingInputs = new Set(['links', 'configure', 'stored', 'restartTimers', 'wake'])

function isBookkeeping({ record, applied }: RecordedStep): boolean {
  if (record.type !== 'step') return record.type === 'advance'
  const { decisions, sent, lost, world } = applied
  if (world.servers[record.server]?.failure != null) return false
  if (!record.inputs.every(({ type }) => bookkeepingInputs.has(type))) return false
  // Heartbeats are sent without a decision.
  if (decisions.length === 0) return sent.length + lost.length === 0
  return decisions.every(({ type }) => type === 'stored' || type === 'timersRestarted')
}

interface Solution {
  readonly start: World
  readonly steps: RecordedStep[]
}

/** Judges a puzzle's solution as the page judges a learner's moves. */
function missedGoal(scenario: Scenario, solution: Solution | null): readonly ScenarioError[] {
  const goal = goalOf(scenario)
  const line = scenario.lines.findLast(({ statement }) => statement?.type === 'goal')?.number
  if (goal === null || line === undefined) return []
  const failure = (sentence: string) => [{ line, column: 1, sentence }]
  if (solution === null) return failure('A puzzle needs a `say` line before its solution.')
  const { isReached, lost } = progressIn(goal, solution.start, solution.steps)
  const needsNoMove =
    solution.steps.length === 0 && evaluatePredicate(goal.condition, solution.start).holds
  if (isReached || needsNoMove) return []
  return failure(`The solution does not reach the goal "${goal.text}". ${lost ?? ''}`.trim())
}
