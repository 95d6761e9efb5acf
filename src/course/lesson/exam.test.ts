import { describe, expect, it } from 'vitest'

import { builtAnswer } from './answers'
import { answerIds, answerTo, examQuestions } from './exam'
import { answerWords, type Answer, type Question } from './lesson'

const exam = examQuestions(1)

describe('the final test', () => {
  // A class shares the seed, and printed forms name only that.
  it('keeps its questions', () => {
    expect(exam.map(({ name }) => name).join(' ')).toMatchInlineSnapshot(
      `"practice-majority-926842 practice-vote-385929 practice-append-132896 practice-election-41976 practice-commit-450977 practice-logs-620768 practice-retry-929443 practice-read-74030 practice-members-497642 practice-snapshot-859794 one-by-one count-old-copies"`,
    )
  })

  it.each(exam)('finds a stored answer to $name again', (asked) => {
    const { name, question } = asked
    const answer = (isRight: boolean): Answer => {
      const given = question.answers.filter((each) => each.isRight === isRight)
      return question.isBuilt ? builtAnswer(question, given) : (given[0] ?? expect.fail())
    }
    expect(answerTo(asked, {})).toBeNull()
    for (const isRight of [true, false]) {
      const responses = { [name]: answerIds(asked, answer(isRight)) }
      expect(answerTo(asked, responses)).toEqual(answer(isRight))
    }
  })
})

describe('guessing in the final test', () => {
  const questions = exams.flat().map(({ question }) => question)
  const chosen = questions.filter(({ isBuilt }) => !isBuilt)
  const built = questions.filter(({ isBuilt }) => isBuilt)
  const mean = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b) / numbers.length

  /** The chance of a right guess among the answers that are rated highest. */
  function guess({ answers }: Question, rate: (words: string, place: number) => number): number {
    const ratings = answers.map(answerWords).map(rate)
    const best = answers.filter((_, i) => ratings[i] === Math.max(...ratings))
    return mean(best.map(({ isRight }) => Number(isRight)))
  }

  it.each<[string, (words: string, place: number) => number]>([
    ['first', (_, place) => -place],
    ['second', (_, place) => Number(place === 1)],
    ['third', (_, place) => Number(place === 2)],
    ['last', (_, place) => place],
    ['shortest', ({ length }) => -length],
    ['longest', ({ length }) => length],
  ])('always choosing the %s scores about chance', (_, rate) => {
    expect(Math.abs(mean(chosen.map((question) => guess(question, rate))) - 0.25)).toBeLessThan(0.1)
  })

  it('no fixed pattern of marks scores much above chance', () => {
    const chance = mean(built.map(({ answers }) => 2 ** -answers.length))
    for (let pattern = 0; pattern < 2 ** 8; pattern++) {
      const points = built.map(({ answers }) =>
        Number(answers.every(({ isRight }, i) => isRight === Boolean((pattern >> i) & 1))),
      )
      expect(mean(points) - chance, pattern.toString(2)).toBeLessThan(0.1)
    }
  })
})
