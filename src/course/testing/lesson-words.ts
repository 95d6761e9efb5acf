import { solutionOf } from '../lesson/answers'
import { answerWords, findStep, type Lesson } from '../../deck/lesson'

/** The words of a lesson or puzzle, so that tests needn't quote them. Steps are counted from 1. */
export interface LessonWords {
  readonly title: string
  readonly steps: number
  /** The steps that have a question. */
  readonly questions: readonly number[]
  /** The number of the step with this name. */
  position(step: string): number
  /** The longest part of a step's text that has no value such as `{S1.term}`. */
  say(step: number): string
  right(step: number): string
  wrong(step: number): string
  /** The buttons that answer a question rightly, one after the other. */
  solution(step: number): readonly string[]
}

export function lessonWords(lesson: Lesson): LessonWords {
  const { title, steps } = lesson
  const answer = (step: number, isRight: boolean) => {
    const found = steps[step - 1]?.question?.answers.find((each) => each.isRight === isRight)
    if (found === undefined) throw new Error(`Step ${step} of ${title} has no question.`)
    return answerWords(found)
  }
  return {
    title,
    steps: steps.length,
    questions: steps.flatMap(({ question }, i) => (question === null ? [] : [i + 1])),
    position(step) {
      const position = findStep(lesson, step)
      if (position === null) throw new Error(`${title} has no step ${step}.`)
      return position
    },
    say(step) {
      const parts = steps[step - 1]?.say.text.split(/\{.*?\}/)
      if (parts === undefined) throw new Error(`${title} has no step ${step}.`)
      return parts.reduce((a, b) => (a.length > b.length ? a : b)).trim()
    },
    right: (step) => answer(step, true),
    wrong: (step) => answer(step, false),
    solution(step) {
      const question = steps[step - 1]?.question
      if (question?.isBuilt !== true) return [answer(step, true)]
      return [...solutionOf(question).map(answerWords), 'Check']
    },
  }
}
