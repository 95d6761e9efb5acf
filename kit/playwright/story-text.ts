import { escapeControls } from '../../src/core/lib/printable'
import type { TestStepLine } from '../../src/runtime/recording/shared-run'
import type { StoryStep, Substep } from '../../src/playground/story/story-step'

/** The run's story, one line for each step with its event. The test's steps stand between them. */
export function storyText(
  story: readonly StoryStep[],
  testSteps: readonly TestStepLine[],
  moment: number,
): string {
  const lines = [
    ...story.flatMap((step) => partsOf(step, testSteps)).map(lineOf),
    ...testSteps.map(({ event, text }) => ({ event, text: `> ${text}` })),
    { event: moment, text: `=== The saved run opens here, at event ${moment}. ===` },
  ]
  return lines
    .toSorted((a, b) => a.event - b.event)
    .map(({ text }) => `${escapeControls(text, '')}\n`)
    .join('')
}

/**
 * The step of a write ends when the followers learn of its commit, and the test may have its reply before that. Then the
 * commit gets a line of its own, so that it stands before what it has caused.
 */
function partsOf(step: StoryStep, testSteps: readonly TestStepLine[]): readonly Substep[] {
  const { whyEvent = step.event, substeps = [] } = step
  const decision = substeps.find(({ event }) => event === whyEvent)
  const isInterrupted = testSteps.some(({ event }) => whyEvent <= event && event < step.event)
  return decision !== undefined && isInterrupted ? [decision, step] : [step]
}

function lineOf({ event, title, sentence }: Substep): TestStepLine {
  return { event, text: `${event} ${sentence.startsWith(title) ? '' : `${title}: `}${sentence}` }
}
