import { CannotJudge } from '../../core/lib/cannot-judge'
import { endOfString } from '../../core/lib/json'

export class Keyword {
  readonly name: string
  constructor(name: string) {
    this.name = name
  }
}

/** Stands for every form that a history can't use: a symbol, character, ratio, set, or printed Java object. */
const unused = Symbol('unused')

/** The keys and values of the maps whose keys are not all keywords. An object can't tell 1, "1" and :1 apart. */
const mapItems = new WeakMap<object, readonly unknown[]>()

export const maxDepth = 200
export const maxFormLength = 1_000_000
const closers: Readonly<Record<string, string>> = { '{': '}', '[': ']', '(': ')' }
/** A character such as `\a`, a printed Java object such as `#<…>`, or any other word. */
const atom = /\\[^][^\s,;()[\]{}"\\]*|#<[^\n]{0,1000}?>(?=[\s,)\]}])|[^\s,;()[\]{}"\\]+/y
const constants = new Map<string, unknown>([
  ['nil', null],
  ['null', null],
  ['true', true],
  ['false', false],
])
const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' }

/**
 * Reads EDN as Clojure prints it, which is more than EDN: Jepsen writes exceptions and Java objects into its
 * histories. Lists become arrays, maps become objects, and integers that a double can't hold become bigints.
 * Throws a CannotJudge with the line at which the form begins.
 */
export class EdnReader {
  at = 0
  private readonly text: string
  private formStart = 0
  private line: number
  private nextLineBreak: number

  constructor(text: string, firstLine = 1) {
    this.text = text
    this.line = firstLine
    this.nextLineBreak = text.indexOf('\n')
  }

  /** Moves to the next form or closing bracket, and returns its first character; '' at the end. */
  peek(depth = 0): string {
    const { text } = this
    for (;;) {
      const char = text.charAt(this.at)
      if (char === ' ' || char === ',' || (char !== '' && char.trim() === '')) this.at++
      else if (char === ';') this.at = text.indexOf('\n', this.at) + 1 || text.length
      else if (char === '#' && text[this.at + 1] === '_') {
        if (depth === 0) this.formStart = this.at
        this.at += 2
        this.readForm(depth + 1)
      } else return char
    }
  }

  /** The line of the current position. */
  currentLine(): number {
    while (this.nextLineBreak >= 0 && this.nextLineBreak < this.at) {
      this.line++
      this.nextLineBreak = this.text.indexOf('\n', this.nextLineBreak + 1)
    }
    return this.line
  }

  read(): unknown {
    this.peek()
    this.currentLine()
    this.formStart = this.at
    return this.readForm(0)
  }

  private readForm(depth: number): unknown {
    if (depth > maxDepth) this.refuse(`Brackets are nested more than ${maxDepth} deep.`)
    const char = this.peek(depth)
    if (this.at - this.formStart > maxFormLength)
      this.refuse('This operation does not end within a million characters.')
    if (char === '"') return this.readString()
    if (char === '[' || char === '(') return this.readItems(depth)
    if (char === '{') return this.readMap(depth)
    // Metadata comes before its form, and is skipped.
    if (char === '^') {
      this.at++
      this.readForm(depth + 1)
      return this.readForm(depth + 1)
    }
    atom.lastIndex = this.at
    const word = atom.exec(this.text)?.[0]
    if (word === undefined) this.refuseBracket(char)
    this.at += word.length
    if (char === ':') return new Keyword(word.slice(1))
    if (char === '#' && !/^#[#'<]/.test(word)) return this.readTagged(word, depth)
    if (/^[-+]?\d+N?$/.test(word)) {
      const digits = word.replace('N', '')
      return Number.isSafeInteger(Number(digits)) ? Number(digits) : BigInt(digits)
    }
    if (/^[-+]?\d+(\.\d*)?([eE][-+]?\d+)?M?$/.test(word)) return parseFloat(word)
    return constants.has(word) ? constants.get(word) : unused
  }

  /** A record is its map, and a date its text. */
  private readTagged(tag: string, depth: number): unknown {
    const isMap = this.peek(depth + 1) === '{'
    const isSetOrNamespacedMap = isMap && (tag === '#' || tag.startsWith('#:'))
    if (isSetOrNamespacedMap) {
      this.readItems(depth)
      return unused
    }
    const value = this.readForm(depth + 1)
    return isMap || tag === '#inst' || tag === '#uuid' ? value : unused
  }

  private readItems(depth: number): unknown[] {
    const closer = closers[this.text.charAt(this.at++)]
    const items: unknown[] = []
    while (this.peek(depth + 1) !== closer) items.push(this.readForm(depth + 1))
    this.at++
    return items
  }

  private readMap(depth: number): Record<string, unknown> {
    const items = this.readItems(depth)
    const isOperation =
      depth <= 1 && items.some((key) => key instanceof Keyword && key.name === 'process')
    if (isOperation && items.length % 2 === 1)
      this.refuse("This operation can't be read: a key has no value.")
    const map: Record<string, unknown> = Object.create(null)
    for (let i = 0; i < items.length; i += 2) {
      const key = items[i]
      const text = key instanceof Keyword ? key.name : key
      const name = typeof text === 'string' ? text : `key ${i / 2}`
      if (isOperation && name in map) this.refuse(`This operation has :${name} twice.`)
      map[name] = items[i + 1]
      if (!(key instanceof Keyword)) mapItems.set(map, items)
    }
    return map
  }

  private readString(): string {
    const end = endOfString(this.text, this.at)
    if (end < 0) this.refuseBracket('')
    const content = this.text.slice(this.at + 1, end)
    this.at = end + 1
    return content.replaceAll(/\\(u[\da-fA-F]{4}|[^])/g, (_, code: string) =>
      code.length > 1 ? String.fromCharCode(parseInt(code.slice(1), 16)) : (escapes[code] ?? code),
    )
  }

  private refuseBracket(char: string): never {
    if (char === '') this.refuse('This operation is not closed. Is the file cut off?')
    this.refuse(`The brackets don't match: “${char}” was not expected.`)
  }

  private refuse(problem: string): never {
    throw new CannotJudge(this.line, problem)
  }
}

export const isCollection = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !(value instanceof Keyword)

/** The entries of an EDN map or a JSON object, with their keys as they were written. */
export function entriesOf(map: object): (readonly [key: unknown, value: unknown])[] {
  const items = mapItems.get(map)
  if (items !== undefined)
    return items.flatMap((key, i) => (i % 2 === 0 ? [[key, items[i + 1]] as const] : []))
  const isEdn = Object.getPrototypeOf(map) === null
  return Object.entries(map).map(([name, value]) => [isEdn ? new Keyword(name) : name, value])
}

/** EDN with sorted maps, so that equal values have equal texts. Null if a part of the value was not kept. */
export function printEdn(value: unknown): string | null {
  if (value === null) return 'nil'
  if (value instanceof Keyword) return `:${value.name}`
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean')
    return String(value)
  if (!isCollection(value)) return null
  if (Array.isArray(value)) {
    const items = value.map(printEdn)
    return items.includes(null) ? null : `[${items.join(' ')}]`
  }
  const entries = entriesOf(value).map((entry) => entry.map(printEdn))
  if (entries.flat().includes(null)) return null
  return `{${entries
    .map((entry) => entry.join(' '))
    .sort()
    .join(', ')}}`
}
