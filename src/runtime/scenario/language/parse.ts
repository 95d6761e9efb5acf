import { nearWord } from '../../../core/lib/near-word'
import { fitsUtf8 } from '../../../core/lib/utf8'
import { advance, isFirstReport, misplaced, nothingKnown, type Known } from './known'
import { keywordAliases, keywordOf, normalizeLine } from './normalize'
import {
  parseAdd,
  parseChange,
  parseClock,
  parseCrash,
  parseLinks,
  parsePart,
  parseServers,
  readIsFull,
} from './parse-cluster'
import { readExpectation } from './parse-expect'
import {
  parseGoal,
  parseLabel,
  parseSay,
  parseSkip,
  parseStep,
  parseSuppose,
  readAnswer,
  readTarget,
  readText,
} from './parse-lesson'
import {
  parseRead,
  parseRegistration,
  parseWrite,
  readMark,
  readNewMark,
  writes,
} from './parse-request'
import { parseNode, parseOptions } from './parse-settings'
import { picturePartNames } from './picture-parts'
import {
  durationUpTo,
  oneOf,
  readPair,
  readSeconds,
  readServer,
  readServers,
  takePattern,
  wholeFrom,
} from './readers'
import {
  allAs,
  blame,
  expected,
  hasMore,
  offer,
  take,
  takeAs,
  unknownWord,
  type Reader,
  type Reading,
  type ScenarioError,
} from './reading'
import {
  memberVerbs,
  messageVerbs,
  serverVerbs,
  type Scenario,
  type ScenarioLine,
  type Statement,
} from './syntax'
import { unwrapLines } from './unwrap'
import { limits, linesOf, textLine, type TextLine, type Word } from './words'

export type Parsed =
  | { readonly type: 'ok'; readonly scenario: Scenario }
  | { readonly type: 'bad'; readonly errors: readonly ScenarioError[] }

/**
 * Parses a scenario, or returns all its errors.
 *
 * Any text may be given. It checks everything that can be known without running the scenario:
 * words, keys, values and ranges, the order of lines, and that servers, marks and requests exist
 * where they are named. The time it takes is proportional to the length of the text.
 */
export function parseScenario(text: string): Parsed {
  if (!fitsUtf8(text, limits.bytes)) {
    return bad(1, 1, `Expected a file of at most ${limits.bytes / 1024} KiB.`)
  }
  const texts = linesOf(text)
  if (texts.length > limits.lines) {
    return bad(limits.lines + 1, 1, `Expected at most ${limits.lines} lines.`)
  }
  const errors: ScenarioError[] = []
  const known = nothingKnown()
  const lines = unwrapped(texts).map((line, i) => readLine(i + 1, line, known, errors))
  if (known.servers === null && errors.length === 0) {
    return bad(1, 1, 'Expected `cluster S1 S2 S3`: nothing is said here.')
  }
  if (errors.length === 0) return { type: 'ok', scenario: { lines } }
  return { type: 'bad', errors: errors.toSorted((a, b) => a.line - b.line || a.column - b.column) }
}

/** The lines as they were before mail wrapped them. */
export function unwrapped(texts: readonly string[]): readonly string[] {
  return unwrapLines(texts, { keywords: [...statementParsers.keys()], validAmong })
}

function validAmong(texts: readonly string[]): readonly boolean[] {
  const known = nothingKnown()
  return texts.map(
    (text, i) =>
      statementParsers.has(keywordOf(typedLine(i + 1, text).words[0])) &&
      readLine(i + 1, text, known, []).statement !== null,
  )
}

function bad(line: number, column: number, sentence: string): Parsed {
  return { type: 'bad', errors: [{ line, column, sentence }] }
}

/** Reads one line, knowing those before it. */
export function readLine(
  number: number,
  text: string,
  known: Known,
  errors: ScenarioError[],
): ScenarioLine {
  if (text.length > limits.lineLength) {
    const sentence = `Expected at most ${limits.lineLength} characters on a line.`
    errors.push({ line: number, column: limits.lineLength + 1, sentence })
    return { number, statement: null, columns: [], comment: null }
  }
  const line = splitLine(number, text, known)
  const statement = readStatement({ line, taken: 0, known, errors }) ?? null
  return {
    number,
    statement,
    columns: line.words.map(({ column }) => column),
    comment: line.comment,
  }
}

const isRequest = (keyword: string): boolean => keyword === 'get' || writes.has(keyword)

/** The words of a line, without looking at the lines before it. */
export function typedLine(number: number, text: string): TextLine {
  return normalizeLine(number, text, isRequest)
}

/**
 * Keys and values may contain commas, operators and invisible characters. So a line that can have some is taken
 * literally if it is valid that way.
 */
function splitLine(number: number, text: string, known: Known): TextLine {
  const typed = typedLine(number, text)
  const keyword = keywordOf(typed.words[0])
  if (!isRequest(keyword) && keyword !== 'node' && keyword !== 'expect') return typed
  const literal = textLine(number, text)
  if (literal.words.every((word, i) => word.text === typed.words[i]?.text)) return typed
  const copy: Known = {
    ...known,
    declared: new Set(),
    reported: new Set(),
    ...(keyword === 'expect' ? {} : { keys: new Set(), values: new Set() }),
  }
  const errors: ScenarioError[] = []
  readStatement({ line: literal, taken: 0, known: copy, errors })
  return errors.length === 0 ? literal : typed
}

/** Undefined if the line is empty, or if its errors have been reported. */
export function readStatement(reading: Reading): Statement | undefined {
  if (!hasMore(reading)) return undefined
  const { known, errors } = reading
  const word = take(reading)
  offer(reading, word, () => keywordsAfter(known))
  const keyword = keywordOf(word)
  const parse = statementParsers.get(keyword)
  if (parse === undefined) {
    const keywords = [...statementParsers.keys()]
    const spellings = [...keywords, ...Object.keys(keywordAliases)]
    // The line still introduces its names, or later lines would have errors, too.
    const meant = keywordOf({ text: nearWord(word.text, spellings) ?? '', column: 1 })
    if (meant !== '' && misplaced(known, meant) === null) advance(known, meant)
    if (meant === '' && known.servers === null) known.reported.add('order')
    statementParsers.get(meant)?.({ ...reading, errors: [], offers: [] })
    return unknownWord(reading, word, spellings, `one of ${keywords.join(', ')}`)
  }
  const sentence = misplaced(known, keyword)
  if (sentence !== null && isFirstReport(known, 'order')) blame(reading, word, sentence)
  advance(known, keyword)
  const before = errors.length
  const statement = parse(reading)
  if (hasMore(reading)) expected(reading, take(reading), 'the end of the line')
  // Where words count by their position, one that is missing makes all later ones wrong.
  if (!['expect', 'opt', 'node', 'say', 'timeout', 'show', 'hide'].includes(keyword))
    errors.splice(before + 1)
  return errors.length > before ? undefined : statement
}

/** The keywords that a line can have after the lines so far. */
function keywordsAfter(known: Known): readonly string[] {
  return [...statementParsers.keys()].filter((keyword) => misplaced(known, keyword) === null)
}

/**
 * Parses the words that belong to a line's keyword, and leaves any others. It reports an error
 * whenever it returns `undefined`.
 */
type StatementParser = (reading: Reading) => Statement | undefined

/** Every keyword, with the parser for the rest of its line. */
export const statementParsers: ReadonlyMap<string, StatementParser> = new Map<
  string,
  StatementParser
>([
  ...table(['cluster', 'spare'], parseServers),
  ['opt', parseOptions],
  ...withFields(['seed'], { seed: wholeFrom(1) }),
  ['node', parseNode],
  ...withFields(['ready'], {}),
  ...withFields(['timeout'], { servers: allAs(readServer) }),
  ...table(messageVerbs, (type, reading) => {
    const pattern = takePattern(reading)
    return pattern && { type, pattern }
  }),
  ['release', parseRelease],
  ...withFields(['settle'], {}),
  ['crash', parseCrash],
  ...withFields(serverVerbs, { server: readServer }),
  ...withFields(['disk'], { server: readServer, isFull: readIsFull }),
  ['part', parsePart],
  ...table(['cut', 'heal'], parseLinks),
  ...table([...writes.keys()], parseWrite),
  ['get', parseRead],
  ['register', parseRegistration],
  ...withFields(['wait'], { duration: durationUpTo(3_600_000) }),
  ...withFields(['run'], { duration: readSeconds }),
  ['clock', parseClock],
  ['transfer', parseTransfer],
  ['add', parseAdd],
  ...withFields(memberVerbs, { server: readServer }),
  ...table(['conf', 'joint'], parseChange),
  ...withFields(['setconf'], { servers: readServers, voters: readServers }),
  ...withFields(['mark'], { name: readNewMark }),
  ...withFields(['fork'], { name: readMark }),
  ...withFields(['expect'], { expectations: allAs(readExpectation) }),
  ['recording', parseRecording],
  ...withFields(['event'], { event: wholeFrom(0) }),
  ...withFields(['title', 'about', 'source', 'ask', 'pick', 'order', 'hint', 'code'], {
    text: readText,
  }),
  ...withFields(['level'], { count: wholeFrom(1, 5) }),
  ...withFields(['minutes', 'pace', 'par', 'moves'], { count: wholeFrom(1, 60) }),
  ...table(['goal', 'lost'], parseGoal),
  ...withFields(['section'], { text: readText }),
  ['say', parseSay],
  ...withFields(['look'], { at: readTarget }),
  ['suppose', parseSuppose],
  ['step', parseStep],
  ...withFields(['show', 'hide'], { parts: allAs(oneOf(picturePartNames)) }),
  ['label', parseLabel],
  ['skip', parseSkip],
  ...withFields(['right', 'wrong'], { answer: readAnswer, why: readText }),
])

/** The parsers of lines whose words are the fields of their statement, in the order of the readers. */
function withFields<const T extends Statement['type']>(
  types: readonly T[],
  readers: NoInfer<FieldReaders<Statement & { readonly type: T }>>,
): readonly [T, StatementParser][] {
  return table(types, (type, reading) => {
    const fields = Object.entries<Reader<unknown>>(readers).map(([name, read]) => [
      name,
      takeAs(reading, read),
    ])
    return fields.some(([, value]) => value === undefined)
      ? undefined
      : { type, ...Object.fromEntries(fields) }
  })
}

type FieldReaders<S> = { readonly [Name in Exclude<keyof S, 'type'>]: Reader<S[Name]> }

function table<T extends string>(
  words: readonly T[],
  parse: (word: T, reading: Reading) => Statement | undefined,
): readonly [T, StatementParser][] {
  return words.map((word) => [word, (reading) => parse(word, reading)])
}

function parseRelease(reading: Reading): Statement | undefined {
  const pattern = hasMore(reading) ? takePattern(reading) : null
  return pattern === undefined ? undefined : { type: 'release', pattern }
}

/** White space means nothing here. Damage often hits many lines alike, so only the first is reported. */
function parseRecording(reading: Reading): Statement | undefined {
  const words: Word[] = []
  while (hasMore(reading)) words.push(take(reading))
  const foreign = words.find(({ text }) => !/^[\w-]+$/.test(text))
  if (foreign === undefined)
    return { type: 'recording', data: words.map(({ text }) => text).join('') }
  if (!isFirstReport(reading.known, 'recording')) return undefined
  return expected(
    reading,
    foreign,
    'a piece of a recording, with only letters, digits, `-` and `_`',
  )
}

function parseTransfer(reading: Reading): Statement | undefined {
  const ends = takeAs(reading, readPair)
  return ends && { type: 'transfer', ...ends }
}
