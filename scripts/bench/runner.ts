import { cpus, loadavg } from 'node:os'

import { findingLine, type Measurement } from '../../src/bench/report'

/** A missed aim is only reported, unless it is required. Then the command fails. */
export interface Aim extends Measurement {
  readonly isRequired?: true
}

/** A line to print, or a measured value with its aim. */
export type Result = string | Aim

type Results = Iterable<Result> | AsyncIterable<Result>

/** A benchmark. One that takes long is a generator, so that its results are printed as they come. */
export type Part = () => Results | Promise<Results>

/**
 * Runs the parts whose names begin with one of the words, or all parts if there is no word. The exit code is 1 if a
 * word names no part, if a part throws, or if a required aim is missed.
 */
export async function runParts(
  parts: Readonly<Record<string, Part>>,
  words: readonly string[] = [],
): Promise<void> {
  const names = Object.keys(parts)
  const unknown = words.filter((word) => !names.some((name) => name.startsWith(word)))
  if (unknown.length > 0) {
    console.error(`There is no part ${unknown.join(', ')}: name some of ${names.join(', ')}.`)
    process.exitCode = 1
    return
  }
  console.log(`${cpus().length} cores (${cpus()[0]?.model}), Node ${process.versions.node}.`)
  const aims: Aim[] = []
  for (const [name, part] of Object.entries(parts)) {
    if (words.length > 0 && !words.some((word) => name.startsWith(word))) continue
    console.log(`\n— ${name}`)
    try {
      for await (const result of await part()) {
        console.log(typeof result === 'string' ? result : findingLine(result))
        if (typeof result !== 'string') aims.push(result)
      }
    } catch (error) {
      console.error('This could not be measured:', error)
      process.exitCode = 1
    }
  }
  const missed = aims.filter(({ isMet }) => !isMet)
  if (aims.length > 0) console.log(`\n${aims.length - missed.length} of ${aims.length} aims met`)
  for (const aim of missed) console.log(findingLine(aim))
  if (missed.some(({ isRequired }) => isRequired)) process.exitCode = 1
  // With a load above the number of cores, other programs have made the results worse.
  const load = loadavg().map((tasks) => tasks.toFixed(1))
  console.log(`\nThe machine's load over the last minute, five, fifteen: ${load.join(', ')}`)
}

export function atMost(what: string, value: number, limit: number, unit: string): Aim {
  const measured = `${rounded(value)} ${unit}`
  return { what, measured, aim: `at most ${limit}`, isMet: value <= limit }
}

export function atLeast(what: string, value: number, limit: number, unit: string): Aim {
  const measured = `${rounded(value)} ${unit}`
  return { what, measured, aim: `at least ${limit}`, isMet: value >= limit }
}

export function exactly<T>(what: string, value: T, wanted: T): Aim {
  return { what, measured: String(value), aim: String(wanted), isMet: value === wanted }
}

export function required(aim: Aim): Aim {
  return { ...aim, isRequired: true }
}

/** Three digits, or the whole number if it has more. */
export function rounded(value: number): number {
  return value < 100 ? Number(value.toPrecision(3)) : Math.round(value)
}

/** Measures several times, one after the other. */
export async function repeat<T>(count: number, measure: () => Promise<T>): Promise<readonly T[]> {
  const rounds: T[] = []
  while (rounds.length < count) rounds.push(await measure())
  return rounds
}

/** The processor time of this process so far. Other programs change it less than the time on a clock. */
export function cpuSeconds(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6
}

/** The result of some work, and the seconds of processor time that it took. */
export function timed<T>(work: () => T): readonly [result: T, seconds: number] {
  const before = cpuSeconds()
  return [work(), cpuSeconds() - before]
}

export function peakMegabytes(): number {
  return process.resourceUsage().maxRSS / 1024
}
