import { nearWord } from '../../../core/lib/near-word'
import { packedPieces } from '../../adapters/compress'
import { keywordOf } from './normalize'
import { isComment, keywordIn, wordsIn } from './raw-line'

/** Puts `recording` before each piece of a recording that mail has moved to a line of its own. */
export function unwrapRecordings(
  lines: readonly string[],
  keywords: readonly string[],
): readonly string[] {
  // Most scenarios have no recording, and need no closer look.
  if (!lines.some((line) => /^\W*(recording|event)/iu.test(line))) return lines
  const marked = withMarkedPieces(lines, keywords, new Set())
  if (marked.every((line, i) => line === lines[i])) return lines
  return withMarkedPieces(lines, keywords, lastLinesOfRecordings(marked))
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
