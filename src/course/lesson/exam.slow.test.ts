import { describe, expect, it } from 'vitest'

import { whatIfTexts } from '../what-if/what-if'
import { chapters } from './course'
import { examQuestions } from './exam'
import { answerWords, type Question } from '../../deck/lesson'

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

const secondEdition = Array.from({ length: 40 }, (_, seed) => examQuestions(`b${seed}`))

it('the second edition ends with a history and four changes that are kept for it', () => {
  const path = chapters.flatMap(({ files }) => files.map(({ name }) => name))
  for (const questions of secondEdition) {
    expect(new Set(questions.map(({ name }) => name)).size).toBe(15)
    expect(questions[10]?.name).toMatch(/^practice-history-/u)
    expect(path).toEqual(expect.arrayContaining(questions.map(({ teaching }) => teaching)))
  }
  const changes = secondEdition.flatMap((questions) => questions.slice(11))
  expect(new Set(changes.map(({ name }) => name))).toEqual(new Set(whatIfTexts.keys()))
})

it.each([12, 13, 14, 15])(
  'question %i of the second edition has its right answer under every letter',
  (number) => {
    const places = secondEdition.map((questions) =>
      questions[number - 1]?.question.answers.findIndex(({ isRight }) => isRight),
    )
    expect(new Set(places)).toEqual(new Set([0, 1, 2, 3]))
  },
)

describe.each([
  { edition: 'first', tests: exams },
  { edition: 'second', tests: secondEdition },
])('guessing in the $edition edition', ({ tests }) => {
  const questions = tests.flat().map(({ question }) => question)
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
