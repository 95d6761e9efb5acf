/** The parts of a host's loop. */
export interface LoopParts<T> {
  /** Whether the host is closed. Then the loop does nothing. */
  readonly isOver: () => boolean
  /** Returns everything that waits as one batch; empty if there is nothing to do. */
  readonly gather: () => readonly T[]
  readonly take: (batch: readonly T[]) => void
  /** Called when nothing waits any more: sends the remaining reports and sets the alarm. */
  readonly rest: () => void
}

/**
 * The loop that the hosts of servers and clients share: it handles batch after batch until nothing waits. A
 * call from within the loop does nothing, since the loop picks up the new input anyway.
 */
export function createDrainLoop<T>({ isOver, gather, take, rest }: LoopParts<T>): () => void {
  let isDraining = false
  return () => {
    if (isDraining || isOver()) return
    isDraining = true
    for (let batch = gather(); batch.length > 0; batch = gather()) take(batch)
    isDraining = false
    rest()
  }
}
