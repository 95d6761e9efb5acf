import type { JsonObject } from '../../judge/traces/trace'
import type { ScheduleMove } from '../reports'
import type { Command, Saved, State } from './learner-values'
import { isYes, type MessageOf, type Reading } from './messages'

/** One call of a server's code, with all that it did. A move that ends in a crash has two steps: the handler, and the new start. */
export interface Step {
  /** Its place among the run's steps. */
  readonly index: number
  readonly move: ScheduleMove
  /** The number of its move as the learner sees it. The servers' first starts are move 0. */
  readonly number: number
  /** The top-level code runs. */
  readonly isBoot: boolean
  /** The server crashes in this step. The handler runs to its end, so `after` may be ahead of `effects`. */
  readonly isCut: boolean
  readonly before: State
  after: State
  /** After the step. Null in the stages without crashes. */
  disk: Saved | null
  readonly received: Envelope | null
  readonly call: ClientCall | null
  /** In their order, without those that the crash has prevented. */
  readonly effects: Effect[]
  readonly sent: Envelope[]
  /** When the timer that fired was set. */
  readonly timerSetAt: number | null
  hasTimer: boolean
  /** Only in a run that is shown. */
  inspection: Inspection | null
}

/** Whether the step grants a vote or accepts an AppendEntries. */
export function saysYes({ sent }: Step): boolean {
  return sent.some(({ message }) => isYes(message))
}

/** Lines of the learner's code: the one that acts, and then its callers. Empty unless the run is shown. */
export type Stack = readonly number[]

export type Effect = { readonly stack: Stack } & (
  | { readonly type: 'send'; readonly envelope: Envelope; readonly disk: Saved | null }
  | {
      readonly type: 'persist'
      readonly old: Saved
      readonly saved: Saved
      readonly hasOwnFields: boolean
    }
  | { readonly type: 'apply'; readonly index: number; readonly command: Command }
  | { readonly type: 'answer'; readonly call: ClientCall; readonly result: unknown }
  | { readonly type: 'refusal'; readonly call: ClientCall }
  | { readonly type: 'timer'; readonly name: string; readonly ms: number }
  | { readonly type: 'print'; readonly text: string }
)

export type EffectOf<Type> = Extract<Effect, { type: Type }>

/** A message between servers. `data` has the learner's own fields too. */
export interface Envelope extends Reading {
  readonly id: number
  readonly from: string
  readonly to: string
  readonly data: JsonObject
  /** The request that a reply answers. */
  readonly request: Envelope | null
  /** A `deliver` move names the message by `cause` and `nth`. */
  readonly cause: number
  readonly nth: number
  readonly at: number
}

/** What `onCommand` gets. The id is that of the move, and also the value of a write, so that all written values differ. */
export interface ClientCall {
  readonly id: number
  readonly client: string
  readonly type: 'read' | 'write'
  readonly value?: number
}

/** What a debugger would show of a step. */
export interface Inspection {
  /** In the order in which they first ran. */
  readonly ranLines: Set<number>
  /** The last line that has left a function early. */
  earlyReturn?: number
  /** The variables and timers as text, by name. */
  readonly before: ReadonlyMap<string, string>
  after: ReadonlyMap<string, string>
  /** All that the server has changed since its start, up to the end of the step. Only traced steps add to it. */
  changes: readonly Change[]
}

/** A statement gives a top-level variable a new value. */
export interface Change {
  readonly name: string
  /** The name, or one item of a table, such as `nextIndex for S2`. */
  readonly item: string
  readonly value: string
  readonly step: Step
  readonly stack: Stack
}

/** The consistency check of AppendEntries (§5.3). */
export function matchesLog(request: MessageOf<'AppendEntries'>, { log }: State): boolean {
  return log[request.prevLogIndex]?.term === request.prevLogTerm
}
