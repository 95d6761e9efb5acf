import { answerWords, type Answer, type Question } from '../../deck/lesson'

/** The answer that consists of what the learner has marked. Its reason says what is missing or wrongly marked. */
export function builtAnswer(question: Question, marked: readonly Answer[]): Answer {
  if (question.isOrdered === true) return orderedAnswer(question, marked)
  const mistakes = byReason(mistakesIn(question, marked)).map(({ answers, why, isRight }) => {
    const each = answers.length > 1 ? ' each' : ''
    return `${listed(answers)} should${isRight ? each : ' not'} be marked: ${why}`
  })
  const answer = listed(marked) || 'None'
  return { answer, why: mistakes.join(' '), isRight: mistakes.length === 0, marked }
}

/** Its reason names only the first mistake, because later ones may follow from it. */
function orderedAnswer(question: Question, marked: readonly Answer[]): Answer {
  const first = marked.findIndex(({ place }, i) => place !== i + 1)
  const mistake = marked[first]
  const missing = solutionOf(question).length - marked.length
  const given = { answer: listed(marked) || 'None', marked }
  if (mistake !== undefined) {
    const fault = mistake.isRight ? 'comes too early' : 'does not belong here'
    return {
      ...given,
      isRight: false,
      why: `In the order that you checked, number ${first + 1} ${fault}. ${mistake.why}`,
    }
  }
  const why = missing === 0 ? '' : `The order that you checked needs ${missing} more.`
  return { ...given, isRight: missing === 0, why }
}

/** The right answers. Those of an ordered question are in their order. */
export function solutionOf({ answers }: Question): readonly Answer[] {
  return inOrder(answers).filter(({ isRight }) => isRight)
}

/** The answers that have a place come first, in their order. The others keep theirs. */
export function inOrder(answers: readonly Answer[]): readonly Answer[] {
  const rank = ({ place = Number.MAX_SAFE_INTEGER }: Answer) => place
  return answers.toSorted((a, b) => rank(a) - rank(b))
}

/** How to answer, on a screen or on paper. Empty for a single choice. */
export function instructionOf({ isBuilt, isOrdered }: Question): string {
  if (isOrdered === true) return 'Choose them from first to last.'
  return isBuilt ? 'Mark all that apply.' : ''
}

/** `S1, S2 and S3` */
function listed(answers: readonly Answer[]): string {
  return new Intl.ListFormat('en-GB').format(answers.map(answerWords))
}

/** The right answers that are not marked, and the wrong ones that are. */
export function mistakesIn({ answers }: Question, marked: readonly Answer[]): readonly Answer[] {
  return answers.filter((each) => each.isRight !== marked.includes(each))
}

/** Answers that are right or wrong for the same reason. */
export interface Reason {
  readonly answers: readonly Answer[]
  readonly why: string
  readonly isRight: boolean
}

/** Each reason once, with the right ones first. */
export function byReason(answers: readonly Answer[]): readonly Reason[] {
  const reasons = new Map<string, Reason>()
  for (const answer of inOrder(answers)) {
    const { why, isRight } = answer
    const key = `${isRight} ${answer.place} ${why}`
    reasons.set(key, { answers: [...(reasons.get(key)?.answers ?? []), answer], why, isRight })
  }
  return [...reasons.values()].toSorted((a, b) => Number(b.isRight) - Number(a.isRight))
}
