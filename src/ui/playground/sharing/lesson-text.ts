import { parseScenarioLink } from '../../../playground/debug/sharing/scenario-link'
import { courseText } from '../../../course/lesson/course'
import { replacedLessons } from '../../../route'

/** The text of a lesson of the page, or of the one in a link. */
export function lessonText(name: string): string | undefined {
  return parseScenarioLink(name)?.text ?? courseText(replacedLessons.get(name) ?? name)
}
