import { writtenText } from '../../playground/sharing/written-text'
import { LessonPage } from './LessonPage'

/** Any lesson of the course. It is a part of its own, so that a lesson whose link brought its text doesn't wait for all texts. */
export function CourseLessonPage({ name }: { readonly name: string }) {
  return <LessonPage name={name} textOf={writtenText} />
}
