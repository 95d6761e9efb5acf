import type { Persist } from '../../../core/server/disk'
import type { Storage } from '../../../core/server/ports'

/**
 * A disk that can be made slow or full while its server is running. A slow disk writes at once but answers
 * late, so a crash in between finds the write. A full disk changes nothing.
 */
export interface FaultyStorage extends Storage {
  /** From now on, writes are answered this much later, or refused. */
  set(delayMs: number, isFull: boolean): void
}

export const diskFull = 'The disk is full: it takes no more writes.'

/** `later` runs a callback after this many milliseconds of world time. */
export function createFaultyStorage(
  storage: Storage,
  later: (ms: number, run: () => void) => void,
): FaultyStorage {
  let delayMs = 0
  let isFull = false

  function write(persist: Persist, onDone: (failure: string | null) => void): void {
    if (isFull) return later(delayMs, () => onDone(diskFull))
    const slow = delayMs
    storage.write(persist, (failure) => {
      if (slow === 0) onDone(failure)
      else later(slow, () => onDone(failure))
    })
  }

  return {
    ...storage,
    write,
    set(nextDelayMs, nextIsFull) {
      delayMs = nextDelayMs
      isFull = nextIsFull
    },
  }
}
