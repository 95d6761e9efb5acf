import {
  entryAt,
  firstIndex,
  lastIndex,
  logIndex,
  type Entry,
  type Log,
} from '../../../core/raft/index'
import { attemptKey } from './log-story'

/** Consecutive entries of one log that are drawn as one cell. `first` and `last` are included. */
export interface Run {
  readonly first: number
  readonly last: number
  /** Whether they are retries of several commands, and not attempts of one. */
  readonly isMixed: boolean
}

/** How many of a log's last entries are read, so that its length doesn't matter. */
const tailLength = 256

/**
 * Divides the entries from `from` on into runs. A run has the attempts of one command, or retries of several, all
 * of one term. A new run begins at each of `breaks`.
 */
export function runsOf(log: Log, breaks: readonly number[], from = 0): readonly Run[] {
  const runs: Run[] = []
  const seen = new Set<string | null>()
  let head: { entry: Entry; key: string | null; isRetry: boolean } | undefined
  const first = Math.max(from, firstIndex(log), lastIndex(log) - tailLength + 1)
  for (let index = first; index <= lastIndex(log); index++) {
    const entry = entryAt(log, logIndex(index))
    if (entry === undefined) break
    const key = attemptKey(entry)
    const isRetry = key !== null && seen.has(key)
    seen.add(key)
    const run = runs.at(-1)
    const isSame = key === head?.key
    const mayJoin = isRetry && entry.term === head?.entry.term && !breaks.includes(index)
    if (run !== undefined && mayJoin && (isSame || head?.isRetry === true)) {
      runs[runs.length - 1] = { first: run.first, last: index, isMixed: run.isMixed || !isSame }
    } else {
      runs.push({ first: index, last: index, isMixed: false })
      head = { entry, key, isRetry }
    }
  }
  return runs
}

export interface FoldedLog {
  readonly log: Log
  readonly snapshotIndex: number
  /** Its runs of more than one entry. */
  readonly runs: readonly Run[]
}

/** Maps indexes to columns. Columns are numbered like indexes, but one column may stand for several indexes. */
export interface Folds {
  readonly columnOf: (index: number) => number
  /** The first index of a column. */
  readonly indexOf: (column: number) => number
}

/** Indexes share a column where no log has a border of a cell between them. So the rows stay aligned. */
export function foldsOf(logs: readonly FoldedLog[]): Folds {
  const hasNoBorderBefore = (index: number) =>
    logs.every(
      ({ log, snapshotIndex, runs }) =>
        index <= snapshotIndex ||
        index - 1 > lastIndex(log) ||
        runs.some(({ first, last }) => first < index && index <= last),
    )
  const inRuns = logs.flatMap(({ runs }) =>
    runs.flatMap(({ first, last }) => Array.from({ length: last - first }, (_, i) => last - i)),
  )
  const folded = [...new Set(inRuns)].filter(hasNoBorderBefore).toSorted((a, b) => a - b)
  return {
    columnOf: (index) => index - folded.filter((each) => each <= index).length,
    indexOf: (column) =>
      folded.reduce((index, each) => (each <= index ? index + 1 : index), column),
  }
}
