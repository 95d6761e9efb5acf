import { readFileSync } from 'node:fs'

import { describe, expect, it } from 'vitest'

import { readLesson } from './course'
import { courseText } from './course-text'
import { answerTo, examQuestions, type ExamQuestion, type ExamSeed } from './exam'
import { answerWords, type Answer, type Question } from '../../deck/lesson'
import { idsOfWords } from './published-answers'

/**
 * Each line is a question of the test's first release: a seed, a name, and the answers in the order of their ids. A plus
 * marks a right answer. The lines never change. They cover every kind of question, and every fixed sentence.
 */
const published = readFileSync(new URL('../testing/published-answers.txt', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => {
    const [seed, name = '', ...answers] = line.split(' | ')
    return {
      seed: Number(seed),
      name,
      words: answers.map((each) => each.slice(1)),
      areRight: answers.map((each) => each.startsWith('+')),
    }
  })

/** When you reword an answer, add its published words and its new words here. Don't move it: its position is its id. */
const reworded: Readonly<Record<string, string>> = {
  'Two leaders in one term (Election Safety)': 'Two servers can lead the same term',
  'Logs end alike, but differ (Log Matching)': 'Logs can end alike, but differ earlier',
  'A committed entry is lost (Leader Completeness)': 'A committed entry can get lost',
  'Applied entries differ (State Machine Safety)': 'Servers can apply different entries',
  'Only progress: some work may never finish': 'Raft stays safe, but it can get stuck',
  'Nothing: the cluster stays safe and working': 'Nothing: Raft is safe and keeps working',
}

const seeds = new Set(published.map(({ seed }) => seed))
const questions = [...seeds].flatMap(examQuestions)

function questionNamed(name: string): ExamQuestion {
  return questions.find((each) => each.name === name) ?? expect.fail(`${name} is gone`)
}

/** The one answer that a stored id or text chooses or marks. */
function resolve(asked: ExamQuestion, stored: number | string): Answer | null {
  const { name, answersById } = asked
  const ids = typeof stored === 'number' ? [stored] : idsOfWords(name, answersById, [stored])
  const given = ids && answerTo(asked, { [name]: ids })
  return given?.marked?.[0] ?? given
}

describe.each(published)('the published question $name', ({ name, words, areRight }) => {
  const asked = questionNamed(name)

  it('keeps the ids of its answers', () => {
    const answers = words.map((_, id) => resolve(asked, id) ?? expect.fail(`${id} is gone`))
    expect(answers.map(answerWords)).toEqual(words.map((each) => reworded[each] ?? each))
    expect(answers.map(({ isRight }) => isRight)).toEqual(areRight)
  })

  it('finds the answers that were stored by their words', () => {
    expect(words.map((each) => resolve(asked, each))).toEqual(
      asked.answersById.slice(0, words.length),
    )
  })

  it('has an id for each answer that it offers today', () => {
    expect(asked.answersById).toEqual(expect.arrayContaining([...asked.question.answers]))
  })
})

it.each([
  ['one-by-one', 'Nothing: the cluster stays safe and working'],
  ['practice-retry-929443', 'n is 36, and A gets 36'],
])('after the answers of %s are reworded, ids and old words still find them', (name, oldWords) => {
  const before = questionNamed(name)
  const answersById = before.answersById.map((each) => ({
    ...each,
    answer: `In other words: ${answerWords(each).toUpperCase()}`,
  }))
  const question = { ...before.question, answers: answersById.toReversed() }
  const after = { ...before, question, answersById }
  expect(resolve(after, 0)).toBe(answersById[0])
  expect(resolve(after, oldWords)).toBe(answersById[0])
})

// A teacher may have printed these keys. They never change.
describe('a printed key still fits', () => {
  it.each<[ExamSeed, string]>([
    [1, 'a c d bce abcdef a a b b b a c'],
    [2, 'b a b bde abcd c c c c bd c a'],
    [3, 'b a a ad abcdef a d d abc ac c b'],
    [4, 'c b c abd abcdef d c a c ac b c'],
    [5, 'c d d abd abcde c c c b c b a'],
    [7, 'c abd c bde abcde b d a ab bd c c'],
    [8, 'd ac c acd abcde d c d c ac b b'],
    [9, 'd abd b abc abc b c a ad ad c a'],
    [11, 'd ad d bcd abcdefg b d b bcd b c a'],
    [19, 'c d d cde abcde b b b abd bc b b'],
    // Together, these have every change that is kept for the second edition.
    ['b1', 'c abc d bcd abcde c d d c bc c c a c c'],
    ['b2', 'b ab d bd abcde b c c ad ab d d d b d'],
    ['b3', 'a bcd b bce a d a a d ad d a b a d'],
    ['b4', 'a ac d abd abcd a a b abc ab c a d b b'],
    ['b5', 'd bcd d ade a d b a ac bc d d b a a'],
    ['b6', 'c abc d cde a a d b a ac c d d b c'],
    ['b7', 'd acd c ab abcd c d b ac ad a d d b d'],
    ['b33', 'a c a abd abcde c a a bc a a a d b a'],
  ])('test %s', (seed, key) => {
    expect(
      examQuestions(seed)
        .map(({ question }) => rightLetters(question))
        .join(' '),
    ).toBe(key)
  })

  // Answers are mixed by the words of the situation and the question, so those words must stay.
  it.each([
    ['majority', 'd d c d a c'],
    ['vote', 'a b d a b c'],
    ['append', 'd b b d b d'],
    ['election', 'd b c d a a'],
    ['commit', 'c c a d a c'],
    ['logs', 'c c d b d b'],
    ['retry', 'd d b b d c'],
    ['read', 'a a b d a b'],
    ['members', 'bd abd ac ab acd c'],
    ['snapshot', 'ad bd bc cd ac b'],
  ])('the first sheet of practice-%s', (kind, key) => {
    const letters = [1, 2, 3, 4, 5, 6].map((seed) => {
      const name = `practice-${kind}-${seed}`
      const [step] = readLesson({ name, text: courseText(name) ?? '' }).steps
      return rightLetters(step?.question ?? expect.fail(`${name} asks nothing`))
    })
    expect(letters.join(' ')).toBe(key)
  })
})

function rightLetters({ answers }: Question): string {
  return answers.map(({ isRight }, i) => (isRight ? 'abcdefgh'[i] : '')).join('')
}
