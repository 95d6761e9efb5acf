import { findName } from '../../../core/lib/find-name'
import { nearWord } from '../../../core/lib/near-word'
import type { Known } from './known'
import { columnAt, part, shown, splitOnce, type TextLine, type Word } from './words'

/** An error in a text: its place, and what was expected there. Lines and columns begin at 1. */
export interface ScenarioError {
  readonly line: number
  readonly column: number
  readonly sentence: string
}

/**
 * The state of parsing one line. Readers take its words from left to right. A reader that cannot
 * parse a word reports an error and returns `undefined`, so that all errors of a line are reported
 * and not only the first.
 */
export interface Reading {
  readonly line: TextLine
  /** The number of words taken. */
  taken: number
  readonly known: Known
  readonly errors: ScenarioError[]
  /** Collects what can stand at the end of the line, if the line is read to complete it. */
  readonly offers?: Offer[]
}

/** Words that can stand from a column on. */
export interface Offer {
  readonly column: number
  readonly choices: readonly string[]
}

/** Parses a word, or reports what is wrong with it. */
export type Reader<T> = (reading: Reading, word: Word) => T | undefined

/** Reports an error at a word. Only the first error at each place is kept. */
export function blame({ line, errors }: Reading, { column }: Word, sentence: string): undefined {
  const last = errors.at(-1)
  const isBlamed = last?.line === line.number && last.column === column
  if (!isBlamed) errors.push({ line: line.number, column, sentence })
  return undefined
}

/** Says what a word can be. It counts only for the word at the end of a line that is to be completed. */
export function offer(
  { line, offers }: Reading,
  word: Word,
  choices: () => Iterable<string>,
): void {
  if (offers === undefined || endOf(word) !== endOf(line.words.at(-1))) return
  offers.push({ column: word.column, choices: [...choices()] })
}

function endOf(word: Word | undefined): number {
  return word === undefined ? 0 : columnAt(word, word.text.length)
}

/** Reports what was expected in place of a word. */
export function expected(reading: Reading, word: Word, what: string): undefined {
  return blame(reading, word, `Expected ${what}, not ${shown(word)}.`)
}

/** Reports a word that is none of the choices, with the nearest one if it looks like a typo. */
export function unknownWord(
  reading: Reading,
  word: Word,
  choices: readonly string[],
  what: string,
): undefined {
  const near = nearWord(word.text, choices)
  if (near === null) return expected(reading, word, what)
  return blame(reading, word, `Unknown word ${shown(word)}. Did you mean \`${near}\`?`)
}

/** Leaves the rest of the line unread, after a mistake that makes its words meaningless. */
export function skipRest(reading: Reading): void {
  reading.taken = reading.line.words.length
}

/** A reader that converts what another one has read. */
export function mapped<V, T>(read: Reader<V>, convert: (value: V) => T): Reader<T> {
  return (reading, word) => {
    const value = read(reading, word)
    return value === undefined ? undefined : convert(value)
  }
}

export function hasMore({ line, taken }: Reading): boolean {
  return taken < line.words.length
}

/** Takes the next word; at the end of the line, an empty one. */
export function take(reading: Reading): Word {
  const word = reading.line.words[reading.taken]
  if (word === undefined) return reading.line.end
  reading.taken++
  return word
}

/** Takes the next word and parses it. */
export function takeAs<T>(reading: Reading, read: Reader<T>): T | undefined {
  return read(reading, take(reading))
}

/** A reader of its word and all that follow it. */
export function allAs<T>(read: Reader<T>): Reader<readonly T[]> {
  return (reading, word) => {
    const values = [read(reading, word)]
    while (hasMore(reading)) values.push(takeAs(reading, read))
    return complete(values)
  }
}

/** Takes and parses all remaining words, at least one. */
export function takeAllAs<T>(reading: Reading, read: Reader<T>): readonly T[] | undefined {
  return takeAs(reading, allAs(read))
}

/** The values, or undefined if one of them could not be read. */
export function complete<T>(values: readonly (T | undefined)[]): readonly T[] | undefined {
  const read = values.filter((value) => value !== undefined)
  return read.length === values.length ? read : undefined
}

/**
 * Reads the rest of the line as `key=value` words, each key at most once. `what` lists the keys for
 * error messages.
 */
export function takeSettings<T>(
  reading: Reading,
  readers: ReadonlyMap<string, Reader<T>>,
  aliases: Readonly<Record<string, string>> = {},
  what = `one of ${[...readers.keys()].join(', ')}`,
): readonly T[] | undefined {
  const spellings = [...readers.keys(), ...Object.keys(aliases)]
  const keysLeft = new Set(readers.keys())

  function readSetting(word: Word): T | undefined {
    const [key, value] = splitOnce(word, /==?|:/) ?? [word, null]
    offer(reading, key, () => [...keysLeft].map((name) => `${name}=`))
    if (value === null) skipRest(reading)
    const spelling = findName(key.text, spellings) ?? ''
    const name = aliases[spelling] ?? spelling
    const read = readers.get(name)
    if (read === undefined) return unknownWord(reading, key, spellings, what)
    if (!keysLeft.has(name)) return blame(reading, key, `${shown(key)} is set twice on this line.`)
    keysLeft.delete(name)
    if (value !== null) return read(reading, value)
    const end = part(word, word.text.length)
    return expected(reading, end, `\`=\` and a value behind \`${key.text}\``)
  }

  const settings: (T | undefined)[] = []
  while (hasMore(reading)) settings.push(readSetting(take(reading)))
  return complete(settings)
}

/** The same for a line with a single setting. Null if the line leaves it out. */
export function takeSetting<T>(
  reading: Reading,
  key: string,
  read: Reader<T>,
): T | null | undefined {
  const values = takeSettings(reading, new Map([[key, read]]))
  return values && (values[0] ?? null)
}
