import type { Persist } from './disk'
import type { Storage } from './ports'
import type { Order } from './server'

/** Passes a server's writes to its disk, one at a time, or holds them back until they are released. */
export class Writer {
  readonly #storage: Storage
  readonly #onDone: (completion: Order) => void
  #isHolding: boolean
  /** The write that waits for `complete`. */
  held: Persist | null = null

  constructor(storage: Storage, isHolding: boolean, onDone: (completion: Order) => void) {
    this.#storage = storage
    this.#isHolding = isHolding
    this.#onDone = onDone
  }

  write(persist: Persist): void {
    this.held = persist
    this.resume()
  }

  /** Releases the write that waits, unless writes are held back. */
  resume(): void {
    if (!this.#isHolding) this.complete()
  }

  /** With true, writes wait for `complete`. With false, a waiting write is released. */
  setHolding(isHolding: boolean): void {
    this.#isHolding = isHolding
    this.resume()
  }

  /** Releases the write that waits, if there is one. */
  complete(): void {
    const persist = this.held
    if (persist === null) return
    this.held = null
    const { serial } = persist
    this.#storage.write(persist, (reason) =>
      this.#onDone(
        reason === null ? { type: 'stored', serial } : { type: 'storeFailed', serial, reason },
      ),
    )
  }
}
