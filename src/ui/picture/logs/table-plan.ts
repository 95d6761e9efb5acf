import type { Size } from '../../parts/use-size'
import { leastSeen, type Plan } from './grid-plan'
import { asideWidth, foldWidth, lastPage, type Span } from './log-columns'
import {
  logLayout,
  roomPerRow,
  smallLetter,
  widthBeside,
  type LogLayout,
  type StateColumn,
} from './log-layout'
import type { LogsModel } from './logs-model'

/** In pixels. A narrower table has no room for role and vote, which the ring shows too. */
const leastWidthForRole = 560
/**
 * How many columns should be in view, with one for the next entry. Logs of twelve entries are shown whole. Of longer ones,
 * the last nine are, and the last five in a narrow table.
 */
const wantedColumns = { whole: 13, newest: 10, narrow: 6 }
/** A command is left out if fewer of its letters fit. With the usual number, a no-op and a session have their names too. */
const letterCounts = { least: 4, usual: 5.5 }
/** In pixels. A lower row has no room for a command below its term, or for words below its role. */
const leastStackedHeight = 33
/** In pixels. A finger must hit a cell that is edited. */
const leastFieldWidth = 28
/** In units of the font: the usual width of a cell without a command, and those of the columns before the log. */
const termCellWidth = 2.6
const stateWidths = { role: 9.8, term: 2.7, vote: 2.7, commit: 3.9 }

/**
 * The table of the sandbox. All its cells have one width, and show their terms. If the wanted columns don't fit, the
 * commands are shortened, and then left out. What is still too much is folded at the start.
 */
export function planTable(model: LogsModel, room: Size): Plan {
  const { start, end } = model
  const bare = measure(model, room)
  const fold = foldWidth(end, bare)
  const count = end - start + 1
  const { wordsWidth = 0, commandLength = 0 } = model.content
  const besideLogs = room.width - widthBeside(bare)
  const wanted = columnsToShow(model, room, (besideLogs - wordsWidth - fold) / bare.narrow)
  const forCells = besideLogs - Math.max(wordsWidth, asideWidth(model.rows, bare, false))
  const layout =
    withCommands(bare, commandLength, (forCells - (wanted < count ? fold : 0)) / wanted) ??
    withTerms(bare, forCells / count)
  // A ghost is as wide as a cell, and may stand after the longest log.
  const ghosts = asideWidth(model.rows, layout, false)
  const forColumns = besideLogs - Math.max(wordsWidth, ghosts)

  const columnsIn = (width: number) => Math.max(leastSeen, Math.floor(width / layout.wide))
  const seen = count <= columnsIn(forColumns) ? count : columnsIn(forColumns - fold)
  const span = { start, end, seen }
  function spanFrom(first: number): Span {
    if (first >= lastPage(span)) return span
    // One more column stands for all later ones.
    const withMore = columnsIn(forColumns - (first > start ? 2 : 1) * fold) + 1
    return { ...span, seen: Math.min(withMore, end - first) }
  }
  const spare = besideLogs - seen * layout.wide - (seen < count ? fold : 0)
  const withNotes = asideWidth(model.rows, layout, true)
  const hasNotes = withNotes <= spare
  return {
    layout,
    span,
    spanFrom,
    aside: Math.max(wordsWidth, hasNotes ? withNotes : ghosts),
    hasNotes,
    widthsOf: (columns) => columns.map(({ type }) => (type === 'entries' ? layout.wide : fold)),
  }
}

/** The newest columns, or all from the first difference on if that many fit with their terms alone. */
function columnsToShow({ start, end, conflict }: LogsModel, room: Size, most: number): number {
  const count = end - start + 1
  const isNarrow = room.width < leastWidthForRole
  if (!isNarrow && count <= wantedColumns.whole) return count
  const newest = isNarrow ? wantedColumns.narrow : wantedColumns.newest
  // The entry before the difference shows where the logs still agree.
  const differing = conflict == null ? 0 : end - conflict.first + 2
  return Math.min(count, Math.max(newest, differing <= most ? differing : 0))
}

/** The font, the rows and the columns beside the logs. Its cells have room for a term only. */
function measure(model: LogsModel, room: Size): LogLayout {
  const { content } = model
  const perRow = roomPerRow(content, room)
  const font = Math.max(13, Math.floor(Math.min(perRow / 2.6, room.width / 62, 24)))
  const valuesLength = Math.min(content.valuesLength, content.leastValuesLength ?? Infinity)
  const usual = logLayout({ ...content, valuesLength }, font, Math.min(perRow, 4 * font))
  const { rowHeight } = usual
  const gap = Math.round(font / 4)
  const forTerm = Math.ceil((0.63 * content.termLength + 0.65) * font) + gap
  const narrow = model.isEdited === true ? Math.max(forTerm, leastFieldWidth) : forTerm
  // The marks of matchIndex and nextIndex stand below the cell.
  const forMarks = Math.max(4, Math.floor(rowHeight / 6))
  return {
    ...usual,
    form: rowHeight < leastStackedHeight ? 'flat' : 'stacked',
    head: Math.ceil(usual.head - 0.5 * font),
    stateColumns: stateNames(model, room).map((name) => ({
      name,
      width: Math.round(stateWidths[name] * font),
    })),
    letters: 0,
    gap,
    narrow,
    wide: narrow,
    cellHeight: rowHeight - forMarks,
  }
}

function stateNames({ rows, isEdited }: LogsModel, { width }: Size): StateColumn['name'][] {
  const isNarrow = width < leastWidthForRole
  if (rows.every(({ state }) => state === undefined)) return []
  if (isEdited === true) return isNarrow ? ['term', 'vote'] : ['role', 'term', 'vote']
  return isNarrow ? ['term', 'commit'] : ['role', 'term', 'vote', 'commit']
}

/** Cells of at most `room` pixels, with as many letters of their commands as fit. Null if those are too few. */
function withCommands(bare: LogLayout, commandLength: number, room: number): LogLayout | null {
  const letter = smallLetter(bare)
  // In a low row, the command stands beside the term.
  const margin = bare.form === 'flat' ? bare.narrow : bare.gap + 4
  const letters = Math.min(commandLength, Math.floor((room - margin) / letter))
  if (letters <= 0 || letters < Math.min(commandLength, letterCounts.least)) return null
  const usual = Math.ceil(margin + Math.max(letters, letterCounts.usual) * letter)
  const wide = Math.max(bare.narrow, Math.min(usual, Math.floor(room)))
  return { ...bare, wide, margin, letters }
}

/** Cells with only their terms, which get narrower before any of them is folded. */
function withTerms(bare: LogLayout, room: number): LogLayout {
  const wide = Math.floor(Math.min(room, termCellWidth * bare.font))
  const cellHeight = Math.min(bare.cellHeight, Math.round(termCellWidth * bare.font))
  return { ...bare, wide: Math.max(bare.narrow, wide), cellHeight }
}
