import { expect, it } from 'vitest'

import { readLesson } from '../../../course/lesson/course'
import { stepAtLine } from './LessonEditor'

const lines = [
  ['cluster S1 S2 S3', 1],
  ['hide logs', 1],
  ['say "One."', 1],
  ['step one', 1],
  ['# A comment belongs to the line before it.', 1],
  ['timeout S1', 2],
  ['say "Two."', 2],
  ['show logs', 2],
  ['hide terms', 2],
  ['look S1', 2],
  ['ask "Who asks?"', 2],
  ['right S1 "It has timed out."', 2],
  ['wrong S2 "It waits."', 2],
  ['settle', 3],
  ['say "Three."', 3],
  ['pick "Who leads?"', 3],
  ['right S1 "It has won."', 3],
  ['wrong S2 "It follows."', 3],
] as const

const lesson = readLesson({ name: 'test', text: lines.map(([text]) => text).join('\n') })

it('finds the step in which each line is seen', () => {
  expect(lines.map(([text], i) => [text, stepAtLine(lesson, i + 1)])).toEqual(lines)
})
