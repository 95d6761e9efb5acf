import { courseText } from '../../../course/lesson/course-text'
import { writtenText } from './written-text'

/** The text of any lesson, including a practice question. */
export function lessonText(name: string): string | undefined {
  return writtenText(name) ?? courseText(name)
}
