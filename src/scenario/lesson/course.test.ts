import { describe, expect, it } from 'vitest'

import { practiceText } from '../practice/practice'
import { lessons, puzzles } from '../testing/scenario-files'
import {
  chapterAfter,
  chapters,
  lessonAfter,
  lessonFiles,
  progressName,
  readLesson,
  type Chapter,
} from './course'
import { answerWords, type Lesson, type Question } from './lesson'
import { sourceLinks } from './source-links'

const course = lessonFiles.map(readLesson)
const core = chapters.filter(({ isCore }) => isCore)
const questionsOf = ({ steps }: Lesson) =>
  steps.flatMap(({ question }) => (question?.isBuilt === false ? question : []))

describe('the course', () => {
  it('has every lesson and puzzle once', () => {
    const texts = [...lessons, ...puzzles].map(({ text }) => text)
    expect(lessonFiles.map(({ text }) => text).toSorted()).toEqual(texts.toSorted())
  })

  it('leads through the core to the test, with practice after each chapter', () => {
    const pathFrom = (name: string | undefined): string[] => {
      if (name === undefined) return []
      const next = name.startsWith('practice') ? chapterAfter(name) : lessonAfter(name)
      return [progressName(name), ...pathFrom(next?.name)]
    }
    const namesOf = ({ files }: Chapter) => files.map(({ name }) => name)
    expect(pathFrom('one-server')).toEqual([
      ...core.flatMap((chapter) => [
        ...namesOf(chapter),
        progressName(`practice-${chapter.practice}`),
      ]),
      'test',
    ])
    const optional = chapters.filter(({ isCore }) => !isCore).flatMap(namesOf)
    expect(pathFrom(optional[0])).toEqual(optional)
    expect(pathFrom('depose').slice(0, 4)).toEqual([
      'depose',
      'no-winner',
      'old-votes',
      'practice-vote',
    ])
    expect(progressName('practice-service-3')).toBe('practice-mixed')
    expect(lessonAfter('practice-vote-7')?.name).toBe('practice-vote-8')
  })

  it('has core lessons of about 90 minutes', () => {
    const read = core
      .flatMap(({ files }) => files.map(readLesson))
      .filter(({ goal }) => goal === null)
    const total = read.reduce((sum, { minutes }) => sum + minutes, 0)
    expect(Math.abs(total - 90)).toBeLessThanOrEqual(8)
  })

  it('has hints for every puzzle', () => {
    for (const file of puzzles)
      expect(readLesson(file).goal?.hints.length, file.name).toBeGreaterThan(1)
  })

  it('has sentences that fit on a phone', () => {
    const tooLong = course
      .flatMap(({ steps }) => steps)
      .filter(({ say, question }) => say.text.length > (question === null ? 230 : 180))
    expect(tooLong.map(({ say }) => say.text)).toEqual([])
  })
})

/** Each strategy rates an answer by its form, and guesses among those that it rates highest. */
const strategies: Record<string, (text: string, place: number) => number> = {
  first: (_, place) => -place,
  second: (_, place) => Number(place === 1),
  last: (_, place) => place,
  shortest: (text) => -text.length,
  longest: (text) => text.length,
  'one without a reason': (text) => Number(!/[,:]|\b(because|since|so)\b/u.test(text)),
}

function score(
  questions: readonly Question[],
  rate: (text: string, place: number, all: string[]) => number,
): number {
  const points = questions.map(({ answers }) => {
    const ratings = answers.map(answerWords).map(rate)
    const best = answers.filter((_, i) => ratings[i] === Math.max(...ratings))
    return best.filter(({ isRight }) => isRight).length / best.length
  })
  return points.reduce((sum, each) => sum + each) / questions.length
}

const generated = Array.from({ length: 180 }, (_, seed) =>
  readLesson({ name: 'practice', text: practiceText({ kind: 'mixed', seed }) }),
)

describe.each([
  { name: 'lessons', questions: course.flatMap(questionsOf) },
  { name: 'practice', questions: generated.flatMap(questionsOf) },
])('the questions in $name', ({ questions }) => {
  const chance = score(questions, () => 0)

  it.each(Object.entries(strategies))('choosing the %s scores about chance', (_, rate) => {
    expect(Math.abs(score(questions, rate) - chance)).toBeLessThan(0.1)
  })

  it('choosing one of middle length scores about chance', () => {
    const middle = score(questions, ({ length }, _, all) =>
      Number(all.some((text) => text.length < length) && all.some((text) => text.length > length)),
    )
    expect(Math.abs(middle - chance)).toBeLessThan(0.1)
  })

  it('have at least three answers, of like length', () => {
    const uneven = questions.filter(({ answers }) => {
      const lengths = answers.map((answer) => answerWords(answer).length)
      return answers.length < 3 || Math.max(...lengths) - Math.min(...lengths) > 12
    })
    expect(uneven.map(({ answers }) => answers.map(answerWords))).toEqual([])
  })
})

describe('a source', () => {
  it('has a link in every lesson of the course', () => {
    expect(
      course.flatMap(({ source }) => sourceLinks(source)).filter(({ href }) => href === null),
    ).toEqual([])
  })

  it.each([
    [
      '§5.4.2, Figure 2',
      ['https://raft.github.io/raft.pdf#page=8', 'https://raft.github.io/raft.pdf#page=4'],
    ],
    [
      'thesis §4.1, §6',
      ['https://github.com/ongardie/dissertation', 'https://github.com/ongardie/dissertation'],
    ],
    ['Notes, week 3 https://example.org/a', ['https://example.org/a']],
    ['Our textbook, §5.2', [null]],
    ['§99', [null]],
    ['Notes javascript:alert(1)', [null]],
  ])('%s links to %j', (source, links) => {
    expect(sourceLinks(source).map(({ href }) => href)).toEqual(links)
  })
})
