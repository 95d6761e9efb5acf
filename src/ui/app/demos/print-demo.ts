import { parseLesson } from '../../../course/lesson/lesson'
import type { Demo } from '../../../playground/demos/demos'
import { recordDemo } from '../../../playground/demos/record-demo'
import { withLinkWords } from '../../../playground/sharing/lesson/lesson-lines'
import { lessonOf } from '../../../playground/sharing/lesson/run-lesson'
import { printLesson } from '../../course/lesson/Handout'

/** Prints a picture and a sentence for each substep of a demo. */
export async function printDemo(demo: Demo): Promise<void> {
  const { run } = await recordDemo(demo)
  const { text } = await lessonOf(run, undefined, true)
  const lesson = parseLesson(withLinkWords(text, { title: demo.title, note: demo.question }))
  if (!('steps' in lesson)) throw new Error(`The demo ${demo.name} makes no lesson.`)
  await printLesson(lesson)
}
