import type { StoryStep } from './story-step'
import type { MistakeMark } from './timeline/mark'

/** Tells a mistake in the step of its moment, or else in a step of its own. */
export function withMistake(
  steps: readonly StoryStep[],
  { event, decision, reason }: MistakeMark,
): readonly StoryStep[] {
  const { length: place } = steps.filter((step) => step.event < event)
  const next = steps[place]
  const substeps = next?.substeps?.filter((each) => each.event < event) ?? []
  if (next?.event === event) {
    if (next.isMistake === true) return steps
    return steps.with(place, {
      ...next,
      isMistake: true,
      // The step may also tell what the server does right at that moment.
      title: `${next.title} (the mistake is here)`,
      sentence: `${next.sentence} The mistake is here. ${reason}`,
      substeps,
    })
  }
  const own: StoryStep = {
    key: `mistake ${event}`,
    kind: 'outcome',
    isMistake: true,
    from: event,
    event,
    title: `The mistake: ${decision.split(/[:.]/u)[0]}`,
    sentence: `The mistake: ${decision} ${reason}`,
  }
  if (next === undefined || next.from > event) return steps.toSpliced(place, 0, own)
  // It happens on the way to the next step, and takes over the first part of that way.
  const { from, subject } = next
  const rest = { ...next, from: event + 1 }
  return steps.toSpliced(place, 1, { ...own, from, subject, substeps }, rest)
}
