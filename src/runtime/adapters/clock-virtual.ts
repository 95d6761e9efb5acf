import { micros, type Micros } from '../../core/raft/index'
import type { Clock } from '../../core/server/ports'

/** World time that moves only when told to. The simulator uses it in place of `clock-world`. */
export interface VirtualTime {
  now(): Micros
  /** A clock for one host, with an alarm of its own. */
  clock(): Clock
  /** Runs a callback once at this time, or at the next `advance` if the time has passed. */
  schedule(at: Micros, run: () => void): void
  /** When the next callback is due; null if there is none. */
  next(): Micros | null
  /**
   * Moves to this time and runs everything due on the way, the earliest first. Callbacks due at the same time
   * run in the order in which they were set.
   */
  advance(to: Micros): void
}

export function createVirtualTime(start: Micros = micros(0)): VirtualTime {
  let now = start
  /** In reverse order: the next callback is last. */
  const pending: Due[] = []

  function add(at: Micros, run: () => void): Due {
    const due = { at, run }
    let place = pending.length
    for (; place > 0; place--) {
      const before = pending[place - 1]
      if (before === undefined || before.at > at) break
      pending[place] = before
    }
    pending[place] = due
    return due
  }

  function remove(due: Due): void {
    const place = pending.lastIndexOf(due)
    if (place >= 0) pending.splice(place, 1)
  }

  function clock(): Clock {
    let alarm: Due | null = null
    return {
      now: () => now,
      alarm: (at, wake) => {
        if (alarm !== null) remove(alarm)
        alarm = at === null ? null : add(at, wake)
      },
    }
  }

  return {
    now: () => now,
    clock,
    schedule: add,
    next: () => {
      const due = pending.at(-1)
      return due === undefined ? null : later(due.at, now)
    },
    advance: (to) => {
      for (let due = pending.at(-1); due !== undefined && due.at <= to; due = pending.at(-1)) {
        pending.pop()
        now = later(due.at, now)
        due.run()
      }
      now = later(to, now)
    },
  }
}

interface Due {
  readonly at: Micros
  readonly run: () => void
}

function later(a: Micros, b: Micros): Micros {
  return a > b ? a : b
}
