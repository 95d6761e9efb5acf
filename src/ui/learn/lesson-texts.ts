import { lessonFiles, readLesson } from '../../scenario/lesson/course'
import type { LessonTexts } from '../first-run/lesson-frame'
import { rehearse } from './rehearsal'

/** The words of the course, which a lesson's link shows before the app has arrived. Only the build calls this. */
export async function lessonTexts(): Promise<LessonTexts> {
  const texts: Record<string, string[]> = {}
  for (const file of lessonFiles) {
    const lesson = readLesson(file)
    const stepAt = rehearse(lesson)
    // Only a run knows values such as `{S1.term}`.
    const sentences = lesson.steps.map(async ({ say }, i) =>
      say.text.includes('{') ? (await stepAt(i)).text : say.text,
    )
    texts[file.name] = [lesson.title, ...(await Promise.all(sentences))]
  }
  return texts
}
