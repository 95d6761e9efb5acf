import type { History } from '../linearizability/history'
import { indexOf, nameOf, type Row } from './rows'

/** One key's rows keep the `:index` of the whole run, so they have many holes. A cut or a rotation leaves few. */
const oneKey = { minHoles: 3, minShareMissing: 1 / 3 }

/** Watches a Jepsen history for signs that it is whole, or that lines are missing. */
export class MissingLines {
  private readonly indexes: number[] = []
  /** The line of each index. */
  private readonly lines: number[] = []
  private unnumbered = 0
  /** How many rows of clients come before any sign of a gap. */
  private wholeRows = 0
  private isWhole = true
  private areLinesInOrder = true
  private cutLine: number | undefined

  /** Takes every row, because those of the nemesis are numbered too. */
  add(row: Row): void {
    this.cutLine ??= row.cutLine
    const index = indexOf(row)
    const last = this.indexes.at(-1)
    this.areLinesInOrder &&= index === null ? row.isLogged === true : index > (last ?? -1)
    this.isWhole &&= this.cutLine === undefined && (index ?? 0) <= (last ?? 0) + 1
    if (this.isWhole && nameOf(row.fields.process) !== 'nemesis') this.wholeRows++
    if (index === null) this.unnumbered++
    else {
      this.indexes.push(index)
      this.lines.push(row.line)
    }
  }

  /**
   * Adds what the history assumes, and its gap. Lines that are missing at the end do no harm, because every prefix
   * of a linearizable history is linearizable. If `isOneKey`, the other keys explain the holes in `:index`.
   */
  end(history: History, isOneKey: boolean): History {
    const sorted = Float64Array.from(this.indexes).sort()
    if (this.unnumbered === 0 && sorted.every((index, i) => index === i)) return history
    const assumes = ['no-missing-lines' as const, ...(history.assumes ?? [])]
    const text = this.describeGap(isOneKey)
    if (text === null) return { ...history, assumes }
    if (this.cutLine === undefined && looksLikeOneKey(sorted)) {
      const note = 'The :index has many gaps. They were taken for the rows of other keys.'
      return { ...history, assumes, notes: [note, ...(history.notes ?? [])] }
    }
    const from = this.areLinesInOrder ? this.wholeRows + 1 : 0
    const failedAcross = history.failed?.filter(
      ({ invokedAt, failure }) => invokedAt < from && (failure?.at ?? 0) >= from,
    )
    return { ...history, assumes, gaps: [{ text, from, to: Infinity, failedAcross }] }
  }

  /** The first sign of missing lines among the rows so far, with what to do. */
  describeGap(isOneKey: boolean): string | null {
    if (this.cutLine !== undefined)
      return `Line ${this.cutLine} says that lines are missing. Check the whole file, or the run's history.edn.`
    const hole = isOneKey ? null : this.describeHole(Float64Array.from(this.indexes).sort())
    return (
      hole &&
      `${hole}. Check the whole history. If only other keys or the nemesis were left out, remove :index.`
    )
  }

  private describeHole(sorted: Float64Array): string | null {
    // An index that repeats does not number the rows.
    if (sorted.some((index, i) => index === sorted[i - 1])) return null
    // Some recorders count from 1.
    const start = sorted[0] === 0 ? 0 : 1
    const at = sorted.findIndex((index, i) => index > start + i + this.unnumbered)
    const index = sorted[at]
    if (index === undefined) return null
    const change = at === 0 ? 'begins at' : `jumps from ${sorted[at - 1]} to`
    return `The :index ${change} ${index} in line ${this.lines[this.indexes.indexOf(index)]}`
  }
}

function looksLikeOneKey(sorted: Float64Array): boolean {
  const holes = sorted.filter((index, i) => index > (sorted[i - 1] ?? index) + 1)
  const range = (sorted.at(-1) ?? 0) - (sorted[0] ?? 0) + 1
  return holes.length >= oneKey.minHoles && 1 - sorted.length / range >= oneKey.minShareMissing
}
