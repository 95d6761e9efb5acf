import { invisible } from '../../../core/lib/find-name'
import { nearWord } from '../../../core/lib/near-word'
import { packedPieces } from '../../adapters/compress'
import { traitsOf } from './keywords'
import { keywordOf } from './normalize'

/** What the parser knows about the language, and about the text at hand. */
interface Grammar {
  readonly keywords: readonly string[]
  /** Those of the lines that are valid statements as they stand. */
  readonly validAmong: (lines: readonly string[]) => readonly boolean[]
}

/**
 * Undoes what mail does to a text. Quoted lines lose their `>`, the rest of a text in straight quotation marks returns
 * to its line, and a piece of a recording gets its keyword. Each line keeps its number, so a line that was joined to
 * another becomes empty. A valid text is never changed.
 */
export function unwrapLines(mailed: readonly string[], grammar: Grammar): readonly string[] {
  const lines = withWholeTexts(unquoted(mailed), grammar)
  // Most scenarios have no recording, and need no closer look.
  if (!lines.some((line) => /^\W*(recording|event)/iu.test(line))) return lines
  const marked = withMarkedPieces(lines, grammar.keywords, new Set())
  if (marked.every((line, i) => line === lines[i])) return lines
  return withMarkedPieces(lines, grammar.keywords, lastLinesOfRecordings(marked))
}

function isFilled(line: string): boolean {
  return line.trim() !== ''
}

/** Without the `>` signs that all lines begin with. */
function unquoted(lines: readonly string[]): readonly string[] {
  const depthOf = (line: string) => (/^[\s>]*/u.exec(line)?.[0] ?? '').split('>').length - 1
  const depth = Math.min(...lines.filter(isFilled).map(depthOf))
  if (depth === 0 || depth === Infinity) return lines
  const prefix = new RegExp(`^(?:\\s*>){${depth}} ?`, 'u')
  return lines.map((line) => line.replace(prefix, ''))
}

/** `ends` has the indexes of lines after which no recording goes on. */
function withMarkedPieces(
  lines: readonly string[],
  keywords: readonly string[],
  ends: ReadonlySet<number>,
): readonly string[] {
  const hasEvents = lines.some((line) => keywordIn(line) === 'event')
  let isInRecording = false
  return lines.map((line, i) => {
    const words = wordsIn(line)
    if (words.length === 0 || isComment(line)) return line
    // A recording may have lost its first line. It is then reported once, as damaged.
    const isPiece = isInRecording ? isRest(words, keywords) : hasEvents && isPacked(words)
    isInRecording = (isPiece || keywordIn(line) === 'recording') && !ends.has(i)
    return isPiece ? `recording ${line}` : line
  })
}

/** Each search reads the rest of the text, so their number is limited. */
const maxSearchedRecordings = 100

/** Packed text marks its own end. The search stops at the first damaged recording. */
function lastLinesOfRecordings(lines: readonly string[]): ReadonlySet<number> {
  const dataIn = (line: string) => /^[\w-]*/u.exec(wordsIn(line).slice(1).join(''))?.[0] ?? ''
  let pieces = lines.flatMap((line, index) =>
    keywordIn(line) === 'recording' ? [{ index, data: dataIn(line) }] : [],
  )
  const ends = new Set<number>()
  while (ends.size < maxSearchedRecordings) {
    const count = packedPieces(pieces.map(({ data }) => data))
    const last = pieces[count - 1]
    if (last === undefined) break
    ends.add(last.index)
    pieces = pieces.slice(count)
  }
  return ends
}

function isComment(line: string): boolean {
  return /^(#|\/\/)/u.test(wordsIn(line)[0] ?? '')
}

function wordsIn(line: string): readonly string[] {
  return line.replaceAll(invisible, '').match(/\S+/gu) ?? []
}

function keywordIn(line: string): string {
  return keywordOf({ text: wordsIn(line)[0] ?? '', column: 1 })
}

/** No keyword is that long. */
function isPacked([first = '']: readonly string[]): boolean {
  return first.length >= 30
}

/** Whether a line after a piece of a recording is another piece. A statement is none, even with a typo. */
function isRest(words: readonly string[], keywords: readonly string[]): boolean {
  const [first = ''] = words
  if (isPacked(words)) return true
  // A space inside the keyword must not turn it into packed text.
  if (words.join('').startsWith('recording')) return false
  const isKeyword = keywords.includes(keywordOf({ text: first, column: 1 }))
  // A recording may well end with `hb`.
  if (isKeyword && words.join('').length > 2) return false
  const isTypo = /^[a-z]{4,}$/u.test(first) && nearWord(first, keywords, 1) !== null
  return !isTypo && words.every((word) => /^[\w-]+$/u.test(word))
}

/** A text that is still open after so many lines lacks its closing mark. */
const maxLinesOfText = 50

/** In columns. No mail program breaks a line that fits into so few. */
const narrowestMail = 40

function withWholeTexts(all: readonly string[], { validAmong }: Grammar): readonly string[] {
  // Some programs put an empty line after every line.
  const isDoubleSpaced = all.every((line, i) => !isFilled(line) || !isFilled(all[i + 1] ?? ''))
  const indexes = [...all.keys()].filter((i) => !isDoubleSpaced || isFilled(all[i] ?? ''))
  const lines = indexes.map((i) => all[i] ?? '')
  let valid: readonly boolean[] | undefined
  const isValid = (i: number) => (valid ??= validAmong(lines))[i] === true
  const texts: { readonly first: number; readonly parts: readonly string[] }[] = []
  for (let first = 0; first < lines.length;) {
    const parts = lines.slice(first, lastLineOfText(lines, first, isValid) + 1)
    if (parts.length > 1) texts.push({ first, parts })
    first += parts.length
  }
  // Most programs break a line at a space, and drop it. Some cut every line at the same column, even inside a word.
  const widest = lines.reduce((most, line) => Math.max(most, line.length), 0)
  const isCut = texts.every(({ parts }) => parts[0]?.length === widest) && hasCutRecording(lines)
  const whole = [...all]
  for (const { first, parts } of texts) {
    const [from = 0, ...rest] = indexes.slice(first, first + parts.length)
    for (const i of rest) whole[i] = ''
    whole[from] = isCut ? parts.join('') : parts.map((part) => part.trim()).join(' ')
  }
  return whole
}

/** A program that breaks only at spaces leaves the keyword alone on its line, or the line as it is. */
function hasCutRecording(lines: readonly string[]): boolean {
  const isRestOf = (line: string, before = '') =>
    /^recording \S/u.test(before) && /^\S{30}/u.test(line)
  return lines.some((line, i) => isRestOf(line, lines[i - 1]))
}

/**
 * The line on which the texts of a statement end. It is `first` if they don't go on, or never end. A text takes in no
 * comment and no statement, so a forgotten closing mark can't hide a line that would run.
 */
function lastLineOfText(
  lines: readonly string[],
  first: number,
  isValid: (index: number) => boolean,
): number {
  const hasText = (line: string) => line.includes('"') && traitsOf(keywordIn(line)).hasText
  let text = lines[first] ?? ''
  const mayGoOn = text.split('"').length % 2 === 0 || /^\s*"/u.test(lines[first + 1] ?? '')
  if (!mayGoOn || !hasText(text)) return first
  // Inside a text, `#` is no comment, and curly marks are signs like any other.
  const isOpen = () => /^[^"#“„«'‘]*(?:"[^"]*"\s*)*"[^"]*$/u.test(text)
  for (let i = first + 1; i < first + maxLinesOfText; i++) {
    const line = lines[i] ?? ''
    // The reason of an answer is a second text.
    if (!isOpen() && !/^\s*"/u.test(line)) return i - 1
    const wouldFit = `${lines[i - 1]} ${wordsIn(line)[0]}`.length <= narrowestMail
    const beginsText = hasText(line) && /^\s*\S+\s+"/u.test(line)
    if (!isFilled(line) || wouldFit || beginsText || isComment(line) || isValid(i)) return first
    text += line
  }
  return first
}
