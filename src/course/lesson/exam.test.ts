import { describe, expect, it } from 'vitest'

import { builtAnswer } from './answers'
import { answerIds, answerTo, examQuestions } from './exam'
import type { Answer } from '../../deck/lesson'

const exam = examQuestions(1)
const second = examQuestions('b1')

describe('the final test', () => {
  it('leads from a question on members to the lesson that counts a new configuration’s majority', () => {
    const members = second.find(({ name }) => name.startsWith('practice-members'))
    expect(members?.teaching).toBe('one-at-a-time')
  })

  // A class shares the seed, and printed forms name only that.
  it('keeps its questions', () => {
    expect(exam.map(({ name }) => name).join(' ')).toBe(
      'practice-majority-926842 practice-vote-385929 practice-append-132896 practice-election-41976 practice-commit-450977 practice-logs-620768 practice-retry-929443 practice-read-74030 practice-members-497642 practice-snapshot-859794 one-by-one count-old-copies',
    )
  })

  it('keeps the questions of its second edition', () => {
    expect(second.map(({ name }) => name).join(' ')).toBe(
      'practice-majority-308487 practice-vote-465312 practice-append-935229 practice-election-845753 practice-commit-192273 practice-logs-493618 practice-retry-807279 practice-read-935250 practice-members-20752 practice-snapshot-483085 practice-history-51588 what-if-silent-check what-if-save-if-longer what-if-new-session what-if-switch-off-early',
    )
  })

  it('draws the roles, even in the question of the first chapter', () => {
    for (const { name, lesson } of [...exam, ...second])
      expect(lesson.steps[0]?.parts, name).toContain('roles')
  })

  it.each([...exam, ...second])('finds a stored answer to $name again', (asked) => {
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
