import type { Move } from '../../../playground/debug/debugger'
import type { Timeline } from '../../../playground/story/timeline/timeline-data'

/** A run as its timeline and its buttons read and move it: a branch of the sandbox, a trace, or a failure in the workshop. */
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
  readonly move: (to: Move) => void
  /** Why a move is not possible, as a sentence. Null if it is possible. */
  readonly whyNot: (to: Move) => string | null
  /** The pointer is down at an event. */
  readonly dragTo: (event: number) => void
  /** The pointer is released at an event, which may be the end of the run. */
  readonly letGo: (event: number, isEnd: boolean) => void
}
