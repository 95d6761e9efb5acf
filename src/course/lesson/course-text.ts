import { fileText } from './course'
import { questionText } from './question-text'

/** The text of a lesson, a puzzle or a practice question. */
export function courseText(name: string): string | undefined {
  return fileText(name) ?? questionText(name)
}
