import { printLine } from '../../runtime/scenario/language/print'
import type { Scenario, Statement } from '../../runtime/scenario/language/syntax'
import { isLegacyText } from './legacy-pictures'

/** Lines that only say what the lesson is about and how the servers begin. */
const sceneTypes = new Set<Statement['type'] | undefined>([
  'cluster',
  'spare',
  'opt',
  'node',
  'ready',
  'seed',
  'title',
  'about',
  'source',
  'level',
  'minutes',
  'goal',
  'lost',
  'par',
  'moves',
  'hint',
  'show',
  'hide',
])

/**
 * Makes a lesson of a scenario, for its author to go on with: each comment becomes a sentence that is shown after
 * its line.
 */
export function asLesson(scenario: Scenario): string {
  const { lines } = scenario
  const isEvent = ({ statement }: Scenario['lines'][number]) =>
    statement !== null && !sceneTypes.has(statement.type)
  const start = lines.findIndex(isEvent)
  const texts = lines.flatMap((line, i) => {
    const words = line.comment?.text.replace(/["{}]/g, '').trim() ?? ''
    const own =
      words === '' || !isEvent(line)
        ? [printLine(line)]
        : [printLine({ ...line, comment: null }), sayLine(words)]
    return i === start ? [sayLine('This is how it begins'), ...own] : own
  })
  const isMissing = (type: 'title' | 'about') =>
    lines.every((line) => line.statement?.type !== type)
  const head = [
    ...(isMissing('title') ? ['title "My lesson"'] : []),
    ...(isMissing('about') ? ['about "What it shows."'] : []),
    // Without a `show` line, the lesson's words would choose its picture, as they did in 0.2.0.
    ...(isLegacyText(scenario) ? ['show ring logs'] : []),
  ]
  return [...head, ...texts, sayLine('This is how it ends'), ''].join('\n')
}

function sayLine(words: string): string {
  return `say "${words}${/[.!?]$/.test(words) ? '' : '.'}"`
}
