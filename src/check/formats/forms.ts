/** One map of an EDN file or one object of a JSON file, and the line where it begins. */
export interface Form {
  readonly text: string
  readonly line: number
}

/** A parsed form. */
export interface Row {
  readonly fields: Readonly<Record<string, unknown>>
  readonly line: number
}

const maxDepth = 64
const maxFormLength = 1_000_000
const closers: Readonly<Record<string, string>> = { '{': '}', '[': ']', '(': ')' }

export function refuse(line: number, reason: string): never {
  throw new Error(`Line ${line}: ${reason}`)
}

/**
 * Splits a file into its maps, which may stand in one list. The parsers tell no line numbers, and the one for
 * EDN accepts unbalanced brackets, so these are checked here.
 */
export function* formsIn(text: string, firstLine = 1): Generator<Form> {
  const open: { readonly closer: string; readonly line: number }[] = []
  let line = firstLine
  let form: { readonly start: number; readonly line: number; readonly depth: number } | null = null
  let part: 'before' | 'within' | 'after' = 'before'
  let isInString = false
  for (let i = 0; i < text.length; i++) {
    const char = text.charAt(i)
    if (form !== null && i - form.start > maxFormLength)
      refuse(form.line, 'This operation does not end within a million characters.')
    if (char === '\n') line++
    else if (form !== null && char === '\\') i++
    else if (form !== null && char === '"') isInString = !isInString
    else if (isInString) continue
    else if (char === ';') i = endOf(/.*/y, text, i) - 1
    else if (char === '{' || char === '[' || char === '(') {
      if (form === null && (char === '{' ? part === 'after' : part !== 'before'))
        refuse(line, 'A history is one list of operations, each in braces.')
      if (form === null && char === '{') form = { start: i, line, depth: open.length }
      part = 'within'
      if (open.push({ closer: closers[char] ?? '', line }) > maxDepth)
        refuse(line, `Brackets are nested more than ${maxDepth} deep.`)
    } else if (char === '}' || char === ']' || char === ')') {
      if (open.pop()?.closer !== char)
        refuse(form?.line ?? line, `The brackets don't match: “${char}” was not expected.`)
      if (form === null) part = 'after'
      else if (open.length === form.depth) {
        yield { text: text.slice(form.start, i + 1), line: form.line }
        form = null
      }
    } else if (form === null) {
      // Jepsen may write the name of a record before its map.
      const end = endOf(/[^\S\n]|,|#[a-z][\w./-]*/iy, text, i)
      if (end === 0) refuse(line, `An operation in braces was expected, not “${char}”.`)
      i = end - 1
    }
  }
  if (form !== null) refuse(form.line, 'This operation is not closed. Is the file cut off?')
  if (open[0] !== undefined) refuse(open[0].line, 'This list is not closed. Is the file cut off?')
}

/** 0 if the pattern doesn't match there. */
function endOf(sticky: RegExp, text: string, start: number): number {
  sticky.lastIndex = start
  sticky.test(text)
  return sticky.lastIndex
}

/** Rewrites the numbers outside strings that have more digits than a double keeps. */
export function replaceLongNumbers(text: string, replace: (digits: string) => string): string {
  if (!/[\d.]{16}/.test(text)) return text
  const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|(?<![\w.+-])(-?[\d.]{16,})(?![\w.])/g
  return text.replace(stringOrNumber, (whole, digits?: string) =>
    digits === undefined ? whole : replace(digits),
  )
}
