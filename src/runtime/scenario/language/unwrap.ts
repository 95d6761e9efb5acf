import { isFilled } from './raw-line'
import { unwrapRecordings } from './unwrap-recordings'
import { unwrapTexts, type ValidAmong } from './unwrap-texts'

/** What the parser knows about the language, and about the text at hand. */
interface Grammar {
  readonly keywords: readonly string[]
  readonly validAmong: ValidAmong
}

/**
 * Undoes what mail does to a text. Quoted lines lose their `>`, the rest of a text in straight quotation marks returns
 * to its line, and a piece of a recording gets its keyword. Each line keeps its number, so a line that was joined to
 * another becomes empty. A valid text is never changed.
 */
export function unwrapLines(mailed: readonly string[], grammar: Grammar): readonly string[] {
  const lines = unwrapTexts(unquoted(mailed), grammar.validAmong)
  return unwrapRecordings(lines, grammar.keywords)
}

/** Without the `>` signs that all lines begin with. */
function unquoted(lines: readonly string[]): readonly string[] {
  const depthOf = (line: string) => (/^[\s>]*/u.exec(line)?.[0] ?? '').split('>').length - 1
  const depth = Math.min(...lines.filter(isFilled).map(depthOf))
  if (depth === 0 || depth === Infinity) return lines
  const prefix = new RegExp(`^(?:\\s*>){${depth}} ?`, 'u')
  return lines.map((line) => line.replace(prefix, ''))
}
