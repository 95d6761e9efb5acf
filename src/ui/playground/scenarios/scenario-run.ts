import type { Debugger } from '../../../playground/debug/debugger'
import { openRecording } from '../../../playground/debug/open-recording'
import type { Scenario } from '../../../runtime/scenario/language/syntax'
import { startSteppedScenario } from '../../../runtime/scenario/run/stepped-scenario'
import {
  moveScenario,
  scenarioRunStore,
  stopScenario,
} from '../../../playground/store/scenario-run-store'
import { problemText } from '../../parts/use-request'
import { runOutTimer } from '../../picture/stage/server/timer-run-out'

/** Continues the paused run, or starts a new one that pauses after its first line or runs to the end. */
export function runScenarioHere(
  how: 'step' | 'run',
  scenario: { readonly parsed: Scenario; readonly text: string },
  cluster: Debugger,
): void {
  if (moveScenario(how === 'step' ? 'step' : 'goOn', cluster.state().live)) return
  scenarioRunStore.setState({ text: scenario.text, run: null, problem: null })
  const current = startSteppedScenario({
    scenario: scenario.parsed,
    // A line may take many requests. If the user looks back meanwhile, they must not go to the past.
    cluster: { ...cluster, request: cluster.requestLive },
    isFree: how === 'run',
    prepare: async () => {
      if (cluster.state().moment !== null) await cluster.backToPresent()
      const next = scenarioRunStore.getState().run?.next
      const statement = scenario.parsed.lines.find(({ number }) => number === next)?.statement
      if (how === 'step' && statement?.type === 'timeout')
        await Promise.all(statement.servers.map((server) => runOutTimer(server)))
    },
    showEvent: async (recording, { count }) =>
      cluster.goTo(count, await openRecording(cluster, recording)),
    told: (state) => scenarioRunStore.setState({ run: state, branch: cluster.state().live }),
    onError: (error) => scenarioRunStore.setState({ run: null, problem: problemText(error) }),
  })
  scenarioRunStore.setState({ current })
}

/** Removes the results of the last run. */
export function clearScenarioRun(): void {
  stopScenario()
  scenarioRunStore.setState({ text: '', run: null, problem: null })
}
