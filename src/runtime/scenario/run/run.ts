import type { Cluster } from '../../cluster/cluster'
import type { ScenarioError } from '../language/reading'
import { lineWith, type Scenario, type ScenarioLine } from '../language/syntax'
import { isDeclaration, startScenario, type ShowEvent, type TakenLine } from './start-scenario'
import { transcriptOf, type TranscriptLine } from './transcript'

/** The result of a scenario. */
export interface ScenarioRun {
  /** Each line with its effects. */
  readonly transcript: readonly TranscriptLine[]
  /** The expectations that do not hold, or a line that cannot be carried out. */
  readonly failures: readonly ScenarioError[]
  /** Whether all lines could be carried out. */
  readonly isWhole: boolean
}

/** Controls the pace of a scenario, and is told about each line. */
export interface ScenarioGate {
  /** Awaited before each line; false ends the run. */
  before(line: ScenarioLine): Promise<boolean>
  after(line: ScenarioLine, taken: TakenLine & { readonly transcript: TranscriptLine }): void
}

/**
 * Runs a scenario on any cluster whose time can be paused. Each request is finished before the
 * next one. Expectations that fail are collected; a line that cannot be carried out ends the run.
 */
export async function runScenario(
  scenario: Scenario,
  cluster: Cluster,
  gate?: ScenarioGate,
  showEvent?: ShowEvent,
): Promise<ScenarioRun> {
  const failures: ScenarioError[] = []
  const transcript: TranscriptLine[] = []
  const running = startScenario(scenario, cluster, showEvent)
  try {
    for (const line of linesToRun(scenario)) {
      if ((await gate?.before(line)) === false) return { transcript, failures, isWhole: false }
      const taken = await running.take(line)
      const told = transcriptOf(line, taken.steps)
      transcript.push(told)
      failures.push(...taken.failures)
      gate?.after(line, { ...taken, transcript: told })
      if (taken.isEnd) return { transcript, failures, isWhole: false }
    }
    return { transcript, failures, isWhole: true }
  } finally {
    running.end()
  }
}

/** A scenario that only declares a cluster gets a `ready`, or the cluster would never be loaded. */
function linesToRun({ lines }: Scenario): readonly ScenarioLine[] {
  if (lines.some(({ statement }) => statement !== null && !isDeclaration(statement))) return lines
  return [...lines, lineWith({ type: 'ready' }, lines.length)]
}
