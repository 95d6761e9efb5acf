import { setTimeout as realSleep } from 'node:timers/promises'

import { vi } from 'vitest'

/*
 * The clock of a screen test. It stands still while the page has work to do, such as loading a module or rendering, and
 * then jumps to the next timer. So a test sees the same things in the same order on a fast and on a busy machine,
 * and whether or not an earlier test has loaded its modules.
 */

/** The threads that are running. They need real time, so the clock doesn't jump while there is one. */
export const threads = new Set<{ terminate(): unknown }>()

/** A test that has waited this long waits for something that takes real time, or in vain. */
const longWaitMs = 10_000
/** How far the clock moves at once when it keeps pace with real time. */
const realStepMs = 10
/** A loop that asks for the time more often than this at one instant is waiting for the end of its slice. */
const freeReadings = 1000

let waitingSince = 0
const heldBy = new Set<Promise<unknown>>()

/** Keeps the clock still during work that Node does in the background. */
export function holdClock<T>(work: Promise<T>): Promise<T> {
  heldBy.add(work)
  return work.finally(() => heldBy.delete(work))
}

/** Resolves when the page has loaded and rendered what is pending. */
export function caughtUp(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve))
}

/** Resolves when the page has had its next frame, and has caught up with it. */
export async function drawn(): Promise<void> {
  await new Promise(requestAnimationFrame)
  await caughtUp()
  waitingSince = Date.now()
}

/** Replaces the timers and the time. The returned function drops the timers that are left, and restores the real ones. */
export function startClock(): () => Promise<void> {
  vi.useFakeTimers({
    now: new Date('2025-03-01T12:00:00Z'),
    toFake: [
      'Date',
      'performance',
      'setTimeout',
      'clearTimeout',
      'setInterval',
      'clearInterval',
      'requestAnimationFrame',
      'cancelAnimationFrame',
    ],
  })
  letLoopsTakeTime()
  waitingSince = Date.now()
  const controller = new AbortController()
  const running = runClock(controller.signal)
  return async () => {
    await drawn()
    controller.abort()
    await running
    for (const thread of threads) thread.terminate()
    threads.clear()
    vi.useRealTimers()
  }
}

async function runClock(signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    await idle()
    if (threads.size === 0 && Date.now() - waitingSince < longWaitMs) {
      const before = Date.now()
      vi.advanceTimersToNextTimer()
      // Otherwise a chain of timers without a delay would keep all later timers from firing.
      if (Date.now() === before) vi.advanceTimersByTime(1)
    } else {
      await realSleep(realStepMs)
      await idle()
      vi.advanceTimersByTime(realStepMs)
    }
  }
}

/** React, the databases and the stand-ins for workers all queue their work with `setImmediate`. */
async function idle(): Promise<void> {
  do {
    await Promise.allSettled(heldBy)
    await vi.dynamicImportSettled()
  } while (heldBy.size > 0 || process.getActiveResourcesInfo().includes('Immediate'))
}

/** Long work gives way to the page when its slice of time is over, which it never would be on a clock that stands still. */
function letLoopsTakeTime(): void {
  const now = performance.now.bind(performance)
  let [instant, readings, spentMs] = [0, 0, 0]
  performance.now = () => {
    readings = now() === instant ? readings + 1 : 0
    instant = now()
    if (readings > freeReadings) spentMs++
    return instant + spentMs
  }
}
