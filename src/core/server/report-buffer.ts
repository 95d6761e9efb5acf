/**
 * A host's reports without effects, which can wait a moment. They go out in order, before the report of the
 * next step, or when nothing waits for the host any more.
 */
export class ReportBuffer<Report> {
  readonly #report: (reports: readonly Report[], isUrgent: boolean) => void
  readonly #waiting: Report[] = []

  constructor(report: (reports: readonly Report[], isUrgent: boolean) => void) {
    this.#report = report
  }

  add(report: Report): void {
    this.#waiting.push(report)
  }

  /** Empties the buffer, and returns its reports followed by this one. */
  takeWith(last: Report): readonly Report[] {
    return this.#waiting.length === 0 ? [last] : [...this.#waiting.splice(0), last]
  }

  flush(isUrgent = false): void {
    if (this.#waiting.length > 0) this.#report(this.#waiting.splice(0), isUrgent)
  }
}
