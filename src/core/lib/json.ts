/** The deepest nesting accepted. The JSON written by this project has about 20 levels at most. */
export const maxDepth = 200
/** Shorter texts are not checked for nesting: they can't do harm, and thousands of commands are parsed. */
const harmless = 1000

const quote = 0x22
const opens = { list: 0x5b, object: 0x7b }
const closes = { list: 0x5d, object: 0x7d }

/**
 * Parses JSON from outside; undefined if it is invalid. The nesting is checked first, since the parser takes
 * four seconds for a million nested brackets.
 */
export function parseJson(text: string): unknown {
  if (text.length > harmless && isDeep(text)) return undefined
  try {
    const value: unknown = JSON.parse(text)
    return value
  } catch {
    return undefined
  }
}

export function isDeep(text: string): boolean {
  let depth = 0
  for (let i = 0; i < text.length; i++) {
    const sign = text.charCodeAt(i)
    if (sign === quote) {
      i = endOfString(text, i)
      if (i < 0) return false
    } else if (sign === opens.list || sign === opens.object) {
      if (++depth > maxDepth) return true
    } else if (sign === closes.list || sign === closes.object) depth--
  }
  return false
}

/** The position where the string that starts at `start` ends; -1 if it is not closed. */
export function endOfString(text: string, start: number): number {
  let end = start
  do end = text.indexOf('"', end + 1)
  while (end >= 0 && isEscaped(text, end))
  return end
}

function isEscaped(text: string, at: number): boolean {
  let first = at
  while (text[first - 1] === '\\') first--
  return (at - first) % 2 === 1
}
