import { commandId } from '../../core/server/sent-command'
import type { WrongAnswer } from '../../linearizability/wrong-answers'
import { commandInWords } from './command-words'
import { isStale } from './facts/causes'
import { isRead } from './facts/command-kinds'
import type { EpisodeOf, Episodes } from './plot/episodes'
import type { StoryStep } from './story-step'

/**
 * Tells the wrong answers, in the words of the linearizability check. If a read has a step, that step says so. Any other
 * wrong answer gets a new step at the end of the list. Several in a row share one step, which describes only the first.
 */
export function withWrongAnswers(
  steps: readonly StoryStep[],
  wrong: readonly WrongAnswer[],
  episodes: Episodes,
): readonly StoryStep[] {
  let told = steps
  const byPlace = new Map<number, readonly WrongAnswer[]>()
  for (const answer of wrong) {
    const read = episodes.filter((each) => each.type === 'command').find(isReadOf(answer))
    if (read === undefined) {
      const place = steps.filter(({ event }) => event < answer.event).length
      byPlace.set(place, [...(byPlace.get(place) ?? []), answer])
    } else if (!(isRead(read.command) && isStale(read.command)))
      told = told.map((step) => (step.key === read.key ? asWrong(step, answer) : step))
  }
  return [...told, ...[...byPlace.values()].flatMap(ownStep)]
}

function isReadOf({ client, serial, event, operation }: WrongAnswer) {
  return (episode: EpisodeOf<'command'>): boolean =>
    operation.type === 'get' &&
    episode.event === event &&
    episode.command.id === commandId(client, serial)
}

function asWrong(step: StoryStep, answer: WrongAnswer): StoryStep {
  const sentence = `${verdictOf(answer)}. ${answer.sentence}`
  return { ...step, title: `${step.title}, which is wrong`, sentence }
}

function ownStep([first, ...later]: readonly WrongAnswer[]): readonly StoryStep[] {
  if (first === undefined) return []
  const { event } = first
  const title = verdictOf(first)
  const more = later.length === 0 ? '' : ' Later replies are wrong too.'
  const sentence = `${title}. ${first.sentence}${more}`
  return [{ key: `wrong answer ${event}`, kind: 'outcome', from: event, event, title, sentence }]
}

function verdictOf({ operation }: WrongAnswer): string {
  return `The reply to ${commandInWords(operation)} is wrong`
}
