import { describe, expect, it } from 'vitest'

import { builtAnswer } from './answers'
import { answerWords, parseLesson, type Question } from '../../deck/lesson'

const parse = (lines: string) => parseLesson(`cluster S1 S2 S3 S4\nsay "Go."\n${lines}`)

function questionIn(lines: string): Question {
  const lesson = parse(lines)
  return (
    ('steps' in lesson ? lesson.steps[0]?.question : null) ?? expect.fail(JSON.stringify(lesson))
  )
}

describe('a built answer', () => {
  const question = questionIn(`pick "Who grants?"
right S3 "Its vote is free."
wrong S4 "It has voted."
right S1 "Its vote is free."
wrong S2 "Its log is ahead."`)

  it.each([
    ['S1 S3', true, ''],
    ['S1', false, 'S3 should be marked: Its vote is free.'],
    ['S1 S2 S3', false, 'S2 should not be marked: Its log is ahead.'],
    [
      'S4',
      false,
      'S1 and S3 should each be marked: Its vote is free. S4 should not be marked: It has voted.',
    ],
    ['', false, 'S1 and S3 should each be marked: Its vote is free.'],
  ])('of %j is right: %s', (names, isRight, why) => {
    const marked = question.answers.filter((each) => names.includes(answerWords(each)))
    expect(builtAnswer(question, marked)).toMatchObject({ isRight, why })
  })
})

describe('a log as an answer', () => {
  it.each([
    ['log=1,3,2', [1, 3, 2]],
    ['Log = [1, 3, 2]', [1, 3, 2]],
    ['log=1, 12', [1, 12]],
    ['log=', []],
  ])('is read from %s', (text, terms) => {
    const [first] = questionIn(`ask "Which?"\nright ${text} "So."`).answers
    expect(first?.answer).toEqual({ type: 'log', terms })
  })

  it('is never guessed from a text', () => {
    expect(questionIn('ask "Which?"\nright "1 1 2" "So."').answers[0]?.answer).toBe('1 1 2')
  })

  it.each(['log=1,x', 'log=0', 'log=1,,2', `log=1${',1'.repeat(12)}`])('refuses %s', (text) => {
    expect(parse(`ask "Which?"\nright ${text} "So."`)).toMatchObject([
      { line: 4, sentence: expect.stringContaining('such as log=1,1,2') },
    ])
  })
})

it.each([
  [['"2.5 ms"', '"10 ms"', '"200 ms"', '"1,000 ms"']],
  [['"1 server"', '"2 servers"', '"3 servers"', '"4 servers"']],
  [['"Up to entry 1"', '"Up to entry 4"', '"Up to entry 9"', '"Up to entry 10"']],
  [['S1.log[1]', 'S1.log[2]', 'S1.log[3]', 'S1.log[10]']],
  [['S1', 'S2', 'S3', 'S4']],
])('answers that differ in a number are in rising order: %j', (rising) => {
  const lines = rising.map((answer, i) => `wrong ${answer} "${i}"`).toReversed()
  const { answers } = questionIn(`ask "How many?"\n${lines.join('\n')}`)
  expect(answers.map(({ why }) => why).join('')).toBe('0123')
})

it('never shows an ordered question in its right order', () => {
  for (let i = 0; i < 20; i++) {
    const { answers } = questionIn(`order "Case ${i}"\nright "Ask" "So."\nright "Win" "So."`)
    expect(answers.map(answerWords)).toEqual(['Win', 'Ask'])
  }
})

it('refuses an order that includes a wrong answer', () => {
  const question = questionIn('order "How?"\nright S1 "It runs."\nwrong S2 "It is down."')
  expect(builtAnswer(question, question.answers)).toMatchObject({
    isRight: false,
    why: 'In the order that you checked, number 2 does not belong here. It is down.',
  })
})
