import { lessonFiles, readLesson } from '../../../course/lesson/course'
import { findStep } from '../../../course/lesson/lesson'
import type { LessonTexts } from './lesson-frame'
import { rehearse } from '../../course/lesson/rehearsal'

/** The words of the course, which a lesson's link shows before the app has arrived. Only the build calls this. */
export async function lessonTexts(): Promise<LessonTexts> {
  const texts: Record<string, LessonTexts[string]> = {}
  for (const file of lessonFiles) {
    const lesson = readLesson(file)
    const stepAt = rehearse(lesson)
    // Only a run knows values such as `{S1.term}`.
    const steps = lesson.steps.map(async ({ say, name, was }, i) => ({
      text: say.text.includes('{') ? (await stepAt(i)).text : say.text,
      labels: [...new Set([name ?? i + 1, ...was, i + 1])].filter(
        (label) => findStep(lesson, label) === i + 1,
      ),
    }))
    texts[file.name] = { title: lesson.title, steps: await Promise.all(steps) }
  }
  return texts
}
