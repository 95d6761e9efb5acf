import { traitsOf } from './keywords'
import { isComment, isFilled, keywordIn, wordsIn } from './raw-line'

/** Says for each line whether it is a valid statement as it stands. */
export type ValidAmong = (lines: readonly string[]) => readonly boolean[]

/** A text that is still open after so many lines lacks its closing mark. */
const maxLinesOfText = 50

/** In columns. No mail program breaks a line that fits into so few. */
const narrowestMail = 40

/** Returns the rest of a text in straight quotation marks to its line. The lines that it came from become empty. */
export function unwrapTexts(all: readonly string[], validAmong: ValidAmong): readonly string[] {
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
