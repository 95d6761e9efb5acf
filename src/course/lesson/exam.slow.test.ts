import { describe, expect, it } from 'vitest'

import { chapters } from './course'
import { examQuestions } from './exam'
import { answerWords, type Question } from './lesson'

const exams = Array.from({ length: 60 }, (_, seed) => examQuestions(seed))

it('the final test asks about all seven chapters, with built answers and changes to Figure 2', () => {
  for (const questions of exams) {
    const taught = questions.map(({ teaching }) =>
      chapters.findIndex(({ files, extras }) =>
        [...files, ...extras].some(({ name }) => name === teaching),
      ),
    )
    expect(new Set(taught)).toEqual(new Set([0, 1, 2, 3, 4, 5, 6]))
    expect(questions.filter(({ question }) => question.isBuilt)).toHaveLength(5)
    expect(questions.filter(({ lesson }) => lesson.goal !== null)).toHaveLength(2)
    expect(new Set(questions.map(({ name }) => name)).size).toBe(12)
  }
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
