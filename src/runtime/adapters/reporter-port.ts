/** Sends reports to the recorder, in order. Returns the number of posts so far. */
export type Reporter<T> = (reports: readonly T[], isUrgent: boolean) => number

/**
 * How long a report that nothing depends on may wait for others to share its post, in real milliseconds: a frame, since
 * the page shows nothing sooner.
 */
const maxBatchDelayMs = 16

/**
 * Sends reports as text over a port of their own. An urgent report is posted before this returns, together
 * with all that were waiting. The others wait a moment, since a post costs more than its content. If the
 * thread dies before they are posted, nothing is lost: no other event depends on them.
 */
export function createReporter<T>(port: MessagePort): Reporter<T> {
  let waiting: T[] = []
  let isScheduled = false
  let posts = 0

  function post(): void {
    if (waiting.length === 0) return
    port.postMessage(JSON.stringify(waiting))
    waiting = []
    posts++
  }

  function onTimer(): void {
    isScheduled = false
    post()
  }

  return (reports, isUrgent) => {
    for (const report of reports) waiting.push(report)
    if (isUrgent) post()
    else if (!isScheduled) {
      // The timer stays set even if nothing is left to post, which is cheaper than setting it again.
      isScheduled = true
      setTimeout(onTimer, maxBatchDelayMs)
    }
    return posts
  }
}
