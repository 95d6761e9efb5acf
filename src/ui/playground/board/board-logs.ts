import type { ReactNode } from 'react'

import { serverOfRow, termOf, type Board, type BoardRow } from '../../../runtime/board/board'
import type { LogCellProps } from '../../picture/logs/LogCell'
import type { Column, LogsModel, Piece, RowModel } from '../../picture/logs/logs-model'
import { lastFieldOf, termIn, type Spot } from './board-edits'

/** The controls that lie over the table's cells. */
export interface Fields {
  readonly entry: (spot: Spot) => ReactNode
  readonly term: (row: number) => ReactNode
  readonly vote: (row: number) => ReactNode
}

/** A board as the table draws it. It needs no world, because a refused board has none. */
export function boardLogs(board: Board, selected: Spot | null, fields: Fields): LogsModel {
  const { first, rows } = board
  return {
    rows: rows.map((row, i) => rowModel(board, row, i, fields)),
    content: {
      rows: rows.length,
      head: 'name',
      termLength: String(Math.max(...termsOn(board))).length,
      valuesLength: 0,
      notesLength: 0,
    },
    start: first,
    end: Math.max(first + 1, ...rows.map((_, row) => lastFieldOf(board, row))),
    stepIndex: selected?.index,
    hasNameButtons: true,
    isEdited: true,
  }
}

/** The terms of the servers, and then those of the entries. */
export function termsOn(board: Board): readonly number[] {
  const { rows } = board
  return [...rows.map((row) => termOf(board, row)), ...rows.flatMap(({ log }) => log)]
}

function rowModel(board: Board, row: BoardRow, at: number, fields: Fields): RowModel {
  const id = serverOfRow(at)
  const term = termOf(board, row)
  const role = row.isDown ? 'crashed' : 'follower'

  function cellOf({ first: index, term: own }: Piece): Partial<LogCellProps> {
    const field = index <= lastFieldOf(board, at) && fields.entry({ row: at, index })
    if (own === undefined) return { field }
    const label = `${id}, index ${index}, term ${own}`
    return { state: 'stored', form: 'numbered', term: own, label, field }
  }

  return {
    id,
    name: id,
    role: row.isDown ? 'down' : 'follower',
    term,
    lastIndex: board.first + row.log.length - 1,
    label: `${id}, ${role}`,
    title: '',
    state: {
      role,
      term,
      vote: row.vote,
      commit: null,
      changed: [],
      fields: { term: fields.term(at), vote: fields.vote(at) },
    },
    piecesIn: (columns) => piecesOf(board, at, columns),
    cellOf,
  }
}

function piecesOf(board: Board, row: number, columns: readonly Column[]): readonly Piece[] {
  return columns.map((column, place): Piece => {
    // A gap, and the column for all later ones, have the index before them.
    const index = columns.slice(0, place + 1).findLast((each) => each.type === 'entries')?.index
    const last = index ?? 0
    const plain = { first: last, last, place, span: 1, text: '', isQuiet: false }
    if (column.type !== 'entries') return { ...plain, type: column.type }
    const term = termIn(board, { row, index: last })
    return term === undefined ? { ...plain, type: 'empty' } : { ...plain, type: 'entry', term }
  })
}
