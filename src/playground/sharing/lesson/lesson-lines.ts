import { count } from '../../../core/explain/words'
import { isTooLong } from '../../../runtime/scenario/language/words'
import type { StoryStep } from '../../story/story-step'
import type { LinkWords } from '../scenario-link'

/** The lines that begin a lesson. Without a `show` line, its words would choose its picture. */
export const headLines = {
  title: 'title "My lesson"',
  about: 'about "What it shows."',
  show: 'show ring logs',
  pace: 'pace 2',
} as const

export function openingLine(servers: number): string {
  return sayLine(`The run begins with ${count(servers, 'server')}.`)
}

/** A step of the story of a lesson's recording. */
export function stepLines({ event, sentence }: StoryStep): readonly string[] {
  return ['', `event ${event}`, sayLine(sentence)]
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
