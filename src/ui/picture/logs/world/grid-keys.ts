export interface GridPlace {
  readonly row: number
  /** The selected column, or null if none is. */
  readonly column: number | null
}

export interface GridSize {
  readonly rows: number
  /** The first and the last column. */
  readonly start: number
  readonly end: number
  /** The number of visible columns. */
  readonly page: number
  /** The newest entry's column, which the End key goes to. */
  readonly newest: number
}

/** The column and row that a key moves to in an ARIA grid, or null for other keys. */
export function moveInGrid(
  key: string,
  from: GridPlace,
  size: GridSize,
): { readonly row: number; readonly column: number } | null {
  const { rows, start, end, page, newest } = size
  if (rows === 0 || end < start) return null
  const column = from.column ?? Math.max(start, newest)
  const row = Math.max(0, from.row)
  const at = (toRow: number, toColumn: number) => ({
    row: Math.max(0, Math.min(rows - 1, toRow)),
    column: Math.max(start, Math.min(end, toColumn)),
  })
  // The first key only selects the newest entry.
  const by = from.column === null ? 0 : 1
  const target = {
    ArrowLeft: at(row, column - by),
    ArrowRight: at(row, column + by),
    ArrowUp: at(row - 1, column),
    ArrowDown: at(row + by, column),
    Enter: at(row, column),
    Home: at(row, start),
    End: at(row, Math.max(start, newest)),
    PageUp: at(row, column - page),
    PageDown: at(row, column + page),
  }[key]
  return target ?? null
}
