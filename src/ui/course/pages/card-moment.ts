import type { World } from '../../../core/world/world'
import { readLesson } from '../../../course/lesson/course'
import { courseText } from '../../../course/lesson/course-text'
import { lessonMoments } from '../../../runtime/scenario/run/lesson-moments'

/** The moment of the first question, which gives no answer away. For a puzzle, its goal. */
export async function cardMoment(name: string): Promise<World | null> {
  const { scenario, steps } = readLesson({ name, text: courseText(name) ?? '' })
  const asked = steps.findIndex(({ question }) => question !== null)
  const worlds = await lessonMoments(scenario, asked < 0 ? steps.length : asked + 1)
  return worlds.at(-1) ?? null
}
