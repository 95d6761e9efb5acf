import type { StoryStep, Words } from './story-step'
import type { MistakeMark } from './timeline/mark'

/** Tells a mistake in the step of its moment, or else in a step of its own. */
export function withMistake(
  steps: readonly StoryStep[],
  { event, decision, isWrong, reason }: MistakeMark,
): readonly StoryStep[] {
  const { length: place } = steps.filter((step) => step.event < event)
  const next = steps[place]
  const substeps = next?.substeps?.filter((each) => each.event !== event) ?? []
  const [act = ''] = decision.split(/[:.]/u)
  if (next?.event === event) {
    const isOnlyViolation = next.kind === 'violation' && !next.title.includes(';')
    const title = isOnlyViolation ? `${act}; ${next.title}` : next.title
    const words = wordsAround(title, next.sentence, reason)
    const marks = { isMistake: true, isUnderWay: false, whyEvent: event }
    return steps.with(place, { ...next, ...words, ...marks, substeps })
  }
  const words = isWrong
    ? { title: `The mistake: ${act}`, sentence: `The mistake: ${decision} ${reason}` }
    : wordsAround(act, decision, reason)
  const own: StoryStep = {
    key: `mistake ${event}`,
    kind: 'outcome',
    isMistake: true,
    from: event,
    event,
    ...words,
  }
  if (next === undefined || next.from > event) return steps.toSpliced(place, 0, own)
  // It happens on the way to the next step, and takes over the first part of that way.
  const { from, subject } = next
  const first = { ...own, from, subject, substeps: substeps.filter((each) => each.event < event) }
  const rest = { ...next, from: event + 1, substeps: substeps.filter((each) => each.event > event) }
  return steps.toSpliced(place, 1, first, rest)
}

/** For a step that may also tell what its server does right at that moment. */
function wordsAround(title: string, sentence: string, reason: string): Words {
  return {
    title: `${title} (the mistake is here)`,
    sentence: `${sentence} The mistake is here. ${reason}`,
  }
}
