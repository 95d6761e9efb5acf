import { describe, expect, it, vi } from 'vitest'

import { builtAnswer } from '../../../course/lesson/answers'
import { answerTo, examQuestions, type ExamQuestion } from '../../../course/lesson/exam'
import type { Answer } from '../../../deck/lesson'
import { stubStorage } from '../../../runtime/storage/testing/fake-storage'
import { openResponses, ownSeed } from './stored-responses'

const exam = examQuestions(1)
const [chosen = expect.fail(), built = expect.fail()] = exam

function answer({ question }: ExamQuestion, isRight: boolean): Answer {
  const given = question.answers.filter((each) => each.isRight === isRight)
  return question.isBuilt ? builtAnswer(question, given) : (given[0] ?? expect.fail())
}

/** Whether the stored answer is right; null while the question is open. */
function result(tab: ReturnType<typeof openResponses>, asked: ExamQuestion): boolean | null {
  return answerTo(asked, tab.read())?.isRight ?? null
}

it.each(exam)('only the first answer to $name counts, in whichever tab', (asked) => {
  for (const isRight of [true, false]) {
    stubStorage()
    const [a, b] = [openResponses(1), openResponses(1)]
    a.respond(asked, answer(asked, isRight))
    a.respond(asked, answer(asked, !isRight))
    b.respond(asked, answer(asked, !isRight))
    expect(result(openResponses(1), asked)).toBe(isRight)
  }
})

it('a tab hears of another one’s answer, and the test becomes the last one', () => {
  const storage = stubStorage()
  const listener = vi.fn<() => void>()
  openResponses(1).subscribe(listener)
  openResponses(1).respond(chosen, answer(chosen, true))
  storage.deliverEvents()
  expect(listener).toHaveBeenCalled()
  expect(ownSeed()).toBe(1)
})

it('deleted answers do not come back with another tab’s next answer', () => {
  stubStorage({ 'raft-exam/1': { 'one-by-one': ['Only progress: some work may never finish'] } })
  const [a, b] = [openResponses(1), openResponses(1)]
  b.respond(chosen, answer(chosen, true))
  a.clear()
  b.respond(built, answer(built, true))
  expect(Object.keys(a.read())).toEqual([built.name])
})

it('without storage, answers count until the page is left', () => {
  stubStorage().condition = 'blocked'
  const tab = openResponses(1)
  tab.respond(chosen, answer(chosen, false))
  tab.respond(built, answer(built, true))
  tab.respond(chosen, answer(chosen, true))
  expect([result(tab, chosen), result(tab, built)]).toEqual([false, true])
})

it('answers that were stored by their words count beside new ones', () => {
  stubStorage({
    'raft-exam/last': 1,
    'raft-exam/1': {
      'one-by-one': ['Nothing: the cluster stays safe and working'],
      'count-old-copies': ['Only progress: some work may never finish'],
    },
  })
  const tab = openResponses(ownSeed())
  tab.respond(chosen, answer(chosen, true))
  const results = exam.map((asked) => result(tab, asked)).filter((each) => each !== null)
  expect(results).toEqual([true, true, false])
})

it('answers that were stored by their words are read as ids', () => {
  stubStorage({
    'raft-exam/1': {
      'one-by-one': ['Only progress: some work may never finish'],
      'count-old-copies': ['the wording of no release'],
    },
  })
  expect(openResponses(1).read()).toEqual({ 'one-by-one': [3] })
})

describe.each([chosen, built])('$name', (asked) => {
  it.each([
    ['raft-exam/1', ['the wording of the last release']],
    ['raft-answers/1', [99]],
    ['raft-answers/1', 'damaged'],
  ])('can be answered again if %s holds %j for it', (key, stored) => {
    stubStorage({ [key]: { [asked.name]: stored } })
    const tab = openResponses(1)
    expect(result(tab, asked)).toBeNull()
    tab.respond(asked, answer(asked, true))
    expect(result(openResponses(1), asked)).toBe(true)
  })
})
