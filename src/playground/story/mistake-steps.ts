import type { StoryStep } from './story-step'
import { brokenText, type MistakeMark, type Violation } from './timeline/mark'

/** Tells a mistake in the step of its moment, or else in a step of its own. */
export function withMistake(
  steps: readonly StoryStep[],
  { event, decision, reason, title: act }: MistakeMark,
  violations: readonly Violation[],
): readonly StoryStep[] {
  const { length: place } = steps.filter((step) => step.event < event)
  const next = steps[place]
  const substeps = next?.substeps?.filter((each) => each.event !== event) ?? []
  const title = `The mistake: ${act}`
  if (next?.event === event) {
    // A violation has a stage only if it is joined with a step, whose title tells what the server does.
    const isOnlyViolation = next.kind === 'violation' && next.stage === undefined
    const broken = violations.filter((each) => each.event === event).map((each) => each.invariant)
    const outcomes = [next.leaderEnd, broken.length > 0 && `${brokenText(broken)}.`].filter(Boolean)
    const words = {
      title: isOnlyViolation ? `${title}; ${next.title}` : `${next.title} (the mistake is here)`,
      // The mistake comes first, because a narrow screen cuts a long sentence off.
      sentence: ['The mistake:', decision, ...outcomes, reason].join(' '),
    }
    const marks = { isMistake: true, isUnderWay: false, whyEvent: event }
    return steps.with(place, { ...next, ...words, ...marks, substeps })
  }
  const own: StoryStep = {
    key: `mistake ${event}`,
    kind: 'outcome',
    isMistake: true,
    from: event,
    event,
    title,
    sentence: `The mistake: ${decision} ${reason}`,
  }
  if (next === undefined || next.from > event) return steps.toSpliced(place, 0, own)
  // It happens on the way to the next step, and takes over the first part of that way.
  const { from, subject } = next
  const first = { ...own, from, subject, substeps: substeps.filter((each) => each.event < event) }
  const rest = { ...next, from: event + 1, substeps: substeps.filter((each) => each.event > event) }
  return steps.toSpliced(place, 1, first, rest)
}
