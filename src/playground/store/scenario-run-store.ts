import { createStore } from 'zustand/vanilla'

import type { SteppedScenario, SteppedState } from '../../runtime/scenario/run/stepped-scenario'

/** The scenario that runs or ran last. */
export interface ScenarioRunState {
  /** The text of the scenario that runs. The editor may have another one by now. */
  readonly text: string
  readonly run: SteppedState | null
  /** The scenario under way, which continues while its panel is closed. */
  readonly current: SteppedScenario | null
  /** The branch in which it runs. */
  readonly branch: string | null
  /** Why it stopped, if that is not the fault of a line. */
  readonly problem: string | null
}

export const scenarioRunStore = createStore<ScenarioRunState>(() => ({
  text: '',
  run: null,
  current: null,
  branch: null,
  problem: null,
}))

/**
 * Moves a scenario that is under way in the live branch: by one line, or through all of them. If
 * time went on in any other way, the cluster would no longer be as the scenario expects. Returns
 * false if there is no such scenario.
 */
export function moveScenario(how: 'step' | 'goOn', live: string): boolean {
  if (!isScenarioUnderWay(live)) return false
  scenarioRunStore.getState().current?.[how]()
  return true
}

export function isScenarioUnderWay(live: string): boolean {
  const { run, current, branch } = scenarioRunStore.getState()
  const isUnderWay = run?.status === 'waiting' || run?.status === 'running'
  return current !== null && isUnderWay && branch === live
}

export function stopScenario(): void {
  scenarioRunStore.getState().current?.stop()
  scenarioRunStore.setState({ current: null })
}
