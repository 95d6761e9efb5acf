import { invisible } from '../../../core/lib/find-name'
import { ellipsize } from '../../../core/lib/printable'
import { fitsUtf8 } from '../../../core/lib/utf8'
import { textKeywords } from './keywords'
import type { Comment } from './syntax'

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
  /** The column of each character and of the end, if spaces or invisible characters were left out between them. */
  readonly columns?: readonly number[]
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

const hasTexts = new RegExp(`^\\s*(${textKeywords.join('|')}):?\\s`, 'iu')

/** Curly and single marks also occur inside of texts, so the closing one is the one that ends the argument. */
const texts = /"[^"]*"?|(?<!\w)[“„”«'‘].*?[”“»"'’](?=[\s;\p{Cf}]*(?:$|#|\/\/)|\s+["“„«'‘])/gu
const textsBeforeCondition = /"[^"]*"?|[“„”«].*?[”“»"](?!\w)|(?<!\w)['‘].*?['’](?!\w)/gu

/** Splits a line at its spaces. A text in quotation marks is one word. */
export function textLine(number: number, text: string): TextLine {
  const keyword = hasTexts.exec(text.replaceAll(invisible, ''))?.[1]
  const quoted = /goal|lost/i.test(keyword ?? '') ? textsBeforeCondition : texts
  const masked =
    keyword === undefined ? text : text.replace(quoted, ({ length }) => '"'.repeat(length))
  const at = masked.indexOf('#')
  const spoken = at < 0 ? masked : masked.slice(0, at)
  const words = Array.from(spoken.matchAll(/\S+/g), ({ 0: { length }, index }) => ({
    text: text.slice(index, index + length),
    column: index + 1,
  }))
  const comment = at < 0 ? null : { column: at + 1, text: text.slice(at + 1).trimEnd() }
  return lineOfWords(number, words, comment)
}

export function lineOfWords(
  number: number,
  words: readonly Word[],
  comment: Comment | null,
): TextLine {
  const last = words.at(-1)
  const end = { text: '', column: last === undefined ? 1 : columnAt(last, last.text.length) }
  return { number, words, end, comment }
}

/** The column of a position in a word. */
export function columnAt({ column, columns }: Word, index: number): number {
  return columns?.[index] ?? column + index
}

/** The part of a word between two positions. */
export function part(word: Word, from: number, to = word.text.length): Word {
  const sliced = { text: word.text.slice(from, to), column: columnAt(word, from) }
  return word.columns ? { ...sliced, columns: word.columns.slice(from, to + 1) } : sliced
}

/** The parts of a word between separators. */
export function split(word: Word, separator: RegExp): readonly Word[] {
  const parts: Word[] = []
  let from = 0
  for (const { index, 0: found } of word.text.matchAll(new RegExp(separator, 'g'))) {
    parts.push(part(word, from, index))
    from = index + found.length
  }
  return [...parts, part(word, from)]
}

/** The parts before and after the first separator, or null if there is none. */
export function splitOnce(word: Word, separator: string | RegExp): readonly [Word, Word] | null {
  const found = typeof separator === 'string' ? separator : separator.exec(word.text)?.[0]
  const at = found === undefined ? -1 : word.text.indexOf(found)
  return at < 0 ? null : [part(word, 0, at), part(word, at + (found?.length ?? 0))]
}

/** A word as error messages show it: shortened, and without invisible characters. */
export function shown({ text }: Word): string {
  if (text === '') return 'nothing'
  const short = ellipsize(text, 40)
  return `\`${short.replace(/[\p{Cc}\p{Cf}\p{Cs}]/gu, '\uFFFD')}\``
}
