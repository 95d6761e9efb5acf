import {
  fieldsOf,
  operationTypes,
  type FieldKind,
  type Operation,
  type OperationType,
} from '../../../core/kv/operation'
import { spellings } from '../../../core/kv/spelling'
import { findName, invisible } from '../../../core/lib/find-name'
import { nearWord } from '../../../core/lib/near-word'
import { serverId, type ReadMode, type ServerId } from '../../../core/raft/index'
import { withAsciiSigns } from './full-width'

/** The parsed command, or one sentence that says what is wrong with the line. */
export type ParsedCommand =
  | {
      readonly type: 'command'
      readonly operation: Operation
      readonly server: ServerId | null
      /** How a `get` is answered. Null uses the cluster's option. */
      readonly mode: ReadMode | null
    }
  | { readonly type: 'problem'; readonly text: string }

/** The commands, as the help shows them. */
export const commandForms = Object.values(spellings).map(
  ({ word, example }) => `${word} ${example}`,
)

const forms = `${commandForms.join(', ')}. End it with @S1 to ask only S1.`

/** The words that begin a command. */
export const commandWords = Object.values(spellings).map(({ word }) => word)

/**
 * Parses a line such as `put x 7`. Words are separated by spaces, or quoted. An `=` after the key separates it from
 * the value, so a key that contains `=` needs quotes. `@S2` sends the command to that server only. A `get` may end
 * with a read mode. In `cas`, an unquoted `-` means “absent”. The cluster checks the limits of keys and values.
 * Keys and values may be any text, so full-width signs and the quotation marks of other languages count as signs
 * only if the line is no command as it stands.
 */
export function parseCommand(line: string): ParsedCommand {
  const typed = parseLine(line)
  if (typed.type === 'command' && !hidesWords.test(line)) return typed
  const converted = parseLine(withAsciiSigns(line))
  return converted.type === 'problem' && typed.type === 'command' ? typed : converted
}

/** As they stand, `put x＝"a b"` and `put x＝1 ＠S2` have a key and a value too, but nobody means those. */
const hidesWords =
  /^\s*\S+\s+[^\s"'“„‘＝]+＝(["'“„‘”«‹「『＂]\S*\s+\S|\S+\s+[@＠][SsＳｓ][\d０-９]\s*$)/u

function parseLine(line: string): ParsedCommand {
  const words = splitWords(line)
  if (words === null) return problem('A closing quote is missing.')
  const pins = words.filter(isPin)
  const [verb, ...given] = words.filter((word) => !isPin(word))
  if (verb === undefined) return problem(`Type a command: ${forms}`)
  if (pins.length > 1) return problem('Name only one server, as in: put x 7 @S1')
  const mode = verb.text.toLowerCase() === 'get' ? modeOf(given) : null
  if (mode === undefined) return problem(unknownMode)
  const rest = mode === null ? given : given.slice(0, -1)
  const operation = parseOperation(verb.text.toLowerCase(), rest)
  if (typeof operation === 'string') return problem(operation)
  const pin = pins[0]?.text.slice(1).toUpperCase()
  return { type: 'command', operation, server: pin === undefined ? null : serverId(pin), mode }
}

const modes: readonly ReadMode[] = ['log', 'readIndex', 'lease', 'local']
const unknownMode = 'The read mode is log, readindex, lease or local, as in: get x local @S1'

/** The read mode after a `get`'s key, or undefined if that word is not one. */
function modeOf([key, second]: readonly Word[]): ReadMode | null | undefined {
  if (second === undefined || key?.isBeforeEquals === true) return null
  return findName(second.text.replace(/^mode=/i, ''), modes)
}

interface Word {
  readonly text: string
  readonly isQuoted: boolean
  /** Whether it is the key, and an `=` follows it. */
  readonly isBeforeEquals: boolean
}

/** Other words for the same, beside an operation's full name. */
const synonyms: ReadonlyMap<string, OperationType> = new Map([
  ['set', 'put'],
  ['inc', 'increment'],
])

function parseOperation(verb: string, given: readonly Word[]): Operation | string {
  const isMeant = (each: OperationType) => each === verb || spellings[each].word === verb
  const type = operationTypes.find(isMeant) ?? synonyms.get(verb)
  if (type === undefined) {
    const near = nearWord(verb, commandWords)
    const advice = near === null ? `Try ${forms}` : `Did you mean ${near}?`
    return `Unknown command “${verb}”. ${advice}`
  }
  const fields = fieldsOf(type)
  const [first, ...words] = given
  const least = fields.filter(([, kind]) => kind !== 'amount').length
  const { takes, example } = spellings[type]
  const usage = `${verb} takes ${takes}: ${verb} ${example}`
  if (first?.isBeforeEquals === true) {
    if (fields.length === 0) return `${usage}. Put quotes around a key that contains =.`
    if (words.length === 0) return `A value is missing after “${first.text}=”.`
  }
  if (first === undefined || words.length < least) return usage
  if (words.length > fields.length) {
    // `put x 7 S1`, `put x 7 to S1`, `put x 7 @ S1`.
    const isAddressed = /^(@.*|S\d+)$/i.test(words.at(-1)?.text ?? '')
    if (isAddressed) return `${usage}. End it with @S1 to ask only S1.`
    return least > 0 ? `${usage}. Put quotes around spaces, as in "two words".` : usage
  }
  const values = fields.map(([, kind], i) => valueOf(words[i], kind))
  if (values.includes(undefined)) return `${verb} needs a whole number, not “${words[0]?.text}”.`
  const named = fields.map(([name], i) => [name, values[i]])
  return { type, key: first.text, ...Object.fromEntries(named) }
}

/** Undefined where an amount is no whole number. */
function valueOf(word: Word | undefined, kind: FieldKind): string | number | null | undefined {
  if (word === undefined) return 1
  if (kind === 'text') return word.text
  if (kind === 'textOrAbsent') return word.text === '-' && !word.isQuoted ? null : word.text
  return /^[+-]?\d{1,15}$/.test(word.text) ? Number(word.text) : undefined
}

function isPin(word: Word): boolean {
  return !word.isQuoted && /^@S\d+$/i.test(word.text)
}

/** Inside straight quotes, a backslash escapes the next character. */
const inQuotes = String.raw`"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|[“„]([^”“]*)[”“]|‘(.*?)’(?!\S)`
const nextWord = new RegExp(String.raw`^(?:${inQuotes}|([^"'“„‘]\S*))`)
const nextKey = new RegExp(String.raw`^(?:${inQuotes}|([^"'“„‘][^\s=]*))(\s*=)?`)

/** Null if a quote is not closed. */
function splitWords(line: string): readonly Word[] | null {
  const words: Word[] = []
  let wordsWithoutPins = 0
  let rest = line.trim()
  while (rest !== '') {
    const match = (wordsWithoutPins === 1 ? nextKey : nextWord).exec(rest)
    if (match === null) return null
    const [all, double, single, curly, curlySingle, plain = '', equals] = match
    rest = rest.slice(all.length).trimStart()
    const quoted = (double ?? single)?.replace(/\\(.)/g, '$1') ?? curly ?? curlySingle
    const text = quoted ?? plain.replaceAll(invisible, '')
    const word = { text, isQuoted: quoted !== undefined, isBeforeEquals: equals !== undefined }
    if (text === '' && !word.isQuoted) continue
    words.push(word)
    if (!isPin(word)) wordsWithoutPins++
  }
  return words
}

function problem(text: string): ParsedCommand {
  return { type: 'problem', text }
}

/** What the command line takes besides its example. */
export const commandHint = `Or ${commandWords.filter((word) => word !== 'put').join(', ')}. End with @S1 to ask only S1.`
