import { findName } from '../../../core/lib/find-name'
import { logIndex } from '../../../core/raft/index'
import type { LinkRule } from '../../../core/server/links'
import { maxDelayMs } from '../../../core/world/bounds'
import { quantifiers, roleWords } from '../../../core/world/predicate/predicate'
import { parsePredicate } from '../../../core/world/predicate/predicate-parse'
import { clusterFieldNames, serverFieldSpellings } from '../../../core/world/predicate/state-fields'
import { invariantNames } from './expectation'
import type { LinkChoice } from '../../../core/world/request'
import { readStateKey } from './parse-expect'
import { messageAliases, messageCodes } from './pattern'
import {
  arrow,
  readMessageCode,
  readPair,
  readServer,
  readServers,
  thousandthsFrom,
  wholeFrom,
} from './readers'
import {
  blame,
  complete,
  expected,
  hasMore,
  mapped,
  offer,
  skipRest,
  take,
  takeAs,
  takeSettings,
  type Reader,
  type Reading,
} from './reading'
import type { LogAnswer, Statement, Supposition, Target } from './syntax'
import { part, split, splitOnce, type Word } from './words'

/** `say "S1 has {S1.votes} votes."` */
export function parseSay(reading: Reading): Statement | undefined {
  const word = take(reading)
  const text = readText(reading, word)
  if (text === undefined) return undefined
  const values = Array.from(word.text.matchAll(/\{([^{}]*)\}/g), ({ 1: inner = '', index }) => {
    const from = index + 1 + inner.length - inner.trimStart().length
    return readStateKey(reading, part(word, from, from + inner.trim().length))
  })
  const all = complete(values)
  return all && { type: 'say', text, values: all }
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
    invariantNames,
  )
  const condition = words.map((word) => word.text).join(' ')
  if (parsed.type === 'parsed') return { type, text, condition }
  const place = { text: '', column: first.column + parsed.column - 1 }
  return blame(reading, place, `Expected a condition: ${parsed.problem}`)
}

/** Checks the servers in a word of a condition, and says which words it can end with. */
function readNames(reading: Reading, word: Word): void {
  for (const { 0: name, index } of word.text.matchAll(/(?<!kv\.|["'“‘])\bS\d+\b/gi))
    readServer(reading, part(word, index, index + name.length))
  const begun = part(word, word.text.search(/\w*$/))
  const isField = word.text.includes('.')
  offer(reading, begun, () =>
    isField
      ? serverFieldSpellings
      : [...clusterFieldNames, ...quantifiers, ...roleWords, ...(reading.known.servers ?? [])],
  )
}

/** `suppose S4 S3,S4,S5 S1.log[3] log=1,2,2` */
export function parseSuppose(reading: Reading): Statement | undefined {
  const leader = takeAs(reading, readServer)
  const voters = takeAs(reading, readServers)
  const entry = takeAs(reading, readEntry)
  const log = hasMore(reading) ? takeAs(reading, readLogAnswer) : null
  if (log === undefined) return undefined
  return leader && voters && entry && { type: 'suppose', leader, voters, entry, log }
}

const readEntry: Reader<Supposition['entry']> = (reading, word) => {
  const target = word.text.includes('[') ? readTarget(reading, word) : undefined
  return target?.type === 'entry' && target.index >= 1 && target.index <= longestLogAnswer
    ? target
    : expected(reading, word, `an entry at index 1 to ${longestLogAnswer}, such as S1.log[2]`)
}

/** `step who-could-vote was=4,5` */
export function parseStep(reading: Reading): Statement | undefined {
  if (isRepeated(reading, 'step')) return undefined
  const name = takeAs(reading, readStepName)
  const was = takeSettings(reading, new Map([['was', readStepNumbers]]), {}, '`was=4`')
  return name === undefined ? undefined : was && { type: 'step', name, was: was.flat() }
}

/** `skip "S5 tries in term 4, and is refused."` */
export function parseSkip(reading: Reading): Statement | undefined {
  if (isRepeated(reading, 'skip')) return undefined
  const word = take(reading)
  const text = readText(reading, word)
  if (text === undefined) return undefined
  return /\{[^{}]*\}/u.test(text)
    ? blame(reading, word, 'Only `say` fills in values: write this one out, without braces.')
    : { type: 'skip', text }
}

/** Reports a line that its step has already. */
function isRepeated(reading: Reading, keyword: 'step' | 'skip'): boolean {
  const { known, line } = reading
  const before = known.step?.[keyword]
  if (known.step !== null) known.step[keyword] ??= line.number
  if (before === undefined) return false
  const sentence = `Expected one \`${keyword}\` between two \`say\` lines, and line ${before} has it.`
  blame(reading, line.words[0] ?? line.end, sentence)
  skipRest(reading)
  return true
}

/** An address tells a name from a number by its first character, and `end` is the lesson's last screen. */
const readStepName: Reader<string> = (reading, word) => {
  const name = word.text.toLowerCase()
  if (!/^[a-z][a-z\d-]{0,39}$/u.test(name))
    return expected(
      reading,
      word,
      'a name of up to 40 letters a to z, digits and hyphens that begins with a letter, such as first-vote',
    )
  if (name === 'end') return blame(reading, word, '`end` is taken: use another name.')
  return claim(reading, word, name)
}

const readStepNumbers: Reader<readonly number[]> = (reading, word) =>
  complete(
    split(word, /,/).map((each) => {
      const number = wholeFrom(1, 999)(reading, each)
      return number === undefined ? undefined : claim(reading, each, number)
    }),
  )

/** A name or number leads to one step only. */
function claim<T extends string | number>(reading: Reading, word: Word, label: T): T | undefined {
  const { known, line } = reading
  const before = known.stepLabels.get(label)
  if (before !== undefined)
    return blame(reading, word, `\`${label}\` leads to the step on line ${before} already.`)
  known.stepLabels.set(label, line.number)
  return label
}

/** The first word of `right S2 "It has the longer log."` or `wrong "Nobody" "Two of three are enough."` */
export const readAnswer: Reader<string | LogAnswer | Target> = (reading, word) => {
  const readOther = /^log=/iu.test(word.text) ? readLogAnswer : readTarget
  return /^["“„”«'‘]/.test(word.text) ? readText(reading, word) : readOther(reading, word)
}

const longestLogAnswer = 12

/** `log=1,1,2` or `log=[1, 1, 2]`. `log=` is an empty log. */
const readLogAnswer: Reader<LogAnswer> = (reading, word) => {
  const list = word.text.slice('log='.length).replace(/^\[(.*)\]$/u, '$1')
  const terms = list === '' ? [] : list.split(',')
  const isLog = /^log=/iu.test(word.text) && terms.length <= longestLogAnswer
  return isLog && terms.every((term) => /^[1-9]\d?$/u.test(term))
    ? { type: 'log', terms: terms.map(Number) }
    : expected(reading, word, `up to ${longestLogAnswer} terms from 1 to 99, such as log=1,1,2`)
}

export const readText: Reader<string> = (reading, word) => {
  if (/^"[^"]+"$/u.test(word.text)) return word.text.slice(1, -1)
  const inner = /^(?:"(?=[^"]*”$)|[“„”«'‘])(.+)[”“»"'’]$/u.exec(word.text)?.[1]
  // A text is printed between straight marks, so it can't contain any.
  if (inner !== undefined) return inner.replaceAll(/(?<!\S)"/g, '“').replaceAll('"', '”')
  // Without the marks, the words behind this one belong to the text.
  skipRest(reading)
  if (/^"[^"]+$/.test(word.text))
    return blame(reading, word, 'The closing quotation mark of this text is missing.')
  return expected(reading, word, 'a text in quotation marks')
}

/** `S1`, `S1>S2`, `S1.log[2]` or, as two words, `RV S1>S2` */
export const readTarget: Reader<Target> = (reading, word) => {
  if (findName(word.text, [...messageCodes, ...Object.keys(messageAliases)]) !== undefined) {
    const code = readMessageCode(reading, word)
    const ends = takeAs(reading, readPair)
    return code && ends && { type: 'message', code, ...ends }
  }
  offer(reading, word, () => messageCodes)
  const [, server, index] = /^(.*)\.log\[(\d{1,9})\]$/iu.exec(word.text) ?? []
  if (server !== undefined) {
    const found = readServer(reading, part(word, 0, server.length))
    return found && { type: 'entry', server: found, index: logIndex(Number(index)) }
  }
  if (arrow.test(word.text)) {
    const ends = readPair(reading, word)
    return ends && { type: 'link', a: ends.from, b: ends.to }
  }
  const found = readServer(reading, word)
  return found && { type: 'server', server: found }
}

/** `label servers loss=25`, `label S1>S2 dup=10 delay=40-120`, `label clients` */
export function parseLabel(reading: Reading): Statement | undefined {
  const which = takeAs(reading, readLinkChoice)
  const faults = takeSettings(reading, labelReaders)
  if (which === undefined || faults === undefined) return undefined
  return { type: 'label', which, rule: faults.length === 0 ? null : Object.assign({}, ...faults) }
}

const linkGroups = ['servers', 'clients'] as const

const readLinkChoice: Reader<LinkChoice> = (reading, word) => {
  if (arrow.test(word.text)) {
    const ends = readPair(reading, word)
    return ends && { type: 'one', ...ends }
  }
  offer(reading, word, () => linkGroups)
  const type = findName(word.text, linkGroups)
  return type ? { type } : expected(reading, word, '`servers`, `clients` or a link such as S1>S2')
}

const readDelay: Reader<Partial<LinkRule>> = (reading, word) => {
  const ends = splitOnce(word, /[-–]/) ?? [word, word]
  const [min, max] = ends.map((end) => thousandthsFrom(0, maxDelayMs)(reading, end))
  if (min === undefined || max === undefined) return undefined
  if (min > max) return expected(reading, word, 'the shorter delay first')
  return { delayMinMs: min / 1000, delayMaxMs: max / 1000 }
}

const labelReaders = new Map<string, Reader<Partial<LinkRule>>>([
  ['loss', mapped(thousandthsFrom(0, 100), (n) => ({ lossPercent: n / 1000 }))],
  ['dup', mapped(thousandthsFrom(0, 100), (n) => ({ duplicatePercent: n / 1000 }))],
  ['delay', readDelay],
])
