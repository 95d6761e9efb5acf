import { logIndex, term, type Entry } from '../../../core/raft/index'
import type { Persist } from '../../../core/server/disk'

/**
 * Write number n. It removes the last entry of the write before it and adds three, so a wrong order is noticed.
 * Every third one changes the term.
 */
export function numberedWrite(serial: number): Persist {
  const entries = ['a', 'b', 'c'].map((letter): Entry => ({
    type: 'command',
    term: term(1),
    command: `${serial}${letter}`,
  }))
  const change = { firstIndex: logIndex(2 * serial - 1), entries }
  return {
    type: 'persist',
    serial,
    currentTerm: term(Math.ceil(serial / 3)),
    votedFor: null,
    compaction: null,
    change,
  }
}

/** The commands in the log after writes 1 to `serial`. */
export function logAfter(serial: number): readonly string[] {
  const kept = Array.from({ length: serial }, (_, i) => [`${i + 1}a`, `${i + 1}b`]).flat()
  return serial === 0 ? [] : [...kept, `${serial}c`]
}
