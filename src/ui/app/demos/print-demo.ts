import { parseLesson } from '../../../deck/lesson'
import type { Demo } from '../../../playground/demos/demos'
import { textOfDemo } from '../../../playground/demos/demo-text'
import { printLesson } from '../../course/lesson/paper/Handout'

/** Prints the picture and the sentence of each slide. With a title, a demo's file is a lesson. */
export async function printDemo(demo: Demo): Promise<void> {
  const text = `title "${demo.title}"\nabout "${demo.question}"\n${textOfDemo(demo)}`
  const lesson = parseLesson(text)
  if (!('steps' in lesson)) throw new Error(`The demo ${demo.name} makes no lesson.`)
  await printLesson(lesson)
}
