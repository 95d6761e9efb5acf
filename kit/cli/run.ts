import type { Violation } from '../../src/core/invariants/checker'
import { openSimulatedCluster } from '../../src/runtime/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../src/runtime/scenario/language/parse'
import type { Scenario } from '../../src/runtime/scenario/language/syntax'
import { goalOf } from '../../src/course/lesson/lesson'
import { progressIn } from '../../src/course/lesson/puzzle'
import { scenarioHeader } from '../../src/runtime/scenario/run/first-world'
import {
  runScenario,
  type ScenarioFailure,
  type ScenarioRun,
} from '../../src/runtime/scenario/run/run'
import { transcriptText } from '../../src/runtime/scenario/run/transcript'
import { evaluatePredicate } from '../../src/core/world/predicate/predicate-holds'
import type { RunHeader, WorldRecord } from '../../src/core/world/record'
import type { RecordedStep } from '../../src/core/world/recorded-step'
import type { World } from '../../src/core/world/world'
import type { Command } from './command'
import { reportEach, type Input } from './input'
import { checkRun, replayReport } from './replay'

export const run: Command = {
  name: 'run',
  about: 'runs scenarios, and says which expectations fail',
  files: 'scenarios or runs',
  options: [],
  run: ({ json }, files) =>
    reportEach(
      files,
      { json, isAlwaysList: true, reads: ['scenario', 'run', 'empty'] },
      async (input) => {
        if (input.kind === 'run' || /^\s*[{<]/.test(input.text)) return replayReport(input)
        const { transcript, failures, violations } = await runText(input)
        // Scenarios break invariants on purpose, so only expectations and goals decide the exit code.
        const notes = violations.map(
          ({ invariant, detail }) => `# This scenario breaks ${invariant}: ${detail}`,
        )
        return {
          exitCode: failures.length > 0 ? 1 : 0,
          lines: transcript.length > 0 ? [transcriptText(transcript), ...notes] : [],
          errors: failures.map(
            ({ line, column, sentence }) => `${input.name}:${line}:${column}: ${sentence}`,
          ),
          json: { transcript, failures, violations },
        }
      },
    ),
}

interface Outcome extends Pick<ScenarioRun, 'transcript' | 'failures'> {
  /** Each invariant that broke in any of its forks, whether or not a line asks for it. */
  readonly violations: readonly Violation[]
}

async function runText(input: Input): Promise<Outcome> {
  const parsed = parseScenario(input.text)
  if (parsed.type === 'bad') return { transcript: [], failures: parsed.errors, violations: [] }
  const { scenario } = parsed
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
  const result = await runScenario(scenario, cluster, {
    before: async () => true,
    after(line) {
      input.progress('running', line.number / scenario.lines.length)
      if (line === firstSay && world !== null) solution = { start: world, steps: [] }
    },
  })
  const missed = result.isWhole ? missedGoal(scenario, solution) : []
  const violations = forks
    .flatMap((fork) => checkRun({ ...fork, stood: [] }, input).violations)
    .filter((each, i, all) => all.findIndex(({ invariant }) => invariant === each.invariant) === i)
  return { ...result, failures: [...result.failures, ...missed], violations }
}

interface Solution {
  readonly start: World
  readonly steps: RecordedStep[]
}

/** Judges a puzzle's solution as the page judges a learner's moves. */
function missedGoal(scenario: Scenario, solution: Solution | null): readonly ScenarioFailure[] {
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
