import { CannotJudge } from '../../core/lib/cannot-judge'
import { isCutNotice } from '../../core/lib/cut-notice'
import { endOfString } from '../../core/lib/json'
import { reasonOf } from '../../core/lib/reason-of'
import { EdnReader, Keyword, maxDepth, maxFormLength } from './edn'

/** One map, object, vector or line of a history file. */
export interface Row {
  readonly fields: Readonly<Record<string, unknown>>
  readonly line: number
  /** How much of the file is read with it, from 0 to 1. */
  readonly done: number
  /** Whether it is a line of a log, which one process writes in order. */
  readonly isLogged?: boolean
  /** A line before it which says that output was cut. */
  readonly cutLine?: number | undefined
}

export function refuse(line: number, problem: string): never {
  throw new CannotJudge(line, problem)
}

/** The text of a keyword, string or number, such as a process or a type. Null for other values. */
export function nameOf(value: unknown): string | null {
  if (value instanceof Keyword) return value.name
  return typeof value === 'string' || typeof value === 'number'
    ? String(value).replace(/^:/, '')
    : null
}

/** Null without an `:index`, for which Jepsen also writes -1. */
export function indexOf({ fields: { index } }: Row): number | null {
  if (typeof index === 'string' && /^\d+$/.test(index)) return Number(index)
  return typeof index === 'number' && index >= 0 ? index : null
}

/** Whether a text has EDN or JSON forms, rather than the lines of `history.txt` or of a log. */
export function hasForms(text: string): boolean {
  const head = text
    .slice(0, 100_000)
    .replaceAll(/^[ \t]*;.*/gm, '')
    .trimStart()
  const isJsonLog = /^\{.*"logger_name"\s*:/.test(head)
  const hasTimeInBrackets = /^\[\s*\d[\d\s:.,TZ+-]*\]/.test(head)
  if (isJsonLog || hasTimeInBrackets) return false
  // A map, a list, a record or a discarded form; or a vector of forms or of one row. A log line may begin with `[` too.
  return /^($|[{(]|#[\w.]+\s*\{|#_|\[\s*($|[{[(\]#]|[^\s\],]+[\s,]+["':]+(invoke|ok|fail|info)\b))/.test(
    head,
  )
}

/** The EDN maps, JSON objects or vectors of a file, which may stand in one list. */
export function* rowsInForms(text: string): Generator<Row> {
  const reader = new EdnReader(text)
  const first = reader.peek()
  const listLine = reader.currentLine()
  const isList = /^[[(]\s*($|[{[(\])#;])/.test(text.slice(reader.at, reader.at + 1000))
  const listCloser = first === '[' ? ']' : ')'
  // Without a list, the rows end with the text, where `peek` gives ''.
  const closer = isList ? listCloser : ''
  if (isList) reader.at++
  let lastEnd = 0
  for (let char = reader.peek(); char !== closer; char = reader.peek()) {
    const line = reader.currentLine()
    if (char === '') refuse(listLine, 'This list is not closed. Is the file cut off?')
    if (!'{[(#'.includes(char)) refuse(line, `An operation in braces was expected, not “${char}”.`)
    const cutLine = cutLineIn(text.slice(lastEnd, reader.at), line)
    jsonStart.lastIndex = reader.at
    const form = jsonStart.test(text) ? readJson(text, reader, line) : reader.read()
    lastEnd = reader.at
    yield { fields: fieldsOf(form, line), line, done: reader.at / text.length, cutLine }
  }
  reader.at++
  if (isList && reader.peek() !== '')
    refuse(reader.currentLine(), 'A history is one list of operations. Join the lists into one.')
}

/** Looks through the last comments before the row in `line`. */
function cutLineIn(between: string, line: number): number | undefined {
  if (!between.includes(';')) return undefined
  const distance = between.slice(-10_000).split('\n').reverse().findIndex(isCutNotice)
  return distance < 0 ? undefined : line - distance
}

const jsonStart = /\{\s*"/y

function fieldsOf(form: unknown, line: number): Row['fields'] {
  if (typeof form !== 'object' || form === null)
    refuse(line, 'An operation in braces was expected.')
  if ('client' in form && 'f' in form && !('process' in form)) {
    const { client, ...others } = form
    return { ...others, process: client }
  }
  if (!Array.isArray(form)) return form as Row['fields']
  const [process, type, f, value, error]: readonly unknown[] = form
  const maxLength = nameOf(type) === 'invoke' ? 4 : 5
  if (form.length < 4 || form.length > maxLength || nameOf(type) === null)
    refuse(line, 'A row in brackets is [process type f value], with nothing else but an error.')
  return { process, type, f, value, error }
}

/** Integers and fractions with more digits than a double keeps become strings. */
function readJson(text: string, reader: EdnReader, line: number): unknown {
  const start = reader.at
  let end = start
  let depth = 0
  // JSON.parse would silently keep the last of two fields with one name.
  let members = 0
  do {
    const char = text[end]
    if (char === '"') end = endOfString(text, end)
    else if (char === '{' || char === '[') depth++
    else if (char === '}' || char === ']') depth--
    else if (char === ':' && depth === 1) members++
    if (end < 0 || char === undefined)
      refuse(line, 'This operation is not closed. Is the file cut off?')
    if (depth > maxDepth) refuse(line, `Brackets are nested more than ${maxDepth} deep.`)
    end++
    if (end - start > maxFormLength)
      refuse(line, 'This operation does not end within a million characters.')
  } while (depth > 0)
  reader.at = end
  let parsed: object
  try {
    parsed = JSON.parse(quoteLongNumbers(text.slice(start, end)))
  } catch (error) {
    refuse(line, `This operation can't be read: ${reasonOf(error)}`)
  }
  if (Object.keys(parsed).length < members) refuse(line, 'This operation has a field twice.')
  return parsed
}

function quoteLongNumbers(json: string): string {
  if (!/[\d.]{16}/.test(json)) return json
  const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|(?<![\w.+-])(-?[\d.]{16,})(?![\w.])/g
  return json.replace(stringOrNumber, (whole, digits?: string) =>
    digits === undefined ? whole : `"${digits}"`,
  )
}
