import { inspect } from 'node:util'

import { unknownName } from '../../src/core/lib/near-word'

/** Throws for a name that is not among the known ones. A misspelt name must not make a test pass. */
export function checkName(what: string, name: unknown, known: readonly string[]): void {
  if (!known.includes(name as string)) throw new Error(unknownName(what, String(name), known))
}

/** The same for the keys of an object. Playwright runs tests without checking their types. */
export function checkOptions<Options extends object>(
  options: Options,
  known: readonly (keyof Options & string)[],
): void {
  if (typeof options !== 'object' || options === null)
    throw new Error(`Expected options such as { ${known.join(', ')} }, not ${String(options)}.`)
  for (const name of Object.keys(options)) checkName('option', name, known)
}

export function checkWholeNumber(what: string, given: unknown, least: number, most: number): void {
  if (Number.isInteger(given) && Number(given) >= least && Number(given) <= most) return
  const range = most === Infinity ? `from ${least}` : `from ${least} to ${most}`
  throw new Error(`${what} must be a whole number ${range}, not ${inspect(given)}.`)
}
