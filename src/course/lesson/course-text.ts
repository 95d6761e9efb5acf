import { practiceOf } from '../practice/practice'
import { practiceText } from '../practice/practice-text'
import { whatIfTexts } from '../what-if/what-if'
import { fileText } from './course'

/** The text of a lesson, a puzzle or a practice question. */
export function courseText(name: string): string | undefined {
  const practice = practiceOf(name)
  return practice === null ? (fileText(name) ?? whatIfTexts.get(name)) : practiceText(practice)
}
