import { grouped } from '../../../core/explain/words'
import { limitMs, type Election, type Timing } from '../../../runtime/sim/timing/elections'

/** `150 ms`, `1.2 s` */
export function durationWords(ms: number): string {
  return ms < 999.5 ? `${Math.round(ms)} ms` : `${Number((ms / 1000).toFixed(1))} s`
}

export function timingWords({ timeoutMin, timeoutMax, delay }: Timing): string {
  const range = timeoutMin === timeoutMax ? '' : `–${grouped(timeoutMax)}`
  return `Timeout ${grouped(timeoutMin)}${range} ms, delay ${grouped(delay)} ms`
}

/** The times of the runs that found a leader, from the shortest. */
export function sortedTimes(elections: readonly Election[]): readonly number[] {
  return elections.flatMap(({ ms }) => ms ?? []).toSorted((a, b) => a - b)
}

/** The median, in which runs without a leader count as the longest. */
export function medianWords(elections: readonly Election[]): string {
  const times = sortedTimes(elections)
  const median = times[Math.ceil(elections.length / 2) - 1]
  if (median !== undefined) return `Half of the runs have a leader after ${durationWords(median)}.`
  return `${times.length === 0 ? 'No run finds a' : 'Most runs find no'} leader within ${durationWords(limitMs)}.`
}

export function runsWords(elections: readonly Election[]): string {
  const failed = elections.filter(({ ms }) => ms === null).length
  const repeated = elections.filter(({ ms, terms }) => ms !== null && terms > 1).length
  const first = elections.length - failed - repeated
  return `Of ${grouped(elections.length)} runs, ${grouped(first)} found a leader in the first election, ${grouped(repeated)} in a later one, and ${grouped(failed)} not within ${durationWords(limitMs)}.`
}
