import { describe, expect, it } from 'vitest'

import { lessons } from '../../runtime/scenario/testing/scenario-files'
import { findStep, linesTo, parseLesson, type Lesson } from '../../deck/lesson'
import { nameOfFile, shortLesson } from './outline'

function lessonIn(text: string): Lesson {
  const lesson = parseLesson(text)
  if (!('steps' in lesson)) throw new Error(JSON.stringify(lesson))
  return lesson
}

describe('the lessons of the page', () => {
  it.each(lessons)('$name says what it is, and asks what comes next', ({ name, text }) => {
    const { title, about, source, steps } = lessonIn(text)
    for (const words of [title, about, source]) expect(words).not.toBe('')
    expect(steps.length).toBeGreaterThan(2)
    const questions = steps.flatMap(({ question }) => (question === null ? [] : [question]))
    // Only the short lesson is a story without questions.
    expect(questions.length === 0).toBe(nameOfFile(`/${name}`) === shortLesson)
    for (const { answers, isBuilt } of questions) {
      const right = answers.filter(({ isRight }) => isRight).length
      expect(isBuilt ? right > 0 : right === 1).toBe(true)
      expect(answers.length).toBeGreaterThan(1)
    }
    // What leads to the last sentences is played, and nothing is left behind them.
    expect(steps.at(-1)?.lines).toEqual([])
  })
})

it.each(['S2', 'S2 S2,S3 S1.log[1]', 'S2 S2 S1', 'S2 S2 S1.log[0]', 'S2 S2 S1.log[1] abc=1'])(
  'refuses `suppose %s`',
  (words) => {
    expect(parseLesson(`cluster S1 S2\nsay "Go."\nsuppose ${words}`)).toMatchObject([{ line: 3 }])
  },
)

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
      isBuilt: false,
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

describe('the steps of a lesson', () => {
  const lesson = lessonIn(`cluster S1 S2 S3
Hide: terms, roles
say "One."
step Start was = 2, 3
section "The vote"
timeout S1
skip "S1 asks # twice."
settle
say "Two."
step won was=1
show terms copies
say "Three."
hide copies`)

  it('are found by name, by earlier number, and else by position', () => {
    const labels = ['start', 'won', 1, 2, 3, 4, 'lost']
    expect(labels.map((label) => findStep(lesson, label))).toEqual([1, 2, 2, 1, 1, null, null])
    expect(findStep(lessonIn('cluster S1\nsay "A."\nsay "B."'), 2)).toBe(2)
  })

  it('keep a part until it is switched again', () => {
    const asked = ['ring', 'roles', 'terms', 'copies'] as const
    expect(lesson.steps.map(({ parts }) => asked.filter((part) => parts.has(part)))).toEqual([
      ['ring'],
      ['ring', 'terms', 'copies'],
      ['ring', 'terms'],
    ])
  })

  it('tell of skipped lines with the next sentence, and play only the others', () => {
    expect(lesson.steps.map(({ skip }) => skip)).toEqual([null, 'S1 asks # twice.', null])
    expect(linesTo(lesson, 1).played.map(({ number }) => number)).toEqual([8])
  })

  it('begin a section at the first sentence after its line', () => {
    expect(lesson.steps.map(({ section }) => section)).toEqual([null, 'The vote', null])
  })

  it('have numbers as answers in rising order', () => {
    const answers = 'wrong "10" "."\nright "2" "."\nwrong "4" "."\nwrong "1" "."'
    const { steps } = lessonIn(`cluster S1\nsay "Go."\nask "How many?"\n${answers}`)
    expect(steps[0]?.question?.answers.map(({ answer }) => answer)).toEqual(['1', '2', '4', '10'])
  })

  it.each([
    ['step a', 'Expected `step` behind the `say` line of the step that it names.'],
    ['skip "A."', 'Expected `skip` behind a `say` line: nothing is played before the first one.'],
    ['say "A."\nstep a\nsay "B."\nstep a', '`a` leads to the step on line 3 already.'],
    ['say "A."\nstep a was=1\nsay "B."\nstep b was=2,1', '`1` leads to the step on line 3 already.'],
    ['say "A."\nstep a\nstep b', 'Expected one `step` between two `say` lines, and line 3 has it.'],
    ['say "A."\nskip "B."\nskip "C."', 'Expected one `skip` between two `say` lines, and line 3 has it.'],
    ['say "A."\nskip "{S1.term}"', 'Only `say` fills in values: write this one out, without braces.'],
    ['say "A."\nstep end', '`end` is taken: use another name.'],
    ['say "A."\nstep 4', expect.stringContaining('begins with a letter')],
    ['say "A."\nstep a was=', expect.stringContaining('a whole number from 1')],
    ['show copys', 'Unknown word `copys`. Did you mean `copies`?'],
    ['hide everything', expect.stringContaining('Expected one of ring, logs, roles')],
  ])('refuse %j', (lines, sentence) => {
    expect(parseLesson(`cluster S1\n${lines}`)).toMatchObject([{ sentence }])
  }) // prettier-ignore
})

it('a step keeps its code as it is written, and code needs a step', () => {
  const code = ["  if (role === 'leader') { // #1", '-   save()', '+   log = [a, b];']
  const lines = code.map((line) => `code "${line}"`).join('\n')
  expect(parseLesson(`cluster S1\nsay "One."\n${lines}\nsay "Two."`)).toMatchObject({
    steps: [{ code, lines: [] }, { code: [] }],
  })
  expect(parseLesson('cluster S1\ncode "save()"\nsay "One."')).toMatchObject([{ line: 2 }])
})
