import type { CSSProperties } from 'react'

import { rem } from '../../parts/text-scale'
import type { Size } from '../../parts/use-size'
import type { EntryCellProps } from './EntryCell'
import { fitText, lengthOf } from './log-texts'

/** What the logs have to show. Lengths are in characters, and 0 if there is no such text. */
export interface LogContent {
  readonly rows: number
  readonly valuesLength: number
  /** The values may be shortened to this length, so that the commands fit. */
  readonly leastValuesLength?: number
  readonly notesLength: number
  /** 0 where terms are not shown. */
  readonly termLength: number
  /** name: `S1`. term: with the server's term. */
  readonly head: 'none' | 'name' | 'term'
  /** The length of the longest name, if it is longer than `S1`. */
  readonly nameLength?: number
  /** Whether cells have a third line, for a client's serial number. */
  readonly hasSerials?: boolean
  /** Whether every row has two lines of notes. */
  readonly hasTwoNotes?: boolean
  /** Whether a line stands below the logs. */
  readonly hasFoot?: boolean
  /** The room that the words after the logs keep, in pixels. */
  readonly wordsWidth?: number
  /** The length of the longest command among the newest entries. 0 if a table's cells show only their terms. */
  readonly commandLength?: number
  /** How many lines of text stand above and below the table, for faults and clients. */
  readonly linesAround?: number
}

export interface StateColumn {
  readonly name: 'role' | 'term' | 'vote' | 'commit'
  readonly width: number
}

/** The measures of the log grid, in the pixels of `useScaledSize`. All follow from the size of the font. */
export interface LogLayout {
  /** stacked: the term above the command, as in Figure 6. flat: beside it, where rows are low. */
  readonly form: 'stacked' | 'flat'
  /** Whether cells are only as wide as their commands, and so say `t2` for `term 2`. */
  readonly isCompact?: boolean
  readonly font: number
  /** The widths of the column of names, and of the columns after the entries. */
  readonly head: number
  readonly values: number
  readonly notes: number
  readonly stateColumns: readonly StateColumn[]
  /** How many letters of a command fit into a table's cell. A slide has none, because its cells differ in width. */
  readonly letters?: number
  /** How many characters fit into `values`. */
  readonly valuesLength: number
  /** The width of a column with a short command, and of one whose cells have shrunk to their term. */
  readonly wide: number
  readonly narrow: number
  /** What a column needs beside the text of its cell. */
  readonly margin: number
  /** The space between two cells. */
  readonly gap: number
  readonly cellHeight: number
  readonly rowHeight: number
}

/** No text is smaller. */
const minFont = 12
const axisHeight = 24
const footHeight = 30
const leastLineHeight = 24
/** The least heights of rows, and the usual one in units of the font. */
const rowHeights = { flat: 19, twoNotes: 25, stacked: 33, withSerials: 50, usual: 3.6 }

/**
 * The logs as large as their box allows. The font gets smaller, and at last the cells compact and the values give way, if
 * that lets `columnsWidth` fit.
 */
export function fitLogs(
  content: LogContent,
  { width, height }: Size,
  columnsWidth: (layout: LogLayout) => number,
): LogLayout {
  const perRow = roomPerRow(content, { width, height })
  const lines = content.hasSerials === true ? rowHeights.usual + 1 : rowHeights.usual
  const most = Math.min(perRow / lines, 28, Math.max(18, width / 29))
  const largest = Math.max(minFont, Math.floor(most))
  const inFont = (font: number, shown = content) =>
    logLayout(shown, font, Math.min(perRow, lines * font))
  const usual = Array.from({ length: largest - minFont + 1 }, (_, i) => inFont(largest - i))
  const fits = (layout: LogLayout) => widthBeside(layout) + columnsWidth(layout) <= width
  const valuesLength = Math.min(content.valuesLength, content.leastValuesLength ?? Infinity)
  const tightest = compact(inFont(minFont, { ...content, valuesLength }), content)
  return [...usual, compact(inFont(minFont), content)].find(fits) ?? tightest
}

/** The height that the box has for each row. */
export function roomPerRow(content: LogContent, room: Size): number {
  const beside = heightBeside(content, lineHeightIn(content, room))
  return (room.height - beside) / Math.max(1, content.rows)
}

function compact(layout: LogLayout, content: LogContent): LogLayout {
  const { narrow, gap, margin, form, font } = layout
  // A server's term stands below its disc, where the row is high enough.
  const head = content.head === 'term' && form === 'stacked' ? 4 * font : layout.head
  return { ...layout, isCompact: true, head, wide: narrow + 2 * gap, margin: margin - 2 }
}

/** The logs in this font, with rows that are at most `room` pixels high if they can be. */
export function logLayout(content: LogContent, font: number, room: number): LogLayout {
  const rowHeight = Math.max(leastRowHeight(content), Math.floor(room))
  const form = rowHeight < rowHeights.stacked ? 'flat' : 'stacked'
  const gap = Math.round(font * 0.36)
  const term = content.termLength * 0.63 * font
  const small = smallFont(font)
  const widthOf = (length: number, letter: number) =>
    length === 0 ? 0 : Math.ceil(length * letter + font)
  const values = widthOf(content.valuesLength, valueLetter(font))
  // A low row says on one line that there are “none yet”.
  const leastValues = form === 'flat' ? Math.ceil(4.4 * small) : 0
  const heads = {
    none: 0,
    name: 1.9 + 0.62 * Math.max(2, content.nameLength ?? 0),
    term: 6.8,
  }
  const margin = Math.ceil(gap + 0.4 * font + 3 + (form === 'flat' ? term + 8 : 0))
  return {
    form,
    font,
    head: Math.ceil(heads[content.head] * font),
    values: values === 0 ? 0 : Math.max(values, leastValues),
    valuesLength: content.valuesLength,
    notes: widthOf(content.notesLength, 0.55 * small),
    wide: Math.ceil(Math.max(3.9 * font, (2.6 + 0.6 * content.termLength) * small + 8)) + gap,
    narrow: Math.ceil(Math.max(1.4 * font, term + 0.35 * font + 5)) + gap,
    stateColumns: [],
    margin,
    gap,
    cellHeight: Math.min(rowHeight - 4, Math.max(Math.round(rowHeight * 0.84), 30)),
    rowHeight,
  }
}

/** The text of a cell. */
export interface CellText {
  readonly text: string
  readonly isQuiet: boolean
  /** Stands in a table's cell that has no room for the text. By default, the text is shortened. */
  readonly short?: string | undefined
  /** Small print below the text, such as `A #2`. */
  readonly serial?: string
  /** What it says where there is room, if that is more. */
  readonly whole?: CellText
}

/** The width of a column whose cell shows this text. */
export function widthOfCell({ text, isQuiet, serial = '' }: CellText, layout: LogLayout): number {
  const { font, margin, wide } = layout
  if (layout.letters !== undefined) return wide
  const letter = isQuiet ? 0.54 * Math.max(minFont, 0.85 * font) : 0.63 * font
  return Math.max(wide, smallWidth(serial, layout), Math.ceil(lengthOf(text) * letter + margin))
}

/** The longest text of a cell that fits into a column, or else only its term. */
export function fitCell(
  piece: CellText,
  width: number,
  layout: LogLayout,
): CellText & Pick<EntryCellProps, 'form' | 'isCompact'> {
  if (layout.letters !== undefined)
    return { text: textInTable(piece, layout), isQuiet: piece.isQuiet, form: 'numbered' }
  const fitting = [piece.whole ?? piece, piece].find((each) => widthOfCell(each, layout) <= width)
  const { text, isQuiet } = fitting ?? piece
  return { text, isQuiet, form: fitting ? layout.form : 'narrow', isCompact: layout.isCompact }
}

/** A command is shortened. The name of any other entry is written whole, or left out. */
function textInTable({ text, whole, short, isQuiet }: CellText, layout: LogLayout): string {
  const { letters = 0, wide, margin, font } = layout
  if (letters === 0) return ''
  if (!isQuiet) return fitText(whole?.text ?? text, letters)
  const fits = (each: string) => lengthOf(each) * 0.47 * smallFont(font) <= wide - margin + 1
  return [text, short ?? ''].find(fits) ?? ''
}

/** The width of small print, such as an index. */
export function smallWidth(text: string, { font }: LogLayout): number {
  return Math.ceil(text.length * 0.56 * smallFont(font))
}

/** The width of one character of a command in a table's cell. */
export function smallLetter({ font }: LogLayout): number {
  return 0.6 * smallFont(font)
}

/** The width of one character of a value. */
export function valueLetter(font: number): number {
  return 0.6 * Math.max(minFont, 0.95 * font)
}

function smallFont(font: number): number {
  return Math.max(minFont, 0.8 * font)
}

/** The width of all that is no entry. */
export function widthBeside({ head, stateColumns, values, notes }: LogLayout): number {
  return stateColumns.reduce((sum, { width }) => sum + width, head + values + notes)
}

function heightBeside({ hasFoot, linesAround = 0 }: LogContent, lineHeight: number): number {
  return axisHeight + (hasFoot === true ? footHeight : 0) + linesAround * lineHeight
}

/** The height of the line of faults, and of a client's line. It doesn't follow the font, which changes with the logs. */
export function lineHeightIn(
  { rows, linesAround = 0 }: LogContent,
  { width, height }: Size,
): number {
  const share = Math.min(height / (2.2 * rows + linesAround + 1), width / 19)
  return Math.round(Math.max(leastLineHeight, Math.min(share, 52)))
}

/** The size of the words after a log. */
export function wordsFont({ font, rowHeight, stateColumns }: LogLayout): number {
  if (stateColumns.length > 0) return smallFont(font)
  return Math.max(minFont, Math.min(font, Math.floor(rowHeight / 2.3)))
}

/** The height in which every row is still in view. */
export function leastHeight(content: LogContent): number {
  return heightBeside(content, leastLineHeight) + content.rows * leastRowHeight(content)
}

/** How many lines of faults and clients fit into a height, while every row is still in view. */
export function linesThatFit(content: LogContent, height: number): number {
  const spare = height - leastHeight({ ...content, linesAround: 0 })
  return Math.max(0, Math.floor(spare / leastLineHeight))
}

function leastRowHeight({ hasSerials, hasTwoNotes }: LogContent): number {
  if (hasSerials === true) return rowHeights.stacked
  return hasTwoNotes === true ? rowHeights.twoNotes : rowHeights.flat
}

/** The measures that the style sheet reads. */
export function variablesOf(
  layout: LogLayout,
  lineHeight: number,
): CSSProperties & Record<`--${string}`, string> {
  return {
    '--font': rem(layout.font),
    '--rowhead': rem(layout.head),
    '--pitch': rem(layout.wide),
    '--gap': rem(layout.gap),
    '--values': rem(layout.values),
    '--notes': rem(layout.notes),
    '--cell-height': rem(layout.cellHeight),
    '--third-line': layout.rowHeight < rowHeights.withSerials ? 'none' : 'block',
    '--rowh': rem(layout.rowHeight),
    '--line': rem(lineHeight),
    '--words-font': rem(wordsFont(layout)),
  }
}
