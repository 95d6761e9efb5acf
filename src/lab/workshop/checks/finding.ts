import type { RuleName } from '../../judge/traces/verdict'
import type { Entry } from '../server/learner-values'
import { commandName } from '../server/literal'
import type { Effect, Stack, Step } from '../server/step'

/** Something that happens in a step, in a sentence without its full stop. */
export interface Incident {
  readonly step: Step
  readonly text: string
}

/** A step that breaks a rule. */
export interface Finding extends Incident {
  readonly rule: RuleName
  readonly clue: Clue
  /** The step only stands for a run whose cause is not known. */
  readonly isUnlocated?: true
  /** What has shown it to be a mistake, or has followed at once. */
  readonly consequence?: Incident
}

/** What in a step is wrong. `job/suspect-lines.ts` finds the lines of code for it. */
export interface Clue {
  /** A variable that has changed wrongly, or should have changed. */
  readonly variable?: string | undefined
  readonly effect?: Effect | undefined
  /** Matches further lines that bear on it, if they ran. */
  readonly pattern?: RegExp
  /** Something is left undone, so an early `return` is suspect. */
  readonly isOmission?: true
  /** A line that is known to be at fault, and its callers. */
  readonly stack?: Stack
  /** The entry that it is about. */
  readonly index?: number
}

/** `text` lacks its subject, which is the server. */
export function accuse(step: Step, rule: RuleName, text: string, clue: Clue): Finding {
  return { step, rule, text: `${step.move.server} ${text}`, clue }
}

/** The clue for a wrong field of a message. */
export function fieldClue(effect: Effect, field: string): Clue {
  return { effect, pattern: new RegExp(`(?<![.\\w])${field}\\s*(:|=(?!=))`) }
}

/** `x=5 of term 2` */
export function entryName(entry: Entry | undefined): string {
  if (entry === undefined) return 'nothing'
  if (entry.command == null) return `an entry of term ${entry.term} with no command`
  return `${commandName(entry.command)} of term ${entry.term}`
}
