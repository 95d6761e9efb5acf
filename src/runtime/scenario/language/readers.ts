import { isKey, isValue } from '../../../core/kv/operation'
import { findName } from '../../../core/lib/find-name'
import { micros, serverId, type Micros, type ServerId } from '../../../core/raft/index'
import { isFirstReport } from './known'
import {
  messageAliases,
  messageCodes,
  type Link,
  type MessageCode,
  type Pattern,
  type Servers,
} from './pattern'
import {
  blame,
  expected,
  hasMore,
  mapped,
  offer,
  takeAs,
  takeSetting,
  unknownWord,
  type Reader,
  type Reading,
} from './reading'
import { part, split, splitOnce, type Word } from './words'

/** Any valid server name, whether the scenario has that server or not. */
export const readServerName: Reader<ServerId> = (reading, word) => {
  const isName = /^S[1-9]$/i.test(word.text)
  return isName ? serverId(word.text.toUpperCase()) : expected(reading, word, 'a server, S1 to S9')
}

/** The name of a server in `cluster` or `spare`. */
export const readServer: Reader<ServerId> = (reading, word) => {
  offer(reading, word, () => serversKnown(reading))
  const server = readServerName(reading, word)
  const { servers } = reading.known
  if (server === undefined || servers === null || servers.has(server)) return server
  if (reading.known.reported.has('servers') || !isFirstReport(reading.known, server)) return server
  const all = [...servers].join(', ')
  return blame(
    reading,
    word,
    `${server} is not in \`cluster\` or \`spare\`: expected one of ${all}.`,
  )
}

/** `S1,S2`, `S1S2` or `{S1,S2}` */
export const readServers: Reader<readonly ServerId[]> = (reading, word) =>
  distinct(reading, serverNamesIn(word), readServer)

export function serverNamesIn(word: Word): readonly Word[] {
  return split(withoutBrackets(word), /,|(?<=\d)(?=[Ss]\d)/)
}

/** The items of a list that may be empty: `1,2`, `[1,2]`, `[]`, `-` or nothing. */
export function itemsOf(word: Word): readonly Word[] {
  const list = withoutBrackets(word)
  return list.text === '' || isNone(list.text) ? [] : split(list, /,/)
}

function withoutBrackets(word: Word): Word {
  return /^(\[.*\]|\{.*\})$/.test(word.text) ? part(word, 1, word.text.length - 1) : word
}

/** Between the ends of a link. */
export const arrow = /[-–—=]{0,2}>|→/

/** `@S1` */
export const readAddress: Reader<ServerId> = (reading, word) => {
  if (word.text.startsWith('@')) return readServer(reading, part(word, 1))
  if (/^S\d$/i.test(word.text)) return readServer(reading, word)
  offer(reading, word, () => serversKnown(reading).map((server) => `@${server}`))
  return expected(reading, word, 'the server asked, such as @S1')
}

/** `S1>S2`: two different servers. */
export const readPair: Reader<{ from: ServerId; to: ServerId }> = (reading, word) => {
  const ends = splitOnce(word, arrow)
  if (ends === null) return expectLink(reading, word)
  const from = readServer(reading, ends[0])
  const to = readServer(reading, ends[1])
  if (from === undefined || to === undefined) return undefined
  return from === to ? expected(reading, word, 'two servers') : { from, to }
}

/** `S1>S2,S3`, `S1,S2>*` */
export const readLink: Reader<Link> = (reading, word) => {
  const ends = splitOnce(word, arrow)
  if (ends === null) return expectLink(reading, word)
  const from = readSide(reading, ends[0])
  const to = readSide(reading, ends[1])
  if (from === undefined || to === undefined) return undefined
  const isOne = from !== '*' && to !== '*' && from.length === 1 && to.length === 1
  return isOne && from[0] === to[0] ? expected(reading, word, 'two servers') : { from, to }
}

function expectLink(reading: Reading, word: Word): undefined {
  offer(reading, word, () => serversKnown(reading).map((server) => `${server}>`))
  return expected(reading, word, 'FROM>TO')
}

function serversKnown({ known }: Reading): readonly ServerId[] {
  return [...(known.servers ?? [])]
}

/** `AE`, `RV|AE S1>S2`, `*`, `AE S1>S2 nth=2`. */
export function takePattern(reading: Reading): Pattern | undefined {
  const types = takeAs(reading, readTypes)
  const link = hasMore(reading) && !isNth(reading) ? takeAs(reading, readLink) : null
  const nth = isNth(reading) ? takeSetting(reading, 'nth', wholeFrom(1)) : null
  if (types === undefined || link === undefined || nth === undefined) return undefined
  return { types, link, nth }
}

function isNth({ line, taken }: Reading): boolean {
  return /^nth/i.test(line.words[taken]?.text ?? '')
}

function readSide(reading: Reading, word: Word): Servers | undefined {
  return word.text === '*' ? '*' : readServers(reading, word)
}

export const readTypes: Reader<Pattern['types']> = (reading, word) => {
  if (/^(\*|all|any)$/i.test(word.text)) return '*'
  const names = split(word, /[|,]/)
  const all = `one of ${messageCodes.join(', ')}`
  const what = names.length > 1 ? all : `${all} or *`
  return distinct(reading, names, (_, name) => readMessageCode(reading, name, what))
}

/** Words of the page that don't name exactly one type of message. */
const ambiguousMessages: ReadonlyMap<string, string> = new Map([
  ['pre-vote', 'Did you mean the request, `PV`, or its answer, `PVR`?'],
  ['heartbeat', 'A heartbeat is an AppendEntries without entries. Did you mean `AE`?'],
  ['acknowledgement', 'A line can’t tell acknowledgements from refusals. Did you mean `AER`?'],
  ['refusal', 'A line can’t tell refusals from acknowledgements. Did you mean `AER`?'],
])

export function readMessageCode(
  reading: Reading,
  word: Word,
  what?: string,
): MessageCode | undefined {
  const question = ambiguousMessages.get(word.text.toLowerCase())
  if (question !== undefined) return blame(reading, word, question)
  return oneOf(messageCodes, messageAliases, what)(reading, word)
}

/** A whole number in a range, without a sign or leading zeros. */
export function wholeFrom(least: number, most = 1_000_000_000): Reader<number> {
  return (reading, word) => {
    const n = Number(/^(0|[1-9]\d{0,9})$/.exec(word.text)?.[1])
    const isGood = n >= least && n <= most
    return isGood ? n : expected(reading, word, `a whole number from ${least} to ${most}`)
  }
}

/** A decimal number such as 0.25 as thousandths, so that it stays exact. */
export function thousandthsFrom(least: number, most: number): Reader<number> {
  return (reading, word) => {
    const n = thousandthsIn(word.text)
    if (n >= least * 1000 && n <= most * 1000) return n
    const what = `a number from ${least} to ${most} with at most three places behind the point`
    return expected(reading, word, what)
  }
}

/** NaN if the text is no number. */
function thousandthsIn(text: string): number {
  return /^(\d{1,10}|\d{0,10}\.\d{1,3})$/.test(text) ? Math.round(Number(text) * 1000) : NaN
}

/** A number with `ms`, `s` or no unit, which means milliseconds. NaN for anything else. */
function microsIn(text: string): number {
  const [, number = '', seconds] =
    /^([\d.]+)(?:ms|milliseconds?|(s|sec|seconds?))?$/i.exec(text) ?? []
  return thousandthsIn(number) * (seconds === undefined ? 1 : 1000)
}

/** `150`, `150ms` or `0.15s`, read as microseconds. */
export function durationUpTo(mostMs: number, leastMs = 0): Reader<Micros> {
  return (reading, word) => {
    const duration = microsIn(word.text)
    if (duration >= leastMs * 1000 && duration <= mostMs * 1000) return micros(duration)
    return expected(
      reading,
      word,
      `a time from ${leastMs} to ${mostMs} ms, such as 150, 150ms or 1.5s`,
    )
  }
}

/** `3s`, `500ms`: whole milliseconds up to ten seconds. The unit is needed, because `run 3` could mean either. */
export const readSeconds: Reader<Micros> = (reading, word) => {
  const duration = /[a-z]$/i.test(word.text) ? microsIn(word.text) : NaN
  const isFine = duration > 0 && duration <= 10_000_000 && duration % 1000 === 0
  return isFine
    ? micros(duration)
    : expected(reading, word, 'a time of up to 10 seconds with its unit, such as 3s or 500ms')
}

/** One of several words or of their aliases, in any letter case. */
export function oneOf<const T extends string>(
  choices: readonly T[],
  aliases: Readonly<Record<string, NoInfer<T>>> = {},
  what = choices.length > 2 ? `one of ${choices.join(', ')}` : choices.join(' or '),
): Reader<T> {
  const spellings = [...choices, ...Object.keys(aliases)]
  return (reading, word) => {
    offer(reading, word, () => choices)
    const found = findName(word.text, choices) ?? aliases[findName(word.text, spellings) ?? '']
    return found ?? unknownWord(reading, word, spellings, what)
  }
}

export const flagAliases = { on: 'true', yes: 'true', off: 'false', no: 'false' } as const

export const readFlag: Reader<boolean> = mapped(
  oneOf(['true', 'false'], flagAliases),
  (text) => text === 'true',
)

export function isNone(text: string): boolean {
  return /^([-–—]|none|nil|null)$/i.test(text)
}

/** Reads null for any word that means none. `none` is the one that is offered. */
export function orNone<T>(none: string, read: Reader<T>): Reader<T | null> {
  return (reading, word) => {
    offer(reading, word, () => [none])
    return word.text === none || isNone(word.text) ? null : read(reading, word)
  }
}

/** Different values separated by commas. */
export function listOf<T extends string>(read: Reader<T>): Reader<readonly T[]> {
  return (reading, word) => distinct(reading, split(word, /,/), read)
}

/** Reads several words, and reports one that repeats an earlier value. */
export function distinct<T extends string>(
  reading: Reading,
  words: readonly Word[],
  read: Reader<T>,
): readonly T[] | undefined {
  const values = new Set<T>()
  for (const word of words) {
    const value = read(reading, word)
    if (value === undefined) continue
    if (values.has(value)) blame(reading, word, `${value} is named twice.`)
    values.add(value)
  }
  return values.size === words.length ? [...values] : undefined
}

/** A key of the store. It cannot contain characters that the language uses next to keys. */
export const readKey: Reader<string> = (reading, word) => {
  const isGood = /^[^=~,@\p{Cc}\p{Cs}]+$/u.test(word.text) && isKey(word.text)
  return isGood ? word.text : expected(reading, word, 'a key of 1 to 1024 bytes, without = ~ , @')
}

/** A value of the store. */
export const readValue: Reader<string> = (reading, word) => {
  if (word.text === 'nil') return blame(reading, word, '`nil` stands for an absent value.')
  const isGood = /^[^\p{Cc}\p{Cs}]+$/u.test(word.text) && isValue(word.text)
  return isGood ? word.text : expected(reading, word, 'a value')
}

/** The same for a line that writes the key or the value. See `mayBeStored`. */
export function written(what: 'keys' | 'values'): Reader<string> {
  return (reading, word) => {
    reading.known[what].add(word.text)
    return (what === 'keys' ? readKey : readValue)(reading, word)
  }
}
