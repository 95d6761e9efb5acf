import type { ServerId } from '../core/raft/index'
import { newWorld } from '../core/world/new-world'
import type { RecordedStep } from '../core/world/recorded-step'
import { replay, type Recorded } from '../core/world/replay'
import type { World } from '../core/world/world'
import type { Goal, Question } from './lesson'

/** Anything that is prepared, as plain data: a demo, a lesson, a puzzle, a story of Figure 2, or a run without a rule. */
export interface Deck {
  readonly recordings: readonly DeckRecording[]
  readonly slides: readonly Slide[]
  /** Null unless it is a puzzle. The learner acts on its first slide, and the others are a solution. */
  readonly goal: Goal | null
  /** The most seconds that a slide's motion takes. Null if each cue gets its time. */
  readonly pace: number | null
  /** Why the file could not be played to its end, or null. */
  readonly problem: string | null
}

/** Its header has the world that it begins with, so it can be replayed by itself. */
export interface DeckRecording extends Recorded {
  /** Where it continues an earlier recording, as after a `fork` line; null if it begins by itself. */
  readonly parent: DeckPoint | null
}

/** The place after an event. `run` counts the deck's recordings from 0. */
export interface DeckPoint {
  readonly run: number
  readonly event: number
}

/** One picture with its sentences. Each `say` line makes one. */
export interface Slide {
  /** Null if the deck's `problem` comes before this slide. */
  readonly point: DeckPoint | null
  readonly sentence: string
  readonly question: Question | null
  /** What its changes are marked against: the slide before, or after a rewind the start of its motion. */
  readonly before: DeckPoint | null
  /** The words that cover the picture while a part of the way to it is taken unseen; null if all of it is played. */
  readonly banner: string | null
  /** The motion that leads to it. */
  readonly cues: readonly Cue[]
}

/** A point on the way to a slide, and what happens right after it. */
export type Cue = DeckPoint &
  (
    | {
        /** A line's request. A `step` is one of the many events of a line that lets time run. */
        readonly type: 'request' | 'step'
      }
    /** This server's election timer runs out. */
    | { readonly type: 'timeout'; readonly server: ServerId }
    /** The events of a pasted recording, up to `until`. */
    | { readonly type: 'recorded'; readonly until: number }
  )

/** A world of a deck, and the steps that have led to it, also those in earlier recordings. */
export interface Replayed {
  readonly world: World
  readonly steps: readonly RecordedStep[]
}

export type Replay = (point: DeckPoint) => Replayed

/** Returns a function that finds any point of the deck. It replays each recording once, when that is first needed. */
export function replayDeck({ recordings }: Deck): Replay {
  const replayed: (readonly RecordedStep[])[] = []
  return function at({ run, event }: DeckPoint): Replayed {
    const recording = recordings[run]
    if (recording === undefined) throw new Error(`The deck has no recording ${run}.`)
    const all = (replayed[run] ??= [...replay(recording)])
    const own = all.filter((step) => step.event <= event)
    const earlier = recording.parent === null ? [] : at(recording.parent).steps
    return {
      world: own.at(-1)?.applied.world ?? newWorld(recording.header),
      steps: [...earlier, ...own],
    }
  }
}

/** The point after the last event of a recording. */
export function endOf({ recordings }: Deck, run: number): DeckPoint {
  const { header, records = [] } = recordings[run] ?? {}
  return { run, event: (header?.image?.count ?? 0) + records.length }
}
