import { findName, invisible } from '../../lib/find-name'
import { nearWord } from '../../lib/near-word'
import { ellipsize } from '../../lib/printable'
import { quantifiers, roleWords, type Kind } from './predicate'
import {
  clusterFieldNames,
  progressStates,
  serverFieldNames,
  serverFieldSpellings,
} from './state-fields'

/**
 * A word, number or symbol of a predicate, with its place. Columns begin at 1 and count UTF-16
 * units.
 */
export interface Token {
  readonly type: 'word' | 'number' | 'text' | 'sign' | 'end' | 'bad'
  readonly text: string
  readonly column: number
}

const pattern = new RegExp(
  [
    String.raw`["“'‘](?<text>[^"”'’]*)["”'’]`,
    String.raw`(?<=\.kv\.)(?<key>[\p{L}\p{N}_./:-]+)`,
    String.raw`(?<word>pre-candidate\b|[a-z_]\w*)`,
    String.raw`(?<number>\d+(?:\.\d{1,3})?(?:\s*m?s\b)?)`,
    String.raw`[=!]==?|<=|>=|<>|&&|\|\||[<>()[\]+\-.:!=≠≤≥−]`,
  ].join('|'),
  'iuy',
)

const words = [
  ...clusterFieldNames,
  ...roleWords,
  ...progressStates,
  ...quantifiers,
  'null',
  'true',
  'false',
]

const aliases: ReadonlyMap<string, string> = new Map(
  Object.entries({
    '&&': 'and',
    '||': 'or',
    '!': 'not',
    '=': '==',
    '===': '==',
    '!==': '!=',
    '<>': '!=',
    '≠': '!=',
    '≤': '<=',
    '≥': '>=',
    '−': '-',
    nil: 'null',
    none: 'null',
    crashed: 'down',
  }),
)

/**
 * Splits a predicate's text into tokens, each in its usual spelling. The last one is the end, or the first symbol
 * that is not valid.
 */
export function tokensOf(typed: string): readonly Token[] {
  const text = typed.replaceAll(invisible, '')
  const hidden = Array.from(typed.matchAll(invisible), ({ index }, i) => index - i)
  const tokens: Token[] = []
  let place = 0
  for (;;) {
    while (/\s/.test(text.charAt(place))) place++
    const column = place + 1 + hidden.filter((at) => at <= place).length
    if (place >= text.length) return [...tokens, { type: 'end', text: '', column }]
    pattern.lastIndex = place
    const found = pattern.exec(text)
    if (found === null) {
      const sign = String.fromCodePoint(text.codePointAt(place) ?? 0)
      return [...tokens, { type: 'bad', text: sign, column }]
    }
    tokens.push({ ...tokenOf(found), column })
    place += found[0].length
  }
}

function tokenOf({ 0: found, groups = {} }: RegExpExecArray): Omit<Token, 'column'> {
  const literal = groups['text'] ?? groups['key']
  if (literal !== undefined) return { type: 'text', text: literal }
  if (groups['number'] !== undefined) return { type: 'number', text: found }
  if (/^([a-z]|s\d+)$/i.test(found)) return { type: 'word', text: found.toUpperCase() }
  const text =
    aliases.get(found.toLowerCase()) ?? findName(found, [...words, 'and', 'or', 'not']) ?? found
  return { type: /^\w/.test(text) ? 'word' : 'sign', text }
}

/** The name of each type for error messages. */
export const nouns: Readonly<Record<Kind, string>> = {
  boolean: 'a condition',
  number: 'a number',
  role: 'a role',
  server: 'a server',
  progress: 'a progress state',
  text: 'a text',
  null: 'null',
}

/** The reason why two types cannot be compared, or null. */
export function whyNotCompared(left: Kind, right: Kind, isOrdered: boolean): string | null {
  if (isNumeric(left) && isNumeric(right)) return null
  const isNull = left === 'null' || right === 'null'
  if (isNull && ![left, right].some((kind) => kind === 'server' || kind === 'text'))
    return 'only a server or a value of the store can be null, as in S1.vote == null'
  if (left !== right && !isNull) return `${nouns[left]} cannot be compared with ${nouns[right]}`
  if (isOrdered) return `${nouns[left]} is not more or less: use “==” or “!=”`
  return null
}

/** A token as error messages quote it. */
export function shown({ type, text }: Token): string {
  return type === 'end' ? 'the end' : `“${short(text)}”`
}

/** A value of the store can be used as a number. */
export function isNumeric(kind: Kind): boolean {
  return kind === 'number' || kind === 'text'
}

/** The error for an unknown word. */
export function whyUnknown(text: string): string {
  if (/^[A-Z]$/.test(text))
    return `“${text}” stands for a server only inside any(${text}: …), all(…) or count(…)`
  return `there is no “${short(text)}”${meant(text, words)}`
}

/** The error for an unknown field. */
export function whyNoField(text: string): string {
  return `there is no field “${short(text)}”${meant(text, serverFieldNames, serverFieldSpellings)}`
}

function meant(text: string, known: readonly string[], spellings = known): string {
  const near = nearWord(text, spellings)
  return near === null ? `; there are ${known.join(', ')}` : `; did you mean “${near}”?`
}

function short(text: string): string {
  return ellipsize(text, 20)
}
