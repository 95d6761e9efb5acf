import type { RecordedStep } from '../../../runtime/cluster/cluster'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { queueOf } from '../../../runtime/cluster/paused'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import type { ScenarioLine } from '../../../runtime/scenario/language/syntax'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { complaintAbout } from '../../../runtime/scenario/run/observe'
import { startScenario } from '../../../runtime/scenario/run/run'
import type { RunHeader } from '../../../core/world/record'
import { newWorld } from '../../../core/world/new-world'
import type { World } from '../../../core/world/world'

export interface Recording {
  readonly lines: readonly ScenarioLine[]
  readonly header: RunHeader
  readonly first: World
  readonly steps: readonly RecordedStep[]
  /** The step from which the scenario's expectations hold until its end. */
  readonly deciding: RecordedStep
  readonly last: RecordedStep
  /** The sentence of each `say` line, and the event before it. */
  readonly said: readonly { readonly event: number; readonly sentence: string }[]
}

/** Runs a scenario in the simulator. Throws if it has an error, or if an expectation fails. The recording begins at its last `fork`, unless it `endsAtFork`. */
export async function recordScenario(
  text: string,
  { hasPageSession = false, endsAtFork = false } = {},
): Promise<Recording> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw errorOf(parsed.errors)
  const { lines } = parsed.scenario
  const expectations = lines.flatMap(({ statement }) =>
    statement?.type === 'expect' ? statement.expectations : [],
  )
  const cluster = openSimulatedCluster(scenarioHeader)
  const running = startScenario({ lines, hasPageSession }, cluster)
  const steps: RecordedStep[] = []
  let header = scenarioHeader
  let deciding: RecordedStep | undefined
  let said: Recording['said'] = []
  cluster.subscribe((event) => {
    if (event.type === 'world') {
      header = { ...event.world.header, image: event.world }
      steps.length = 0
      said = []
    }
    const observer = running.observer()
    if (event.type !== 'records') return
    steps.push(...event.steps)
    if (observer === null) return
    for (const step of event.steps) {
      const { world } = step.applied
      const observed = { world, queue: queueOf(world), ...observer.observed() }
      const holds = expectations.every((each) => complaintAbout(each, observed) === null)
      deciding = holds ? (deciding ?? step) : undefined
    }
  })
  for (const line of lines) {
    if (endsAtFork && line.statement?.type === 'fork') break
    const { failures } = await running.take(line)
    if (failures.length > 0) throw errorOf(failures)
    if (line.statement?.type === 'say')
      said = [...said, { event: running.world().count, sentence: running.say(line.statement) }]
  }
  const last = steps.at(-1)
  if (last === undefined) throw new Error('Nothing happens in this scenario.')
  return { lines, header, first: newWorld(header), steps, deciding: deciding ?? last, last, said }
}

function errorOf(problems: readonly { readonly line: number; readonly sentence: string }[]): Error {
  return new Error(problems.map(({ line, sentence }) => `Line ${line}: ${sentence}`).join(' '))
}
