import { listed } from '../../core/explain/words'
import { withoutRunIds } from '../../core/explain/phrase'
import type { Episode } from './plot/episodes'
import type { Violation } from './timeline/mark'
import { commandName } from './command-words'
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
  const names = violations.map(({ invariant }) => invariant)
  const title = `${listed(names)} ${names.length === 1 ? 'is' : 'are'} broken`
  const reasons = violations.flatMap(({ invariant, detail }) =>
    detail === undefined ? [] : [withCommandName(withIndexWord(invariant, detail), episodes)],
  )
  const whole = [`${title}.`, ...reasons].join(' ')
  const sentence = whole.length <= maxLength ? whole : `${title}. ${reasons[0]}`
  return { kind: 'violation', title, sentence }
}

/**
 * A detail keeps the text that programs read: `C1.3xzz4x/4 was executed at 6 and at 7.` The story says which command
 * that is, unless it has only counted the command.
 */
function withCommandName(detail: string, episodes: readonly Episode[]): string {
  return detail.replace(
    /(\S+)\/(\d+)/u,
    (id: string, client: string, serial: string, at: number) => {
      const told = episodes.find(
        (each) => each.type === 'command' && each.command.id === `${client} ${serial}`,
      )
      if (told?.type !== 'command') return withoutRunIds(id)
      return `${at === 0 ? 'The' : 'the'} command ${commandName(told.command.operation)}`
    },
  )
}

/** The details of Exactly Once have bare indexes. */
function withIndexWord(invariant: string, detail: string): string {
  return invariant === 'Exactly Once' ? detail.replaceAll(/ at (?=\d)/gu, ' at index ') : detail
}
