import { RequestError } from '../../../core/lib/request-error'
import { recordRuleRun } from '../../../playground/debug/rules/rule-run'
import { ruleRunStore } from '../../../playground/store/rule-run-store'
import { stopScenario } from '../../../playground/store/scenario-run-store'
import { ruleNames, ruleWords } from '../../../core/raft/rule-table'
import type { Stores } from '../../parts/stores'

/** Shows what breaks without a rule, at the deciding event. */
export async function openRuleRun(name: string, { cluster, viewStore }: Stores): Promise<void> {
  const rule = ruleNames.find((each) => each.toLowerCase() === name.toLowerCase())
  if (rule === undefined)
    throw new RequestError('This link names no rule. “Rules” in “Settings” lists all of them.')
  const { run, off, on } = await recordRuleRun(rule)
  stopScenario()
  const { branch, beside } = await cluster.open(run)
  if (beside === null) throw new Error('a rule’s run has two branches')
  const title = ruleWords[rule].text
  ruleRunStore.setState({
    [branch]: { title, off: { ...off, branch: beside }, on: { ...on, branch } },
  })
  viewStore.setState({
    stage: 'ring',
    selection: null,
    compared: null,
  })
}
