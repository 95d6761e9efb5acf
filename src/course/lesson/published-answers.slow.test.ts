import { readFileSync } from 'node:fs'

import { describe, expect, it } from 'vitest'

import { answerTo, examQuestions, type ExamQuestion } from './exam'
import { answerWords, type Answer } from './lesson'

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
  const given = answerTo(asked, { [asked.name]: [stored] })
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
