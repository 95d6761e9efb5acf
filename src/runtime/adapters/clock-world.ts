import { micros, type Micros } from '../../core/raft/index'
import type { Clock } from '../../core/server/ports'

/**
 * How world time follows real time: it was `worldMicros` at `realMs`, and runs at `perMille` thousandths of
 * real time (0 while paused). The page issues one mapping for all threads.
 */
export interface ClockMapping {
  /** On the scale of `realNow()` in the thread that uses the mapping. */
  readonly realMs: number
  readonly worldMicros: Micros
  readonly perMille: number
}

export interface WorldClock extends Clock {
  /**
   * Follows this mapping from now on, and starts again if the clock was paused. Each mapping needs a fresh
   * `realMs`: an old one looks like a message that arrived late.
   */
  setMapping(mapping: ClockMapping): void
  /** Clears its timers. */
  close(): void
}

export interface WorldClockOptions {
  /** Called when this thread was suspended. Its clock stays at `standsAt` until the next `setMapping`. */
  readonly onLate: (standsAt: Micros) => void
  /**
   * How long the thread may be suspended before the clock stops, in real milliseconds; 500 by default. null
   * turns the check off, for pages: browsers slow down their timers while they are hidden.
   */
  readonly lateAfterMs?: number | null
}

/** Read once, so that `realNow()` doesn't jump with the wall clock. */
const { timeOrigin } = performance

/** Real time in milliseconds. Another thread's may differ: see `createClockOffset`. */
export function realNow(): number {
  return timeOrigin + performance.now()
}

/**
 * World time in a thread of the browser.
 *
 * A thread that was suspended (a hidden tab, a sleeping laptop) would wake up with all its deadlines passed,
 * and every server would campaign at once. So an interval watches real time. If more than `lateAfterMs` has
 * passed since the clock was last read, the clock stops at its last reading, calls `onLate` once, and fires
 * nothing until it gets a new mapping. A paused clock is never late.
 *
 * An alarm that is already due fires from a microtask, without the delay of a timer, and so before any
 * message: a host that keeps setting alarms that are due would never receive anything. Browser timers may
 * fire up to 1 ms early, and are then set again; they may be up to 1 ms late.
 */
export function createWorldClock(first: ClockMapping, options: WorldClockOptions): WorldClock {
  const lateAfterMs = options.lateAfterMs === undefined ? 500 : options.lateAfterMs
  let mapping = first
  let lastReading = first.worldMicros
  let seenAliveMs = realNow()
  let isPaused = false
  let pending: { readonly at: Micros; readonly wake: () => void } | null = null
  const timer = createTimer(arm)

  /** Reads the clock, and notices if this thread was suspended. */
  function now(): Micros {
    const realMs = realNow()
    const unseenMs = realMs - seenAliveMs
    seenAliveMs = Math.max(seenAliveMs, realMs)
    const isLate = lateAfterMs !== null && unseenMs > lateAfterMs && mapping.perMille > 0
    if (isLate && !isPaused) pause()
    if (!isPaused) lastReading = micros(Math.max(lastReading, worldAt(mapping, realMs)))
    return lastReading
  }

  function pause(): void {
    isPaused = true
    timer.clear()
    options.onLate(lastReading)
  }

  /**
   * Makes sure that a timer fires in time for the pending alarm. A timer that would fire too early is kept,
   * and sets the next one when it fires: deadlines move with every message, and setting timers is not free.
   */
  function arm(): void {
    const world = now()
    const alarm = pending
    if (alarm === null || isPaused || mapping.perMille === 0) return
    if (alarm.at <= world) return queueMicrotask(() => fire(alarm))
    const waitMs = Math.min(Math.ceil((alarm.at - world) / mapping.perMille), longestTimerMs)
    if (timer.firesAt() > seenAliveMs + waitMs) timer.set(seenAliveMs, waitMs)
  }

  function fire(alarm: NonNullable<typeof pending>): void {
    if (pending !== alarm || isPaused || mapping.perMille === 0) return
    pending = null
    alarm.wake()
  }

  const beat = setInterval(now, beatMs)

  return {
    now,
    alarm: (at, wake) => {
      pending = at === null ? null : { at, wake }
      arm()
    },
    setMapping: (next) => {
      mapping = next
      lastReading = micros(Math.max(lastReading, next.worldMicros))
      seenAliveMs = Math.min(next.realMs, realNow())
      isPaused = false
      timer.clear()
      arm()
    },
    close: () => {
      clearInterval(beat)
      timer.clear()
      pending = null
    },
  }
}

/** One timer of the browser. */
function createTimer(onTimer: () => void) {
  let timer: ReturnType<typeof setTimeout> | null = null
  let firesAt = Infinity

  function clear(): void {
    if (timer !== null) clearTimeout(timer)
    timer = null
    firesAt = Infinity
  }

  return {
    /** When it fires, in real milliseconds; Infinity while it is not set. */
    firesAt: () => firesAt,
    /** Sets it to fire in `waitMs`, instead of when it was to fire before. */
    set(nowMs: number, waitMs: number): void {
      clear()
      firesAt = nowMs + waitMs
      timer = setTimeout(() => {
        clear()
        onTimer()
      }, waitMs)
    },
    clear,
  }
}

const beatMs = 200
const longestTimerMs = 2 ** 31 - 1

function worldAt({ realMs, worldMicros, perMille }: ClockMapping, nowMs: number): number {
  // `perMille` thousandths of a millisecond are `perMille` microseconds.
  return Math.floor(worldMicros + Math.max(0, nowMs - realMs) * perMille)
}
