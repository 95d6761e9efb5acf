import type { Move } from '../../../playground/debug/debugger'
import type { StoryStep } from '../../../playground/story/story-step'
import type { Timeline } from '../../../playground/story/timeline/timeline-data'
import type { StepKeys } from '../../actions/use-shortcuts'

/** Whatever is watched step by step: a run, a lesson, a run of Figure 2 or a trace. Steps are counted from 0. */
export interface Player extends StepKeys {
  readonly steps: readonly Partial<Pick<StoryStep, 'key' | 'title' | 'kind' | 'isMistake'>>[]
  /** The last step that has happened, or -1. */
  readonly current: number
  /** Also takes the two ends: -1, and the number of steps. */
  readonly goTo: (step: number) => void
}

/** What the buttons of a time bar need. */
export interface Moves {
  readonly move: (to: Move) => void
  /** Why a move is not possible, as a sentence. Null if it is possible. */
  readonly whyNot: (to: Move) => string | null
}

/** A run by its single events, as the lanes of a time bar read and move it. */
export interface EventPlayer extends Moves {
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
  readonly goToEvent: (event: number) => void
}
