import { practiceOf } from '../practice/practice'
import { practiceText } from '../practice/practice-text'
import { whatIfTexts } from '../what-if/what-if'

/** The text of a practice question, or of a change that only the test asks about. */
export function questionText(name: string): string | undefined {
  const practice = practiceOf(name)
  return practice === null ? whatIfTexts.get(name) : practiceText(practice)
}
