import type { Persist } from './disk'
import type { Order } from './intake'
import type { Storage } from './ports'

/** Passes a server's writes to its disk, one at a time, or holds them back until they are released. */
export interface Writer {
  write(persist: Persist): void
  /**
   * Takes over a write that was in progress when the image was made. It completes when time continues or the
   * user gives the server an order, and is lost in a crash.
   */
  takeOver(persist: Persist): void
  /** Completes the write that was taken over, unless writes are held back. */
  resume(): void
  /** With true, writes wait for `complete`. With false, a waiting write is released. */
  setHolding(isHolding: boolean): void
  /** Releases the write that is held back; false if there is none. */
  complete(): boolean
  isHeld(): boolean
}

export function createWriter(
  storage: Storage,
  startsHolding: boolean,
  onDone: (completion: Order) => void,
): Writer {
  let isHolding = startsHolding
  let held: Persist | null = null

  function issue(persist: Persist): void {
    const { serial } = persist
    storage.write(persist, (failure) =>
      onDone(
        failure === null
          ? { type: 'stored', serial }
          : { type: 'storeFailed', serial, reason: failure },
      ),
    )
  }

  function complete(): boolean {
    const persist = held
    held = null
    if (persist !== null) issue(persist)
    return persist !== null
  }

  return {
    write(persist) {
      if (isHolding) held = persist
      else issue(persist)
    },
    takeOver(persist) {
      held = persist
    },
    resume() {
      if (!isHolding) complete()
    },
    setHolding(next) {
      isHolding = next
      if (!next) complete()
    },
    complete,
    isHeld: () => held !== null,
  }
}
