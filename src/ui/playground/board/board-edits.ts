import {
  highestTerm,
  maxBoardEntries,
  serverOfRow,
  termOf,
  type Board,
  type BoardRow,
} from '../../../runtime/board/board'

/** A cell of a board: its row from 0, and its log index. */
export interface Spot {
  readonly row: number
  readonly index: number
}

/** The index of a row's next entry. */
export function nextIndexOf({ first, rows }: Board, row: number): number {
  return first + (rows[row]?.log.length ?? 0)
}

/** The last index at which a row has a field: that of its next entry, unless it is full. */
export function lastFieldOf(board: Board, row: number): number {
  return Math.min(nextIndexOf(board, row), board.first + maxBoardEntries - 1)
}

/** The nearest cell that has a field. */
export function nearestSpot(board: Board, { row, index }: Spot): Spot {
  const within = Math.max(0, Math.min(board.rows.length - 1, row))
  return { row: within, index: Math.max(board.first, Math.min(lastFieldOf(board, within), index)) }
}

/** Undefined after the end of the row. */
export function termIn({ first, rows }: Board, { row, index }: Spot): number | undefined {
  return rows[row]?.log[index - first]
}

export function withRow(board: Board, row: number, change: Partial<BoardRow>): Board {
  const rows = board.rows.map((each, i) => (i === row ? { ...each, ...change } : each))
  return { ...board, rows }
}

/**
 * Writes terms from a cell on. They may lengthen its row. An entry of a newer term takes its server along, and after the
 * newest one all servers follow, or the board would be refused. Their votes were for an older term.
 */
export function withTerms(board: Board, { row, index }: Spot, terms: readonly number[]): Board {
  const written = Math.max(...terms)
  const rows = board.rows.map((each, i): BoardRow => {
    const isBehind = written > (i === row ? termOf(board, each) : highestTerm(board))
    const log =
      i === row ? each.log.toSpliced(index - board.first, terms.length, ...terms) : each.log
    return isBehind ? { ...each, log, term: null, vote: null } : { ...each, log }
  })
  return { ...board, rows }
}

/** One more entry, of the row's last term. An empty row begins as the others do. */
export function lengthened(board: Board, row: number): Board {
  const term = board.rows[row]?.log.at(-1) ?? board.rows.flatMap(({ log }) => log)[0] ?? 1
  return withTerms(board, { row, index: nextIndexOf(board, row) }, [term])
}

/** Removes an entry and all that follow it in its row. */
export function cutAt(board: Board, { row, index }: Spot): Board {
  return withRow(board, row, { log: board.rows[row]?.log.slice(0, index - board.first) ?? [] })
}

export function withNewServer(board: Board): Board {
  return { ...board, rows: [...board.rows, { log: [], term: null, vote: null, isDown: false }] }
}

/** Removes the last server, and the votes for it. */
export function withoutLastServer(board: Board): Board {
  const removed = serverOfRow(board.rows.length - 1)
  const rows = board.rows.slice(0, -1)
  return {
    ...board,
    rows: rows.map((row) => (row.vote === removed ? { ...row, vote: null } : row)),
  }
}
