import { fileText, readLesson } from './course'
import type { Lesson } from '../../deck/lesson'
import { questionText } from './question-text'

/** The text of a lesson, a puzzle or a practice question. */
export function courseText(name: string): string | undefined {
  return fileText(name) ?? questionText(name)
}

export function courseLesson(name: string): Lesson {
  return readLesson({ name, text: courseText(name) ?? '' })
}
