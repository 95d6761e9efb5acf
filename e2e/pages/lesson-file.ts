import { readFileSync, readdirSync } from 'node:fs'

import { parseLesson } from '../../src/deck/lesson'
import { lessonWords, type LessonWords } from '../../src/course/testing/lesson-words'

const folder = new URL('../../src/course/', import.meta.url)

/** The words of a lesson of the course. */
export function lessonFile(name: string): LessonWords {
  const path = readdirSync(folder, { recursive: true, encoding: 'utf8' }).find((each) =>
    new RegExp(`\\d-${name}\\.raft$`).test(each),
  )
  const lesson = parseLesson(readFileSync(new URL(path ?? name, folder), 'utf8'))
  if (!('steps' in lesson)) throw new Error(`${name} is no lesson.`)
  return lessonWords(lesson)
}
