import type { Size } from '../../parts/use-size'

/** stacked: the term above the command, as in Figure 6. inline: beside it. term: without the command. */
type CellForm = 'stacked' | 'inline' | 'term'

/** What the logs have to show. Lengths are in characters, and 0 if there is no such text. */
export interface LogContent {
  readonly rows: number
  readonly columns: number
  readonly commandLength: number
  readonly valuesLength: number
  readonly votersLength: number
  readonly indexLength: number
  readonly termLength: number
  /** Whether cells have a third line, for a client's serial number. */
  readonly hasSerials?: boolean
  /** Whether a line below the logs counts copies. */
  readonly hasCopies?: boolean
}

/** The measures of the log grid in pixels, before `zoom`. */
export interface LogLayout {
  readonly form: CellForm
  /** The widths of the column of names, of an entry's column, and of the columns after the entries. */
  readonly head: number
  readonly pitch: number
  /** The width of a column whose cells have shrunk to their term. It is `pitch` where cells don't shrink. */
  readonly narrow: number
  readonly values: number
  readonly voters: number
  readonly cellHeight: number
  readonly rowHeight: number
  readonly zoom: number
}

/** A longer command is shortened. */
export const maxCommandLength = 9

const characterWidth = 7.3
const axisHeight = 24
const copiesHeight = 24
/** Text that is scaled below this can't be read. */
const minZoom = 0.8
/** Short logs have room for this many entries, so that the first ones don't change the scale. */
export const minColumns = 4
/** Longer logs scroll. */
const maxColumns = 14

/** The logs at their natural size. */
export function logLayout(content: LogContent, form: CellForm, head: number): LogLayout {
  const widthOf = (length: number, padding: number) =>
    length === 0 ? 0 : textWidth(length) + padding
  const command = Math.max(44, widthOf(content.commandLength, 10))
  const term = textWidth(content.termLength) + 6
  const cell = { stacked: command, inline: command + term, term: Math.max(26, term + 2) }[form]
  const pitch = Math.max(cell, widthOf(content.indexLength, 8))
  const cellHeight = form === 'stacked' ? (content.hasSerials === true ? 42 : 30) : 20
  return {
    form,
    head,
    pitch,
    narrow: pitch,
    values: widthOf(content.valuesLength, 24),
    voters: Math.ceil(widthOf(content.votersLength, 16) * 0.8),
    cellHeight,
    rowHeight: cellHeight + 9,
    zoom: 1,
  }
}

/** The logs in a pane. With `isLow`, rows are as low as two lines of text can be. */
export function paneLogs(content: LogContent, isLow: boolean): LogLayout {
  const cellHeight = isLow ? 26 : 30
  const narrow = Math.max(20, textWidth(content.termLength) + 5)
  return {
    ...logLayout(content, 'stacked', 52 + 6 * Math.max(2, content.indexLength)),
    pitch: Math.max(narrow, textWidth(Math.max(3, content.commandLength)) + 8),
    narrow,
    cellHeight,
    rowHeight: cellHeight + (isLow ? 6 : 8),
  }
}

export function textWidth(length: number): number {
  return Math.ceil(length * characterWidth)
}

/** The logs scaled to fill a box. Every row is in view. Cells lose their commands only if these can't be read. */
export function fitLogs(content: LogContent, box: Size, head: number): LogLayout {
  const isLong = content.columns > maxColumns
  const columns = Math.max(minColumns, content.columns)
  const maxZoom = Math.max(1.8, box.height / 280, Math.min(box.width / 520, box.height / 180))
  // Cells get narrower before a short log scrolls.
  const narrowed = (layout: LogLayout) => {
    const room = (box.width - 16) / minZoom - widthOfLogs(layout, 0)
    const least = Math.max(20, textWidth(Math.max(content.termLength, content.indexLength)) + 5)
    const pitch = Math.min(layout.pitch, Math.max(least, Math.floor(room / columns)))
    return { ...layout, pitch, narrow: pitch }
  }
  const fit = (form: CellForm) => {
    const natural = logLayout(content, form, head)
    const layout = form === 'term' && !isLong ? narrowed(natural) : natural
    const byWidth = (box.width - 16) / widthOfLogs(layout, columns)
    const byHeight =
      box.height /
      (axisHeight +
        (content.hasCopies === true ? copiesHeight : 0) +
        content.rows * layout.rowHeight)
    const least = isLong ? 1 : form === 'term' ? minZoom : 0
    const zoom = Math.min(maxZoom, byHeight, Math.max(least, byWidth))
    // Low rows take some of the height that is left.
    const spare =
      form === 'stacked' ? 0 : Math.min(10, Math.floor(layout.rowHeight * (byHeight / zoom - 1)))
    return {
      ...layout,
      zoom,
      cellHeight: layout.cellHeight + spare,
      rowHeight: layout.rowHeight + spare,
    }
  }
  const term = fit('term')
  const stacked = fit('stacked')
  if (content.hasSerials === true) return stacked
  if (content.commandLength === 0) return stacked.zoom >= 1.3 ? stacked : term
  return [stacked, fit('inline')].find(({ zoom }) => zoom >= Math.min(minZoom, term.zoom)) ?? term
}

export function widthOfLogs({ head, pitch, values, voters }: LogLayout, columns: number): number {
  return head + columns * pitch + values + voters
}
