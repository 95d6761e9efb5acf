import { fileText } from '../../../course/lesson/course'
import { parseScenarioLink } from '../../../playground/sharing/scenario-link'
import { replacedLessons } from '../../../route'

/** The text of a lesson of the page, or of the one in a link. A practice question has none: it is generated. */
export function writtenText(name: string): string | undefined {
  return parseScenarioLink(name)?.text ?? fileText(replacedLessons.get(name) ?? name)
}
