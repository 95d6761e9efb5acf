import type { List } from '../../../core/lib/persistent-list'
import type { Answers } from './answers'
import type { Forecast } from './forecast'
import type { PlotVersions } from './plot-data'
import type { MistakeMark, Stretch, TimelineMark, Violation } from './mark'

/**
 * A summary of a run as a value: the states of each server over time, when links were cut, notable
 * events, and their world times. It is extended at every event, so routine events cost almost
 * nothing. Its size is bounded however long the run is.
 */
export interface Timeline {
  /** The event after which it begins, and the event with which it ends. */
  readonly first: EventTime
  readonly last: EventTime
  readonly lanes: Readonly<Record<string, List<Stretch>>>
  /** The links that were cut, from each event to the next entry. */
  readonly cuts: List<CutStretch>
  /** Elections, crashes and so on: all marks except frequent ones. */
  readonly marks: List<TimelineMark>
  /**
   * The events at which a leader committed, a client sent a request, and a client got its answer.
   */
  readonly commits: List<number>
  readonly asked: List<number>
  readonly answered: List<number>
  /** Long stretches without marks, commits or commands. The current one is not included. */
  readonly quiets: List<Quiet>
  /** In the order of their events. They are found long after them. */
  readonly violations: readonly Violation[]
  /** Those that a search has found so far. */
  readonly mistakes: readonly MistakeMark[]
  /** What the clients were told, to find the wrong answers. */
  readonly answers: Answers
  /** The facts that the story is told from. */
  readonly plot: PlotVersions
  /** What Next in detail has found by looking ahead. It is dropped when something else happens. */
  readonly forecast?: Forecast | undefined
  /** The world time at regular intervals of events. */
  readonly samples: List<EventTime>
  readonly sampledEvery: number
}

/** An event and its world time in microseconds. */
export interface EventTime {
  readonly event: number
  readonly at: number
}

interface CutStretch {
  readonly event: number
  readonly links: readonly string[]
}

/** A stretch of a run between two marks in which there were only heartbeats. */
export interface Quiet {
  readonly from: number
  /** The event that ended it. */
  readonly event: number
}
