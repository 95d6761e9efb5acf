import { RequestError } from '../../../core/lib/request-error'
import { makeRuleDeck } from '../../../playground/debug/rules/rule-deck'
import { ruleNames, ruleWords } from '../../../core/raft/rule-table'
import type { Stores } from '../../parts/stores'
import { openedRules } from '../../playground/debugger/opened-rule'
import { showRun } from '../../playground/sharing/show-run'

/** Shows what breaks without a rule, at the deciding event. */
export async function openRuleRun(name: string, stores: Stores): Promise<void> {
  const rule = ruleNames.find((each) => each.toLowerCase() === name.toLowerCase())
  if (rule === undefined)
    throw new RequestError('This link names no rule. “Rules” in “Settings” lists all of them.')
  const { deck, run } = await makeRuleDeck(rule)
  const branches = await showRun({ type: 'opened', run, complaints: [] }, stores)
  openedRules.set(stores.cluster, { deck, branches, title: ruleWords[rule].text })
}
