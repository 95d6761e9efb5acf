import { fitsUtf8 } from '../../lib/utf8'

/**
 * A line of a scenario as words, each with its place. Lines and columns begin at 1; a column counts
 * UTF-16 units, as editors do, and a tab is one column.
 *
 * A byte order mark is not counted. Any line ending is accepted, and any Unicode white space
 * separates words. `#` starts a comment wherever it stands.
 */
export interface TextLine {
  readonly number: number
  readonly words: readonly Word[]
  /** An empty word after the last one, for errors about a missing word. */
  readonly end: Word
  readonly comment: Comment | null
}

/** A word, or a part of one. */
export interface Word {
  readonly text: string
  readonly column: number
}

/** The text after `#`, without trailing spaces. */
export interface Comment {
  readonly column: number
  readonly text: string
}

/** The longest file, in UTF-8 bytes and in lines, and the longest line. */
export const limits = { bytes: 256 * 1024, lines: 5000, lineLength: 2000 }

/**
 * Whether a text is longer than a scenario may be. Such a text is not parsed: that would take
 * minutes.
 */
export function isTooLong(text: string): boolean {
  return !fitsUtf8(text, limits.bytes) || linesOf(text).length > limits.lines
}

/** The lines of a text. The text after the last line ending is a line only if it is not empty. */
export function linesOf(text: string): readonly string[] {
  const lines = text.replace(/^\uFEFF/, '').split(/\r\n|\n|\r/)
  return lines.at(-1) === '' ? lines.slice(0, -1) : lines
}

/** The keywords of lines with text in quotation marks, which may contain spaces and `#`. */
export const textKeywords = [
  'about',
  'ask',
  'goal',
  'hint',
  'lost',
  'right',
  'say',
  'source',
  'title',
  'wrong',
] as const
const hasTexts = new RegExp(`^\\s*(?:${textKeywords.join('|')})\\s`, 'u')

/** Splits a line into words. A text in quotation marks is one word. */
export function textLine(number: number, text: string): TextLine {
  const masked = hasTexts.test(text)
    ? text.replace(/"[^"]*"?/g, ({ length }) => '"'.repeat(length))
    : text
  const at = masked.indexOf('#')
  const spoken = at < 0 ? masked : masked.slice(0, at)
  const words = Array.from(spoken.matchAll(/\S+/g), ({ 0: { length }, index }) => ({
    text: text.slice(index, index + length),
    column: index + 1,
  }))
  const last = words.at(-1)
  const end = { text: '', column: last === undefined ? 1 : last.column + last.text.length }
  const comment = at < 0 ? null : { column: at + 1, text: text.slice(at + 1).trimEnd() }
  return { number, words, end, comment }
}

/** The part of a word between two positions. */
export function part({ text, column }: Word, from: number, to = text.length): Word {
  return { text: text.slice(from, to), column: column + from }
}

/** The parts of a word between separators. */
export function split(word: Word, separator: string): readonly Word[] {
  const parts: Word[] = []
  let from = 0
  for (const text of word.text.split(separator)) {
    parts.push(part(word, from, from + text.length))
    from += text.length + separator.length
  }
  return parts
}

/** The parts before and after the first separator, or null if there is none. */
export function splitOnce(word: Word, separator: string): readonly [Word, Word] | null {
  const at = word.text.indexOf(separator)
  return at < 0 ? null : [part(word, 0, at), part(word, at + separator.length)]
}

/** A word as error messages show it: shortened, and without invisible characters. */
export function shown({ text }: Word): string {
  if (text === '') return 'nothing'
  const short = text.length > 40 ? `${text.slice(0, 40)}…` : text
  return `\`${short.replace(/[\p{Cc}\p{Cf}\p{Cs}]/gu, '\uFFFD')}\``
}
