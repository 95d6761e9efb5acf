import { count } from '../../../core/explain/words'
import type { World } from '../../../core/world/world'
import type { Statement } from '../../../runtime/scenario/language/syntax'
import { leadersText } from '../../../runtime/scenario/run/observe'

/** The lines that begin a lesson. Without a `show` line, its words would choose its picture. */
export const headLines = {
  title: 'title "My lesson"',
  about: 'about "What it shows."',
  show: 'show ring logs',
  pace: 'pace 2',
} as const

export function openingLine(statements: readonly Statement[]): string {
  const servers = statements.flatMap((each) =>
    each.type === 'cluster' || each.type === 'spare' ? each.servers : [],
  )
  return sayLine(`The run begins with ${count(servers.length, 'server')}.`)
}

/** A text can't contain straight quotation marks, and braces in it would stand for a value. */
export function sayLine(sentence: string): string {
  const text = sentence.replaceAll('"', '”').replaceAll('{', '(').replaceAll('}', ')')
  return `say "${text.replace(/[\s\p{Cc}\p{Cf}]+/gu, ' ')}"`
}

/** Warns a teacher whose edit changes what the following sentence is about. */
export function expectLine(world: World): string {
  return `expect leader=${leadersText(world)} committed=${world.committed.index}`
}
