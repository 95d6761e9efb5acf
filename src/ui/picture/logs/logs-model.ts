import type { ReactNode } from 'react'

import type { Log } from '../../../core/raft/index'
import type { Count } from '../../parts/server/Seats'
import type { DrawnRole } from '../../parts/server/server-view'
import type { LogCellProps } from './LogCell'
import type { LogValuesProps } from './LogState'
import type { CellText, LogContent, LogLayout, StateColumn } from './log-layout'

/**
 * All that `LogTable` draws. `worldLogs` makes it from a world, and `traceLogs` from a step of a trace. Null means that a
 * value is unknown or that there is none. A missing field is not drawn.
 */
export interface LogsModel {
  readonly rows: readonly RowModel[]
  readonly content: LogContent
  /** The first and the last index that have a column. */
  readonly start: number
  readonly end: number
  /** The index that stays in view until the user scrolls. By default, the view follows the end. */
  readonly focus?: number | null
  /** The first index at which two logs differ, and the end of the log that wins. Both stay in view. */
  readonly conflict?: { readonly first: number; readonly newest: number } | null
  /** The index that the step is about. The fold never hides it. */
  readonly stepIndex?: number | undefined
  /** The index whose command is the last to give way. */
  readonly lookedAt?: number | null
  /** A slide's logs show every entry if they can, and its cells differ in width. */
  readonly isSlide?: boolean
  /** Whether the table is only as wide as it has to be, and stands in the middle. */
  readonly isCentred?: boolean
  /** Whether it is a board that is being edited. That has votes at every size, and no commit indexes. */
  readonly isEdited?: boolean
  /** Whether a click on a name selects its server. */
  readonly hasNameButtons?: boolean
  /** A whole log, whose terms colour the strip. With it, `start` also stands for the compacted indexes. */
  readonly reference?: Log
  /** The indexes that the ghosts had, and the title of the column of notes. */
  readonly ghostIndexes?: string
  readonly notesTitle?: string
  /** The length of the longest values, if they may take this many characters. */
  readonly valuesLengthIn?: (room: number) => number
}

/** One server's row. A log may be long, so its cells are made only for the columns in view. */
export interface RowModel {
  readonly id: string
  readonly name: string
  readonly role: DrawnRole | null
  readonly term: number | null
  /** The index of its last entry. */
  readonly lastIndex: number | null
  /** The accessible name and the tooltip of its name. */
  readonly label: string
  readonly title: string
  readonly state?: RowState | undefined
  /** The leader whose matchIndex and nextIndex are marked. */
  readonly leader?: string | null
  readonly matchIndex?: number | null
  readonly nextIndex?: number | null
  readonly aside?: Aside | null
  readonly words?: RowWords | undefined
  /** Whether a partition's line runs above the row, and whether its server is on an island. */
  readonly isApart?: boolean
  readonly isIsland?: boolean
  readonly notes?: readonly string[]
  /** The seats above the notes, where the row is high enough. */
  readonly noteSeats?: Count['rows']
  readonly values?: Pick<LogValuesProps, 'slot' | 'before'>
  readonly piecesIn: (columns: readonly Column[]) => readonly Piece[]
  /** How a piece differs from an empty cell, when it is `width` pixels wide. */
  readonly cellOf: (piece: Piece, width: number, layout: LogLayout) => Partial<LogCellProps>
}

/** The columns before a server's log. Null means that it has no such value. */
export interface RowState {
  readonly role: string
  readonly term: number
  readonly vote: string | null
  readonly commit: number | null
  /** Those that the current step has changed. */
  readonly changed: readonly StateColumn['name'][]
  /** The controls that edit them, and lie over their cells. */
  readonly fields?: Readonly<Partial<Record<StateColumn['name'], ReactNode>>>
}

/** What a row says of its server, the most important first. */
export interface RowWords {
  readonly counts: readonly Count[]
  readonly phrases: readonly Phrase[]
}

export interface Phrase {
  readonly text: string
  /** Stands where the text has no room. */
  readonly short?: string | undefined
  readonly tone?: 'bad' | 'wait' | 'strong'
}

/** A column of the grid: one index, or a sign that some are left out. */
export type Column =
  { readonly type: 'entries'; readonly index: number } | { readonly type: 'fold' | 'gap' | 'more' }

/** What a row has in one or more columns. */
export interface Piece extends CellText {
  readonly type: 'entry' | 'ghost' | 'snapshot' | 'empty' | 'fold' | 'gap' | 'more'
  /** Its first column among those in view, and how many it covers. */
  readonly place: number
  readonly span: number
  /** Its indexes, of which only a snapshot has several. For a gap and for `more`, the last index before it. */
  readonly first: number
  readonly last: number
  /** The term of an entry. */
  readonly term?: number | undefined
  /** Whether the current step is about it. */
  readonly isNew?: boolean
  /** The index of an earlier attempt of the same command. */
  readonly retryOf?: number | undefined
}

/** The ghosts of entries that are gone, and a note in one or two lines. */
export interface Aside {
  readonly ghosts: readonly (CellText & { readonly term: number | null })[]
  readonly lines: readonly string[]
  /** Counts the entries without a ghost, such as `+3`, where the note has no room. */
  readonly more?: string
}

/** The same rows without any column of entries or values. */
export function withoutLogs(model: LogsModel): LogsModel {
  return {
    rows: model.rows.map((row) => ({ ...row, aside: null, matchIndex: null })),
    content: { ...model.content, valuesLength: 0, notesLength: 0, hasSerials: false },
    start: 1,
    end: 0,
    isSlide: model.isSlide ?? false,
    hasNameButtons: model.hasNameButtons ?? false,
  }
}
