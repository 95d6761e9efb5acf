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
  const unquoted = mailed.map((line) => line.replace(/^(?:\s*>)+ ?/u, ''))
  const lines = unwrapTexts(unquoted, grammar.validAmong)
  return unwrapRecordings(lines, grammar.keywords)
}
