import type { History } from '../history'
import { indexOf, nameOf, type Row } from './rows'

/** Watches a Jepsen history for signs that it is whole, or that lines are missing. */
export class MissingLines {
  private readonly indexes: number[] = []
  /** The line of each index. */
  private readonly lines: number[] = []
  private unnumbered = 0
  /** The first line that says that others were cut, and how many rows of clients come before it. */
  private cutLine: number | undefined
  private rowsBeforeCut = 0
  private areLinesInOrder = true

  /** Takes every row, because those of the nemesis are numbered too. */
  add(row: Row): void {
    this.cutLine ??= row.cutLine
    const index = indexOf(row)
    const last = this.indexes.at(-1)
    this.areLinesInOrder &&= index === null ? row.isLogged === true : index > (last ?? -1)
    if (this.cutLine === undefined && nameOf(row.fields.process) !== 'nemesis') this.rowsBeforeCut++
    if (index === null) this.unnumbered++
    else {
      this.indexes.push(index)
      this.lines.push(row.line)
    }
  }

  /**
   * Adds what the history assumes, its first hole, and its gap. Lines that are missing at the end do no harm, because
   * every prefix of a linearizable history is linearizable.
   */
  end(history: History): History {
    const sorted = Float64Array.from(this.indexes).sort()
    if (this.unnumbered === 0 && sorted.every((index, i) => index === i)) return history
    const assumes = ['no-missing-lines' as const, ...(history.assumes ?? [])]
    const text = this.describeCut()
    if (text === undefined) return { ...history, assumes, hole: this.describeHole() }
    const from = this.areLinesInOrder ? this.rowsBeforeCut + 1 : 0
    const failedAcross = history.failed?.filter(
      ({ invokedAt, failure }) => invokedAt < from && (failure?.at ?? 0) >= from,
    )
    return { ...history, assumes, gaps: [{ text, from, to: Infinity, failedAcross }] }
  }

  /** A sentence about missing lines among the rows so far. They may be why a row is refused. */
  explainRefusal(): string | undefined {
    const hole = this.describeHole()
    return this.describeCut() ?? (hole && `Lines may be missing: ${hole}.`)
  }

  private describeCut(): string | undefined {
    if (this.cutLine === undefined) return undefined
    return `Line ${this.cutLine} says that lines are missing. Check the whole file, or the run's history.edn.`
  }

  private describeHole(): string | undefined {
    const sorted = Float64Array.from(this.indexes).sort()
    // Some recorders count from 1.
    const start = sorted[0] === 0 ? 0 : 1
    const index = sorted.find((each, i) => each > start + i + this.unnumbered)
    if (index === undefined) return undefined
    const line = this.lines[this.indexes.indexOf(index)]
    return `the :index ${index === sorted[0] ? `begins at ${index}` : `jumps at line ${line}`}`
  }
}
