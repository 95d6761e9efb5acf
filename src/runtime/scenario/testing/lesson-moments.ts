import { openSimulatedCluster } from '../../cluster/simulated/simulated-cluster'
import type { World } from '../../../core/world/world'
import type { Scenario } from '../language/syntax'
import { scenarioHeader } from '../run/first-world'
import { startScenario } from '../run/start-scenario'

/** Plays a lesson line by line, without a deck, and returns the world at each of its first `count` steps. */
export async function lessonMoments(scenario: Scenario, count = Infinity): Promise<World[]> {
  const run = startScenario(scenario, openSimulatedCluster(scenarioHeader))
  const worlds: World[] = []
  for (const line of scenario.lines) {
    const [failure] = (await run.take(line)).failures
    if (failure !== undefined) throw new Error(`Line ${failure.line}: ${failure.sentence}`)
    if (line.statement?.type === 'say') worlds.push(run.world())
    if (worlds.length >= count) break
  }
  run.end()
  return worlds
}
