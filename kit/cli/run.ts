import { openSimulatedCluster } from '../../src/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../src/scenario/language/parse'
import { scenarioHeader } from '../../src/scenario/run/first-world'
import { runScenario } from '../../src/scenario/run/run'
import type { ScenarioRun } from '../../src/scenario/run/run'
import { transcriptText } from '../../src/scenario/run/transcript'
import type { Command } from './command'
import { reportEach } from './input'
import type { Input } from './input'
import { replayReport } from './replay'

export const run: Command = {
  name: 'run',
  about: 'runs scenarios, and says which expectations fail',
  files: 'scenarios or runs',
  options: [],
  run: ({ json }, files) =>
    reportEach(files, { json, isAlwaysList: true }, async (input) => {
      if (/^\s*([{<]|#\/run\?)/.test(input.text)) return replayReport(input)
      const { transcript, failures } = await runText(input)
      return {
        exitCode: failures.length > 0 ? 1 : 0,
        lines: transcript.length > 0 ? [transcriptText(transcript)] : [],
        errors: failures.map(
          ({ line, column, sentence }) => `${input.name}:${line}:${column}: ${sentence}`,
        ),
        json: { transcript, failures },
      }
    }),
}

async function runText({
  text,
  progress,
}: Input): Promise<Pick<ScenarioRun, 'transcript' | 'failures'>> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') return { transcript: [], failures: parsed.errors }
  return runScenario(parsed.scenario, openSimulatedCluster(scenarioHeader), {
    before: async () => true,
    after: ({ number }) => progress('running', number / parsed.scenario.lines.length),
  })
}
