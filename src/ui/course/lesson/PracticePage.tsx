import { questionText } from '../../../course/lesson/question-text'
import { LessonPage } from './LessonPage'

/** A generated question. It is a part of its own, so that other lessons don't wait for the generators. */
export function PracticePage({ name }: { readonly name: string }) {
  return <LessonPage name={name} textOf={questionText} />
}
