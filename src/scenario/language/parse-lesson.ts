import { logIndex } from '../../raft/index'
import {
  fieldKinds,
  globalKinds,
  progressNames,
  quantifiers,
  roleWords,
} from '../../world/predicate/predicate'
import { parsePredicate } from '../../world/predicate/predicate-parse'
import type { PlainExpectation } from './expectation'
import { readPlain } from './parse-expect'
import { messageCodes } from './pattern'
import { readPair, readServer, wholeFrom } from './readers'
import { blame, expected, hasMore, offer, take, takeAs } from './reading'
import type { Reader, Reading } from './reading'
import type { Statement, Target } from './syntax'
import { part } from './words'
import type { Word } from './words'

/** `title "Split vote"` */
export function parseText(
  type: 'title' | 'about' | 'source' | 'ask' | 'hint',
  reading: Reading,
): Statement | undefined {
  const text = takeAs(reading, readText)
  return text === undefined ? undefined : { type, text }
}

/** `minutes 3` */
export function parseCount(
  type: 'level' | 'minutes' | 'par' | 'moves',
  reading: Reading,
): Statement | undefined {
  const count = takeAs(reading, wholeFrom(1, type === 'level' ? 5 : 60))
  return count === undefined ? undefined : { type, count }
}

/** `say "S1 has {S1.votes} votes."` */
export function parseSay(reading: Reading): Statement | undefined {
  const word = take(reading)
  const text = readText(reading, word)
  if (text === undefined) return undefined
  const values = Array.from(word.text.matchAll(/\{([^{}]*)\}/g), ({ 0: { length }, index }) =>
    readValueName(reading, part(word, index + 1, index + length - 1)),
  )
  return values.includes(undefined)
    ? undefined
    : { type: 'say', text, values: values.filter((value) => value !== undefined) }
}

/** `goal "Two servers lead" leaders == 2` */
export function parseGoal(type: 'goal' | 'lost', reading: Reading): Statement | undefined {
  const text = takeAs(reading, readText)
  if (text === undefined) return undefined
  const first = take(reading)
  const words = [first]
  while (hasMore(reading)) words.push(take(reading))
  for (const word of words) readNames(reading, word)
  // Each word keeps its distance from the first one, so that an error is found at its column.
  const parsed = parsePredicate(
    words.reduce((before, word) => before.padEnd(word.column - first.column) + word.text, ''),
  )
  const condition = words.map((word) => word.text).join(' ')
  if (parsed.type === 'parsed') return { type, text, condition }
  const place = { text: '', column: first.column + parsed.column - 1 }
  return blame(reading, place, `Expected a condition: ${parsed.problem}`)
}

/** Checks the servers in a word of a condition, and says which words it can end with. */
function readNames(reading: Reading, word: Word): void {
  for (const { 0: name, index } of word.text.matchAll(/\bS\d+\b/g))
    readServer(reading, part(word, index, index + name.length))
  const begun = part(word, word.text.search(/\w*$/))
  const isField = word.text.includes('.')
  offer(reading, begun, () =>
    isField
      ? [...Object.keys(fieldKinds), ...progressNames]
      : [
          ...Object.keys(globalKinds),
          ...quantifiers,
          ...roleWords,
          ...(reading.known.servers ?? []),
        ],
  )
}

/** `look S1.log[2]` */
export function parseLook(reading: Reading): Statement | undefined {
  const at = takeAs(reading, readTarget)
  return at && { type: 'look', at }
}

/** `right S2 "It has the longer log."`, `wrong "Nobody" "Two of three are enough."` */
export function parseAnswer(type: 'right' | 'wrong', reading: Reading): Statement | undefined {
  const word = take(reading)
  const answer = word.text.startsWith('"') ? readText(reading, word) : readTarget(reading, word)
  const why = takeAs(reading, readText)
  return answer === undefined || why === undefined ? undefined : { type, answer, why }
}

const readText: Reader<string> = (reading, word) => {
  if (/^"[^"]+"$/u.test(word.text)) return word.text.slice(1, -1)
  // Without the marks, the words behind this one belong to the text.
  reading.taken = reading.line.words.length
  return expected(reading, word, 'a text in quotation marks')
}

/** `S1`, `S1>S2`, `S1.log[2]` or, as two words, `RV S1>S2` */
const readTarget: Reader<Target> = (reading, word) => {
  offer(reading, word, () => messageCodes)
  const code = messageCodes.find((each) => each === word.text)
  if (code !== undefined) {
    const ends = takeAs(reading, readPair)
    return ends && { type: 'message', code, ...ends }
  }
  const [, server, index] = /^(.*)\.log\[(\d{1,9})\]$/u.exec(word.text) ?? []
  if (server !== undefined) {
    const found = readServer(reading, part(word, 0, server.length))
    return found && { type: 'entry', server: found, index: logIndex(Number(index)) }
  }
  if (word.text.includes('>')) {
    const ends = readPair(reading, word)
    return ends && { type: 'link', a: ends.from, b: ends.to }
  }
  const found = readServer(reading, word)
  return found && { type: 'server', server: found }
}

/** A value of the run, named by the key of an expectation: `S1.term`. */
function readValueName(reading: Reading, word: Word): PlainExpectation | undefined {
  offer(reading, word, () => [...(reading.known.servers ?? [])].map((server) => `${server}.`))
  for (const text of anyValues) {
    const silent: Reading = {
      line: reading.line,
      taken: reading.taken,
      known: reading.known,
      errors: [],
    }
    const found = readPlain(silent, word, { text, column: word.column })
    if (found !== undefined && silent.errors.length === 0) return found
  }
  return blame(reading, word, 'Expected a value as in `expect`, such as {S1.term}.')
}

/** Every key of an expectation accepts one of these. Only the key matters here. */
const anyValues = ['0', '-', 'none', 'ok', 'true', 'leader']
