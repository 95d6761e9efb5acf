import type { ScenarioError } from '../../runtime/scenario/language/reading'
import type { Scenario, ScenarioLine } from '../../runtime/scenario/language/syntax'
import { recordingsOfEvents } from '../../runtime/scenario/run/recordings-of-events'

/**
 * The mistakes that would mislead a learner, although all lines run. The editor and `run` report them as errors. The
 * parser accepts them, because links that were shared with such a mistake must still open.
 */
export function mistakesInText(scenario: Scenario): readonly ScenarioError[] {
  const { misfit } = recordingsOfEvents(scenario)
  return [...unanswerableQuestions(scenario), ...(misfit === null ? [] : [misfit])]
}

function isQuestion({ statement }: ScenarioLine): boolean {
  return statement?.type === 'ask' || statement?.type === 'pick' || statement?.type === 'order'
}

/** A `pick` needs no right answer, because the learner may mark none. It needs some answer to choose from. */
function unanswerableQuestions({ lines }: Scenario): readonly ScenarioError[] {
  const unanswerable = new Set<ScenarioLine>()
  let question: ScenarioLine | undefined
  for (const line of lines) {
    if (isQuestion(line)) unanswerable.add((question = line))
    const type = line.statement?.type
    const isEnough = type === 'right' || (type === 'wrong' && question?.statement?.type === 'pick')
    if (isEnough && question !== undefined) unanswerable.delete(question)
  }
  const sentence = 'This question has no right answer: add a `right` line below it.'
  return [...unanswerable].map(({ number }) => ({ line: number, column: 1, sentence }))
}

/** A step asks only its last question, and there is no step before the first `say`. */
export function unaskedQuestions({ lines }: Scenario): readonly ScenarioError[] {
  const saysAndQuestions = lines.filter(
    (line) => line.statement?.type === 'say' || isQuestion(line),
  )
  const sentence = 'Each question needs a `say` line of its own above it, or one is never asked.'
  return saysAndQuestions
    .filter((line, i) => isQuestion(line) && saysAndQuestions[i - 1]?.statement?.type !== 'say')
    .map(({ number }) => ({ line: number, column: 1, sentence }))
}
