import type { Rules } from '../../../core/raft/index'

const files = import.meta.glob<string>('./*.raft', {
  query: '?raw',
  import: 'default',
  eager: true,
})

/** Scenarios with the same moves. */
interface RuleScenarios {
  /** Without the rule. Ends with an `expect` and a `say` about the damage. */
  readonly off: string
  /** With the rule, and an `expect` and a `say` about that outcome. */
  readonly on: string
  /** Without the rule, but the last line expects the outcome with it, and so fails. */
  readonly mutant: string
}

/**
 * What goes wrong without a rule, and what happens with it. The file `RULE.raft` is the first scenario. The second one
 * lacks the line `opt RULE=false`, and takes its outcome from the comments that begin with `# with the rule:`.
 */
export function ruleScenarios(rule: keyof Rules): RuleScenarios {
  const off = files[`./${rule}.raft`]
  if (off === undefined) throw new Error(`The rule ${rule} has no scenario.`)
  const safe = off.replaceAll(/^(expect|say) .*$/gmu, '').replaceAll(/^# with the rule: /gmu, '')
  return {
    off,
    on: safe.replace(`opt ${rule}=false`, ''),
    mutant: safe.replace(/^say .*$/mu, '').trimEnd(),
  }
}
