import type { Violation } from '../../src/check/checker'
import { openSimulatedCluster } from '../../src/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../src/scenario/language/parse'
import { scenarioHeader } from '../../src/scenario/run/first-world'
import { runScenario } from '../../src/scenario/run/run'
import type { ScenarioRun } from '../../src/scenario/run/run'
import { transcriptText } from '../../src/scenario/run/transcript'
import type { RunHeader, WorldRecord } from '../../src/world/record'
import type { Command } from './command'
import { reportEach } from './input'
import type { Input } from './input'
import { judgeRun, replayReport } from './replay'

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
        // Scenarios break invariants on purpose, so only expectations decide the exit code.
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
  const cluster = openSimulatedCluster(scenarioHeader)
  const forks: { readonly header: RunHeader; readonly records: WorldRecord[] }[] = []
  cluster.subscribe((event) => {
    if (event.type === 'world')
      forks.push({ header: { ...event.world.header, image: event.world }, records: [] })
    if (event.type === 'records')
      forks.at(-1)?.records.push(...event.steps.map(({ record }) => record))
  })
  const result = await runScenario(parsed.scenario, cluster, {
    before: async () => true,
    after: ({ number }) => input.progress('running', number / parsed.scenario.lines.length),
  })
  const violations = forks
    .flatMap((fork) => judgeRun({ ...fork, stood: [] }, input).violations)
    .filter((each, i, all) => all.findIndex(({ invariant }) => invariant === each.invariant) === i)
  return { ...result, violations }
}
