/**
 * A host's reports without effects, which can wait a moment. They go out in order, before the report of the
 * next step, or when nothing waits for the host any more.
 */
export interface ReportBuffer<Report> {
  add(report: Report): void
  /** Empties the buffer, and returns its reports followed by this one. */
  takeWith(last: Report): readonly Report[]
  flush(isUrgent?: boolean): void
}

export function createReportBuffer<Report>(
  report: (reports: readonly Report[], isUrgent: boolean) => void,
): ReportBuffer<Report> {
  let waiting: Report[] = []
  return {
    add: (each) => void waiting.push(each),
    takeWith(last) {
      if (waiting.length === 0) return [last]
      const taken = [...waiting, last]
      waiting = []
      return taken
    },
    flush(isUrgent = false) {
      if (waiting.length === 0) return
      const taken = waiting
      waiting = []
      report(taken, isUrgent)
    },
  }
}
