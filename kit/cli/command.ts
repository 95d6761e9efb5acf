import type { Option } from 'commander'

/** A command of `raft-playground`. `Options` has the values of its flags: `--max-steps` is `maxSteps`. */
export interface Command<Options = object> {
  readonly name: string
  /** A few words for the list of commands. */
  readonly about: string
  /** What its files are, if it takes any. */
  readonly files?: string
  /** False if a link can't stand for a file. */
  readonly takesLinks?: boolean
  /** What the program after `--` is, if it runs one. `run` gets it and its arguments instead of files. */
  readonly program?: string
  /** Its flags, besides `--json` and `--help`, which every command has. */
  readonly options: readonly Option[]
  /** Returns the exit code. Throws one sentence if the arguments make no sense. */
  run(options: Options & { readonly json: boolean }, files: readonly string[]): Promise<number>
}

/** Reads the value of a flag that takes a whole number. */
export function wholeNumber(flag: string, text: string, min: number, max: number): number {
  const value = text.trim() === '' ? NaN : Number(text)
  if (Number.isInteger(value) && value >= min && value <= max) return value
  throw new Error(`${flag} takes a number from ${min} to ${max}, not ${text}.`)
}

/** Seeds have 32 bits: larger numbers would repeat the runs of smaller ones. */
export function parseSeeds(text: string): { readonly from: number; readonly to: number } {
  const [, first, last = first] = /^\s*(\d+)(?:\s*\.\.\s*(\d+))?\s*$/.exec(text) ?? []
  if (first === undefined || last === undefined)
    throw new Error(`--seeds takes 7 or 1..1000, not ${text}.`)
  const from = wholeNumber('--seeds', first, 0, 2 ** 32 - 1)
  const to = wholeNumber('--seeds', last, 0, 2 ** 32 - 1)
  if (from > to) throw new Error(`--seeds ${text} is empty. Did you mean ${to}..${from}?`)
  return { from, to }
}
