import { escapeControls } from '../../src/core/lib/printable'
import type { TestStepLine } from '../../src/runtime/recording/shared-run'
import type { StoryStep, Substep } from '../../src/playground/story/story-step'

/** The run's story, as lines that begin with their events. The test's steps stand between them. */
export function storyText(
  story: readonly StoryStep[],
  testSteps: readonly TestStepLine[],
  moment: number,
): string {
  const testLines = [
    ...testSteps.map(({ event, text }) => ({ event, text: `> ${text}` })),
    { event: moment, text: `=== The saved run opens here, at event ${moment}. ===` },
  ]
  const storyLines = story.flatMap((step) => linesOf(step, testLines))
  return [...storyLines, ...testLines]
    .toSorted((a, b) => a.event - b.event)
    .map(({ text }) => `${escapeControls(text, '')}\n`)
    .join('')
}

/**
 * A step may go on after the event that decides it: that of a write ends when the followers learn of its commit. If the
 * test goes on in between, that event gets a line of its own, so that a commit stands before its reply. The step's
 * line is then marked as a summary, or it would read like a second command.
 */
function linesOf(step: StoryStep, testLines: readonly TestStepLine[]): readonly TestStepLine[] {
  const { whyEvent = step.event, substeps = [] } = step
  const decision = substeps.find(({ event }) => event === whyEvent)
  const isInterrupted = testLines.some(({ event }) => whyEvent <= event && event < step.event)
  if (decision === undefined || !isInterrupted) return [lineOf(step)]
  return [lineOf(decision), lineOf(step, '(summary) ')]
}

function lineOf({ event, title, sentence }: Substep, prefix = ''): TestStepLine {
  const words = sentence.startsWith(title) ? sentence : `${title}: ${sentence}`
  return { event, text: `${event} ${prefix}${words}` }
}
