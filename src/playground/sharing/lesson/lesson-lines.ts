import { count } from '../../../core/explain/words'
import {
  defaultLinkRule,
  isServer,
  type LinkRule,
  type LinkRules,
} from '../../../core/server/links'
import type { World } from '../../../core/world/world'
import { ruleChoices } from '../../../runtime/scenario/from-run/requests-in'
import type { Statement } from '../../../runtime/scenario/language/syntax'
import { isTooLong } from '../../../runtime/scenario/language/words'
import { leadersText } from '../../../runtime/scenario/run/observe'
import type { LinkWords } from '../scenario-link'
import { print } from './draft'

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

/** Gives a lesson that was made from a run a link's title and note. The note is also the sentence of its first step. */
export function withLinkWords(text: string, { title, note }: LinkWords): string {
  const lines = text.split('\n').map((line) => {
    if (line === headLines.title && title !== null) return `title "${quotable(title)}"`
    return line === headLines.about && note !== null ? `about "${quotable(note)}"` : line
  })
  const opening = lines.findIndex((line) => line.startsWith('say '))
  if (note !== null && opening >= 0) lines[opening] = sayLine(note)
  const worded = lines.join('\n')
  return isTooLong(worded) ? text : worded
}

export function sayLine(sentence: string): string {
  return `say "${quotable(sentence)}"`
}

/** A text can't contain straight quotation marks, and braces in it would stand for a value. */
function quotable(sentence: string): string {
  const quoted = sentence.replaceAll(/"([^"]*)"/gu, '“$1”').replaceAll('"', '”')
  const text = quoted.replaceAll('{', '(').replaceAll('}', ')')
  return text.replace(/[\s\p{Cc}\p{Cf}]+/gu, ' ')
}

/** Warns a teacher whose edit changes what the following sentence is about. */
export function expectLine(world: World): string {
  return `expect leader=${leadersText(world)} committed=${world.committed.index}`
}

/** The `label` lines for the links whose loss, copies or delay have changed. No line can name the link of one client. */
export function labelLines(before: LinkRules, after: LinkRules): readonly string[] {
  return ruleChoices(before, after).flatMap(({ which, rule }) => {
    if (which.type === 'one' && !(isServer(which.from) && isServer(which.to))) return []
    const faults = rule && faultsIn(rule)
    // Without a setting, a sound link would get the label of all links between servers.
    const isException = which.type === 'one' && rule !== null && faults === null
    return print({ type: 'label', which, rule: isException ? { lossPercent: 0 } : faults })
  })
}

/** What differs from a usual link, or null. */
function faultsIn(rule: LinkRule): Partial<LinkRule> | null {
  const { lossPercent, duplicatePercent, delayMinMs, delayMaxMs } = rule
  const faults = {
    ...(lossPercent > 0 && { lossPercent }),
    ...(duplicatePercent > 0 && { duplicatePercent }),
    ...(delayMaxMs > defaultLinkRule.delayMaxMs && { delayMinMs, delayMaxMs }),
  }
  return Object.keys(faults).length === 0 ? null : faults
}
