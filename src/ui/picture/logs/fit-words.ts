import type { Count } from '../../parts/server/Seats'
import { lengthOf } from './log-texts'
import type { Phrase, RowWords } from './logs-model'

/** The room for a row's words, in pixels. */
export interface WordsRoom {
  readonly width: number
  readonly height: number
  readonly font: number
}

/** The average width of a letter, and the height of a line, in units of the font. */
const letter = 0.53
const line = 1.08

/**
 * As many of a row's words as have room, the most important first. A count or a phrase that is too long gives its
 * short form.
 */
export function fitWords({ counts, phrases }: RowWords, room: WordsRoom): RowWords {
  const perLine = room.width / (letter * room.font)
  let lines = Math.max(1, Math.floor(room.height / (line * room.font)))
  /** The letters that are free on the current line. */
  let free = 0
  function take(length: number): boolean {
    const needed = length <= free ? 0 : Math.ceil(length / perLine)
    if (needed > lines) return false
    lines -= needed
    free = needed === 0 ? free - length - 2 : needed * perLine - length - 2
    return true
  }
  const fitted = counts.flatMap((count): Count | [] => {
    if (!take(seatsLength(count))) return []
    // Joint consensus has a second row of seats.
    lines = Math.max(0, lines - (count.rows.length - 1))
    const text = [count.text, count.counted].find((each) => take(1.08 * lengthOf(each)))
    return { ...count, text: text ?? '' }
  })
  const said = phrases.flatMap((phrase): Phrase | [] => {
    const text = [phrase.text, phrase.short].find(
      (each) => each !== undefined && take(lengthOf(each)),
    )
    return text === undefined ? [] : { ...phrase, text }
  })
  return { counts: fitted, phrases: said }
}

/** The width in which all of a row's words have room on one line. */
export function widthOfWords({ counts, phrases }: RowWords, font: number): number {
  const lengths = [
    ...counts.map((count) => seatsLength(count) + 1.08 * lengthOf(count.text)),
    ...phrases.map(({ text }) => lengthOf(text)),
  ]
  return Math.ceil(lengths.reduce((sum, length) => sum + length + 2, 0) * letter * font)
}

/** In letters. */
function seatsLength({ rows }: Count): number {
  return (0.85 * (Math.max(...rows.map(({ voters }) => voters)) + 0.45)) / letter - 1
}
