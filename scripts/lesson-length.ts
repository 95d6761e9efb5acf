import { chapters, readLesson } from '../src/course/lesson/course'
import { courseText } from '../src/course/lesson/course-text'
import { requiredPart } from '../src/course/lesson/outline'
import {
  measureLesson,
  median,
  minutesOf,
  type StepLength,
} from '../src/course/testing/lesson-length'

/**
 * `node scripts/run-typescript.mjs scripts/lesson-length.ts [LESSON…]` prints the words, the played events and the
 * minutes of each lesson on the path, or of each step of the named lessons.
 */
const named = process.argv.slice(2)
const core = chapters.filter(({ isCore }) => isCore).flatMap(({ files }) => files)
const all: StepLength[] = []

for (const name of named.length > 0 ? named : core.map((file) => file.name)) {
  const text = courseText(name)
  if (text === undefined) throw new Error(`There is no lesson ${name}.`)
  const lesson = readLesson({ name, text })
  if (lesson.goal !== null && named.length === 0) continue
  const steps = await measureLesson(named.length > 0 ? lesson : requiredPart(name, lesson))
  all.push(...steps)
  console.log(`${name.padEnd(20)} ${summary(steps)} (it says ${lesson.minutes})`)
  if (named.length > 0)
    for (const [i, { step, words, events }] of steps.entries())
      console.log(`  ${`${i + 1} ${step.name ?? ''}`.padEnd(28)} ${words} words, ${events} events`)
}
console.log(`${'all'.padEnd(20)} ${summary(all)}`)

function summary(steps: readonly StepLength[]): string {
  const spread = (key: 'words' | 'events') => {
    const counts = steps.map((step) => step[key])
    return `${key}: median ${median(counts)}, most ${Math.max(...counts)}`
  }
  return `${steps.length} steps; ${spread('words')}; ${spread('events')}; ${minutesOf(steps).toFixed(1)} minutes`
}
