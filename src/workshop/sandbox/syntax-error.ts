import { parse } from 'acorn'

import type { Outcome } from '../reports'
import { withoutShebang } from './wrap-source'

/** The first syntax error of a learner's file, or null. Firefox doesn't say why a worker's script fails to parse. */
export function syntaxErrorIn(code: string): Outcome | null {
  const strict = "'use strict';"
  const script = strict + withoutShebang(code)
  try {
    parse(script, { ecmaVersion: 2024 })
    return null
  } catch (error) {
    const { message, pos, loc } = error as SyntaxError & { pos: number; loc?: { line: number } }
    const token = /^(?:[\w$]+|\S)/u.exec(script.slice(pos))?.[0]
    const reason = message
      .replace(/ \(\d+:\d+\)$/u, '')
      .replace(/^Unexpected token$/u, () =>
        token === undefined
          ? 'The file ends before every bracket is closed'
          : `Unexpected ${token}`,
      )
      .replace(
        /^.import. and .export.+/u,
        'The file is one plain script, without imports or exports',
      )
    return { type: 'error', message: `SyntaxError: ${reason}`, line: loc?.line ?? null }
  }
}
