import { openSimulatedCluster } from '../../../src/runtime/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../../src/runtime/scenario/language/parse'
import { scenarioHeader } from '../../../src/runtime/scenario/run/first-world'
import { runScenario } from '../../../src/runtime/scenario/run/run'

/** Why the last line of a scenario fails; null if it holds, or the scenario doesn't get there. */
export async function failureOfLastLine(text: string): Promise<string | null> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') return null
  const { failures } = await runScenario(parsed.scenario, openSimulatedCluster(scenarioHeader))
  const last = text.trimEnd().split('\n').length
  return failures.find(({ line }) => line === last)?.sentence ?? null
}
