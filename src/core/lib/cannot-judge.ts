import { nearWord } from './near-word'
import { printable } from './printable'

/**
 * A verdict rests only on what was read and understood. A reader throws this for anything else that could change
 * the verdict. The command line exits with 2.
 */
export class CannotJudge extends Error {
  /** Null if the problem is with the whole input. */
  readonly line: number | null

  /** `problem` has whole sentences: what was found, then what to do. Names in it need no escaping. */
  constructor(line: number | null, problem: string) {
    super(printable(line === null ? problem : `Line ${line}: ${problem}`, 2000))
    this.line = line
  }
}

/** The known fields of a record, each with other words that people use for it. */
export type FieldNames = Readonly<Record<string, readonly string[]>>

/**
 * The known field that an unknown name probably stands for: in another case, with other separators, with a typo, or
 * by one of its other words. Null for known names and for names that resemble none.
 */
export function meantField(name: string, known: FieldNames): string | null {
  if (Object.hasOwn(known, name)) return null
  const fold = (text: string): string => text.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, '')
  const folded = fold(name)
  const fields = Object.keys(known)
  const spelt = fields.find((field) => [field, ...(known[field] ?? [])].map(fold).includes(folded))
  // Short names differ from each other by one letter without being typos: `node` and `code`.
  const isTypo = (field: string): boolean =>
    folded === `${fold(field)}s` ||
    (field.length > 4 && nearWord(folded, [fold(field)], field.length > 7 ? 2 : 1) !== null)
  return spelt ?? fields.find(isTypo) ?? null
}

/** Throws if a record lacks a known field and has a name that probably stands for it. */
export function refuseNearMiss(record: object, known: FieldNames, line: number | null): void {
  for (const name of Object.keys(record)) {
    const meant = meantField(name, known)
    if (meant !== null && !Object.hasOwn(record, meant))
      throw new CannotJudge(
        line,
        `The field "${printable(name, 60)}" is not read. If it means "${meant}", call it that. If not, remove it.`,
      )
  }
}
