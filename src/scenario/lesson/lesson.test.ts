import { describe, expect, it } from 'vitest'

import { lessons } from '../testing/scenario-files'
import { parseLesson, type Lesson } from './lesson'

function lessonIn(text: string): Lesson {
  const lesson = parseLesson(text)
  if (!('steps' in lesson)) throw new Error(JSON.stringify(lesson))
  return lesson
}

describe('the lessons of the page', () => {
  it.each(lessons)('$name says what it is, and asks what comes next', ({ text }) => {
    const { title, about, source, steps } = lessonIn(text)
    for (const words of [title, about, source]) expect(words).not.toBe('')
    expect(steps.length).toBeGreaterThan(2)
    expect(steps.length).toBeLessThan(10)
    const questions = steps.flatMap(({ question }) => (question === null ? [] : [question]))
    expect(questions.length).toBeGreaterThan(0)
    for (const { answers } of questions) {
      expect(answers.filter(({ isRight }) => isRight)).toHaveLength(1)
      expect(answers.length).toBeGreaterThan(1)
    }
    // What leads to the last sentences is played, and nothing is left behind them.
    expect(steps.at(-1)?.lines).toEqual([])
  })
})

describe('a lesson', () => {
  const text = `title "Two # servers"
cluster S1 S2
say "It begins."   # for teachers
ask "Who wins?"
right S1 "It asks first."
wrong "Nobody" "Two are enough."
timeout S1
say "S1 is in term {S1.term}."
look S1>S2`

  it('has the lines between two sentences as one step', () => {
    const { title, opening, steps } = lessonIn(text)
    expect(title).toBe('Two # servers')
    expect(opening.map(({ number }) => number)).toEqual([1, 2, 3])
    expect(steps.map(({ lines }) => lines.map(({ number }) => number))).toEqual([[7], []])
    expect(steps[0]?.question?.answers).toHaveLength(2)
    expect(steps[0]?.question).toEqual({
      text: 'Who wins?',
      answers: expect.arrayContaining([
        { answer: { type: 'server', server: 'S1' }, why: 'It asks first.', isRight: true },
        { answer: 'Nobody', why: 'Two are enough.', isRight: false },
      ]),
    })
    expect(steps[1]?.look).toEqual({ type: 'link', a: 'S1', b: 'S2' })
  })

  it('mixes the answers, although the author always writes the right one first', () => {
    const places = Array.from({ length: 300 }, (_, i) => {
      const answers = 'right "a" "."\nwrong "b" "."\nwrong "c" "."'
      const { steps } = lessonIn(`cluster S1\nsay "Go."\nask "Question ${i}?"\n${answers}`)
      return steps[0]?.question?.answers.findIndex(({ isRight }) => isRight)
    })
    for (const place of [0, 1, 2])
      expect(places.filter((each) => each === place).length).toBeGreaterThan(75)
  })

  it.each([
    { line: 'say It begins', column: 5, sentence: 'Expected a text in quotation marks, not `It`.' },
    { line: 'say "{S1.terms}"', column: 10, sentence: 'Unknown word `terms`. Did you mean `term`?' },
    { line: 'look S3', column: 6, sentence: 'S3 is not in `cluster` or `spare`: expected one of S1, S2.' },
    { line: 'right S1 "Yes."', column: 1, sentence: 'Expected `ask` with the question before its answers.' },
    { line: 'goal "Two." leaders >', column: 22, sentence: 'Expected a condition: a condition or a value is expected here, not the end.' },
    { line: 'goal "Two."  S1.rol == leader', column: 17, sentence: 'Expected a condition: there is no field “rol”; did you mean “role”?' },
    { line: 'goal "Two." S3.up', column: 13, sentence: 'S3 is not in `cluster` or `spare`: expected one of S1, S2.' },
    { line: 'level 9', column: 7, sentence: 'Expected a whole number from 1 to 5, not `9`.' },
  ])('with `$line` says what is wrong', ({ line, column, sentence }) => {
    expect(parseLesson(`cluster S1 S2\n${line}`)).toEqual([{ line: 2, column, sentence }])
  }) // prettier-ignore
})
