import type { Rules } from '../../../core/raft/index'
import { worldHash } from '../../../core/world/hash'
import { defaultView, type SharedRun } from '../../../runtime/recording/shared-run'
import { ruleScenarios } from '../../../runtime/scenario/rules/rule-scenarios'
import { recordScenario } from './record-scenario'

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
    ...defaultView,
  }
  return {
    run,
    off: { sentence: off.said.at(-1)?.sentence ?? '', event: off.deciding.event },
    on: { sentence: on.said.at(-1)?.sentence ?? '', event: on.last.event },
  }
}
