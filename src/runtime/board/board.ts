import { serverId, type ServerId } from '../../core/raft/index'

/** Logs as a lecturer writes them: a row of terms for each server. Nobody leads, and nothing is in flight. */
export interface Board {
  /** The index of the first column. The entries before it are one snapshot, which every server has. */
  readonly first: number
  /** Row i is the server S(i+1). */
  readonly rows: readonly BoardRow[]
}

export interface BoardRow {
  /** The term of each entry. */
  readonly log: readonly number[]
  /** Null is the board's highest term. */
  readonly term: number | null
  readonly vote: ServerId | null
  readonly isDown: boolean
}

/** The most columns. */
export const maxBoardEntries = 50
export const maxBoardTerm = 99_999
/** The highest index of the first column. */
export const maxBoardFirst = 10_000_000

/** The current term of a row's server. */
export function termOf(board: Board, row: BoardRow): number {
  return row.term ?? highestTerm(board)
}

/** The highest term of any entry or server. A snapshot stands for entries, so its term is at least 1. */
export function highestTerm({ first, rows }: Board): number {
  const terms = rows.flatMap(({ log, term }) => [...log, term ?? 0])
  return Math.max(first > 1 ? 1 : 0, ...terms)
}

/** The server of a row, counted from 0. */
export function serverOfRow(row: number): ServerId {
  return serverId(`S${row + 1}`)
}

/** Running servers with these logs, in the highest term and without votes. */
export function boardOfLogs(logs: readonly (readonly number[])[], first = 1): Board {
  return { first, rows: logs.map((log) => ({ log, term: null, vote: null, isDown: false })) }
}
