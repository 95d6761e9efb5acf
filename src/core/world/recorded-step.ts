import type { LogIndex, ServerId } from '../raft/index'
import type { ClientId, Peer, MessageId } from '../server/messages'
import { apply, type Applied } from './apply'
import type { WorldRecord } from './record'
import type { World } from './world'

/** One record and its result, from which sentences are made. */
export interface AppliedRecord {
  readonly record: WorldRecord
  readonly applied: Applied
}

/** One record with its place in the run. */
export interface RecordedStep extends AppliedRecord {
  /** The number of the record in the run, from 1. */
  readonly event: number
}

/** What a sentence is about. A click on it selects this. */
export type About =
  | { readonly type: 'server'; readonly server: ServerId }
  | { readonly type: 'link'; readonly a: Peer; readonly b: Peer }
  | { readonly type: 'client'; readonly client: ClientId }
  | { readonly type: 'entry'; readonly server: ServerId; readonly index: LogIndex }

/**
 * A sentence about something that happened: `S2` + `refuses S3: …`, with the section of the paper that it
 * follows from.
 */
export interface Sentence {
  readonly subject: string
  readonly text: string
  readonly section: string | null
  readonly about: About | null
  /** Sentences that come again and again can be combined: a leader's commits, and losses on a link. */
  readonly kind: 'commit' | 'loss' | 'other'
  /** Whether it is important for following the run: a change of role, a commit or a fault. */
  readonly isMilestone: boolean
}

/** Applies the next record of a run to the world before it. */
export function recordedStep(before: World, record: WorldRecord): RecordedStep {
  const applied = apply(before, record)
  return { record, applied, event: applied.world.count }
}

/**
 * The world that the next record applies to. A fork begins with time paused, but its records don't say so.
 * `stood` lists the events where that happens, for reading on from the branch that the fork left.
 */
export function pausedIfForked(world: World, stood: readonly number[]): World {
  return world.perMille > 0 && stood.includes(world.count) ? { ...world, perMille: 0 } : world
}

export function isArrivalOf({ applied }: RecordedStep, id: MessageId): boolean {
  return applied.taken.some((taken) => taken.id === id)
}
