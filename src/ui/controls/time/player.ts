import type { Timeline } from '../../../playground/story/timeline/timeline-data'
import type { KeyMove } from './use-move-keys'

/** A run as its timeline reads and moves it: a branch of the sandbox, a trace, or a failure in the workshop. */
export interface Player {
  readonly timeline: Timeline
  readonly servers: readonly string[]
  /** The event that is shown, and the first and the last one that can be shown. */
  readonly event: number
  readonly earliest: number
  readonly last: number
  /** The number by which the user knows an event: its own, or that of its line or move. */
  readonly numberOf: (event: number) => number
  /** The shown event in words, for screen readers. */
  readonly description: string
  readonly move: (to: KeyMove) => void
  /** The pointer is down at an event. */
  readonly dragTo: (event: number) => void
  /** The pointer is released at an event, which may be the end of the run. */
  readonly letGo: (event: number, isEnd: boolean) => void
}
