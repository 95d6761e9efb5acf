import type { RecordedStep } from '../../../runtime/cluster/cluster'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { queueOf } from '../../../runtime/cluster/paused'
import type { Rules } from '../../../core/raft/index'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { ruleScenarios } from '../../../runtime/scenario/rules/rule-scenarios'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { complaintAbout } from '../../../runtime/scenario/run/observe'
import { startScenario } from '../../../runtime/scenario/run/run'
import { worldHash } from '../../../core/world/hash'
import type { RunHeader } from '../../../core/world/record'
import type { SharedRun } from '../../../runtime/recording/shared-run'

/** What came of a rule's scenario, and the event that shows it. */
export interface RuleOutcome {
  readonly sentence: string
  readonly event: number
}

interface RuleRun {
  /** The run with the rule. The branch beside it forks where the rule is switched off, and is shown. */
  readonly run: SharedRun
  readonly off: RuleOutcome
  readonly on: RuleOutcome
}

/** Records a rule's scenario in the simulator, without the rule and with it. Throws if an expectation fails. */
export async function recordRuleRun(rule: keyof Rules): Promise<RuleRun> {
  const scenarios = ruleScenarios(rule)
  const off = await recordScenario(scenarios.off)
  const on = await recordScenario(scenarios.on)
  const parting = off.steps.findIndex(({ applied }) => !applied.world.rules[rule])
  const run: SharedRun = {
    header: { ...on.header, run: `rule-${rule}` },
    records: on.steps.map(({ record }) => record),
    stood: [],
    name: 'rule on',
    beside: {
      name: 'rule off',
      parting,
      records: off.steps.slice(parting).map(({ record }) => record),
      stood: [],
      isShown: true,
      isFirst: true,
      hash: worldHash(on.last.applied.world),
    },
    moment: off.deciding.event,
    hash: worldHash(off.deciding.applied.world),
    selection: null,
    stage: 'ring',
    breakpoints: [],
  }
  return {
    run,
    off: { sentence: off.sentence, event: off.deciding.event },
    on: { sentence: on.sentence, event: on.last.event },
  }
}

interface Recording {
  readonly header: RunHeader
  readonly steps: readonly RecordedStep[]
  /** The step from which the scenario's expectations hold until its end. */
  readonly deciding: RecordedStep
  readonly last: RecordedStep
  readonly sentence: string
}

async function recordScenario(text: string): Promise<Recording> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw errorOf(parsed.errors)
  const { lines } = parsed.scenario
  const expectations = lines.flatMap(({ statement }) =>
    statement?.type === 'expect' ? statement.expectations : [],
  )
  const cluster = openSimulatedCluster(scenarioHeader)
  const running = startScenario(parsed.scenario, cluster)
  const steps: RecordedStep[] = []
  let header = scenarioHeader
  let deciding: RecordedStep | undefined
  let sentence = ''
  cluster.subscribe((event) => {
    if (event.type === 'world') {
      header = { ...event.world.header, image: event.world }
      steps.length = 0
    }
    const observer = running.observer()
    if (event.type !== 'records' || observer === null) return
    for (const step of event.steps) {
      steps.push(step)
      const { world } = step.applied
      const observed = { world, queue: queueOf(world), ...observer.observed() }
      const holds = expectations.every((each) => complaintAbout(each, observed) === null)
      deciding = holds ? (deciding ?? step) : undefined
    }
  })
  for (const line of lines) {
    const { failures } = await running.take(line)
    if (failures.length > 0) throw errorOf(failures)
    if (line.statement?.type === 'say') sentence = running.say(line.statement)
  }
  const last = steps.at(-1)
  if (last === undefined) throw new Error('Nothing happens in this scenario.')
  return { header, steps, deciding: deciding ?? last, last, sentence }
}

function errorOf(problems: readonly { readonly line: number; readonly sentence: string }[]): Error {
  return new Error(problems.map(({ line, sentence }) => `Line ${line}: ${sentence}`).join(' '))
}
