import { createStore } from 'zustand/vanilla'

import type { RuleOutcome } from '../debug/rules/rule-run'

/** The two branches that show what a rule protects. */
export interface OpenedRuleRun {
  /** The rule in words. */
  readonly title: string
  readonly off: RuleOutcome & { readonly branch: string }
  readonly on: RuleOutcome & { readonly branch: string }
}

/** The runs that this page has opened, by the id of the branch with the rule. */
export const ruleRunStore = createStore<Readonly<Record<string, OpenedRuleRun>>>(() => ({}))
