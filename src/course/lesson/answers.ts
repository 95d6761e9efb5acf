import { answerWords, type Answer, type Question } from './lesson'

/** The answer that consists of what the learner has marked. Its reason says what is missing or too much. */
export function builtAnswer(question: Question, marked: readonly Answer[]): Answer {
  const mistakes = byReason(mistakesIn(question, marked)).map(({ answers, why, isRight }) => {
    const verb = answers.length === 1 ? 'is' : 'are'
    return `${listed(answers)} ${verb} ${isRight ? 'missing' : 'too much'}: ${why}`
  })
  const answer = listed(marked) || 'None'
  return { answer, why: mistakes.join(' '), isRight: mistakes.length === 0, marked }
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
  for (const answer of answers) {
    const { why, isRight } = answer
    const key = `${isRight} ${why}`
    reasons.set(key, { answers: [...(reasons.get(key)?.answers ?? []), answer], why, isRight })
  }
  return [...reasons.values()].toSorted((a, b) => Number(b.isRight) - Number(a.isRight))
}
