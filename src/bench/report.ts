/** A measured value with a goal, and whether it meets the goal. */
export interface Measurement {
  readonly what: string
  readonly measured: string
  readonly aim: string
  readonly isMet: boolean
}

/** The results of one benchmark. */
export interface Report {
  readonly lines: readonly string[]
  readonly findings: readonly Measurement[]
}

/** Formats a table as plain text, with the first column aligned to the left and the others to the right. */
export function table(rows: readonly (readonly string[])[]): readonly string[] {
  const widths = (rows[0] ?? []).map((_, column) =>
    Math.max(...rows.map((row) => (row[column] ?? '').length)),
  )
  return rows.map((row) =>
    row
      .map((cell, column) =>
        column === 0 ? cell.padEnd(widths[column] ?? 0) : cell.padStart(widths[column] ?? 0),
      )
      .join('   '),
  )
}

export function findingLine({ what, measured, aim, isMet }: Measurement): string {
  return `${isMet ? '✓' : '✗'} ${what}: ${measured} (aim: ${aim})`
}

export function inMs(ms: number): string {
  return `${ms < 10 ? ms.toFixed(2) : ms.toFixed(0)} ms`
}
