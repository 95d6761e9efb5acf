import { fromMs, micros, type Micros } from '../../raft/index'
import type { Clock, Storage } from '../ports'
import { diskOf } from './servers'

/** A clock that the test moves. */
export interface TimeByHand extends Clock {
  pass(ms: number): void
}

export function timeByHand(): TimeByHand {
  let now = micros(0)
  let due: { readonly at: Micros; readonly wake: () => void } | null = null
  return {
    now: () => now,
    alarm(at, wake) {
      due = at === null ? null : { at, wake }
    },
    pass(ms) {
      const end = micros(now + fromMs(ms))
      while (due !== null && due.at <= end) {
        const { at, wake } = due
        due = null
        if (at > now) now = at
        wake()
      }
      now = end
    },
  }
}

/** A disk that is empty at first. The test decides when its writes complete. */
export interface DiskByHand extends Storage {
  /** Completes the oldest pending write. */
  land(): void
  /** The number of pending writes. */
  writing(): number
}

export function diskByHand(): DiskByHand {
  const writes: (() => void)[] = []
  return {
    load: (onLoaded) => onLoaded({ type: 'loaded', disk: diskOf({}) }),
    write: (_, onDone) => void writes.push(() => onDone(null)),
    close: () => {},
    land: () => writes.shift()?.(),
    writing: () => writes.length,
  }
}
