import { commandName } from '../../core/explain/operation-words'
import type { Episode } from './plot/episodes'
import { brokenText, type Violation } from './timeline/mark'
import type { StepWords } from './story-step'

/**
 * Names all rules that are broken at one event. If their reasons make the sentence longer than `maxLength`, only the
 * first is given, which is also that of the alarm.
 */
export function violationWords(
  violations: readonly Violation[],
  episodes: readonly Episode[],
  maxLength: number,
): StepWords {
  const title = brokenText(violations.map(({ invariant }) => invariant))
  const reasons = violations.flatMap((each) => violationReason(each, episodes) ?? [])
  const whole = [`${title}.`, ...reasons].join(' ')
  const sentence = whole.length <= maxLength ? whole : `${title}. ${reasons[0]}`
  return { kind: 'violation', title, sentence }
}

/** A checker knows a command only by its number. The story says which command that is, unless it has only counted it. */
export function violationReason(
  { detail, command }: Pick<Violation, 'detail' | 'command'>,
  episodes: readonly Episode[],
): string | undefined {
  if (command === undefined) return detail
  const id = `${command.client} ${command.serial}`
  const told = episodes.find((each) => each.type === 'command' && each.command.id === id)
  if (told?.type !== 'command') return detail
  const name = commandName(told.command.operation)
  const { before, after } = command
  return `${before}${before === '' ? 'The' : 'the'} command ${name}${after}`
}
