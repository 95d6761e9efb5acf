import { mistakesInText, unaskedQuestions } from '../../../course/lesson/mistakes'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import type { ScenarioError } from '../../../runtime/scenario/language/reading'
import type { Scenario } from '../../../runtime/scenario/language/syntax'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'

/** Everything that an author must mend before students get the lesson. It plays all steps in the simulator. */
export async function mistakesInLesson(
  scenario: Scenario,
  signal?: AbortSignal,
): Promise<readonly ScenarioError[]> {
  const { failures } = await runScenario(scenario, openSimulatedCluster(scenarioHeader), {
    before: async () => signal?.aborted !== true,
    after() {},
  })
  const mistakes = [...mistakesInText(scenario), ...unaskedQuestions(scenario), ...failures]
  return mistakes.toSorted((a, b) => a.line - b.line)
}
