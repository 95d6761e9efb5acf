import type { History } from '../../../linearizability/history'
import type { Knowledge } from '../traces/rules/knowledge'
import { type StatedEntry, statedEntry, type StatedLog } from '../traces/rules/stated-log'
import type { TraceEntry } from '../traces/trace'
import type { Verdict } from '../traces/verdict'

/**
 * A foreign trace as the page shows it. This is all that such a run can tell: it has no timers, disks, values or hashes,
 * and takes no requests. What the traffic doesn't prove is null.
 */
export interface TraceRun {
  /** The text of the file. */
  readonly lines: readonly string[]
  readonly verdict: Verdict
  readonly servers: readonly string[]
  /** The author's index of the first entry. */
  readonly firstIndex: number
  readonly steps: readonly TraceStep[]
  readonly messages: readonly TraceMessage[]
  /** By their numbers. Move 0 is all before the first `move` line. */
  readonly moves: readonly TraceMove[]
  /** What Maelstrom's clients saw. */
  readonly clients: History
}

/** One input of a server, with all that it does in response. */
export interface TraceMove {
  readonly text: string
  readonly node: string | null
  /** The events of its first and last steps. */
  readonly first: number
  readonly last: number
}

export interface TraceStep {
  /** The number of its line. Further events on the same line get a fraction. */
  readonly event: number
  readonly type:
    | 'send'
    | 'recv'
    | 'crash'
    | 'boot'
    | 'partition'
    | 'heal'
    | 'note'
    | 'move'
    | 'console'
    | 'state'
  /** The number of its move. */
  readonly move: number
  /** The line of the author's code that sent, printed or threw. */
  readonly codeLine: number | null
  /** The server or client at which it happens; null if there is none. */
  readonly node: string | null
  readonly message: TraceMessage | null
  /** What happens, for a step without a message. */
  readonly note: string
  readonly mark: Mark | null
  /** The judge could not read it. */
  readonly isUnreadable: boolean
  /** The servers after this step. One that has shown nothing yet is missing. */
  readonly servers: ReadonlyMap<string, ObservedServer>
}

export type Mark = 'forbidden' | 'proof'

export interface TraceMessage {
  readonly from: string
  readonly to: string
  /** The author's name for it. */
  readonly name: string
  readonly content: Content
  readonly request: TraceMessage | null
  /** The events of its sending and its deliveries. */
  readonly sent: number
  readonly received: readonly number[]
  readonly mark: Mark | null
}

export type Content =
  | { readonly type: 'other' }
  | ({ readonly term: number | null } & (
      | { readonly type: 'RequestVote' }
      | { readonly type: 'RequestVoteResponse'; readonly voteGranted: boolean }
      | {
          readonly type: 'AppendEntries'
          readonly prevLogIndex: number | null
          readonly entryCount: number
          /** The first few entries, for the drawing. Empty if the trace gives only their number. */
          readonly firstEntries: readonly TraceEntry[]
        }
      | { readonly type: 'AppendEntriesResponse'; readonly success: boolean }
      | { readonly type: 'InstallSnapshot'; readonly lastIncludedIndex: number }
      | { readonly type: 'InstallSnapshotResponse' }
    ))

/** A server as its `state` lines, or else its own messages, have shown it. */
export interface ObservedServer {
  readonly role: 'leader' | 'candidate' | 'follower' | 'down' | null
  readonly term: number | null
  /** The highest leaderCommit that it has sent as the leader of this term, or its stated commitIndex. */
  readonly commit: number | null
  /** The part of a leader's log that it has sent or acknowledged, or its stated log. */
  readonly log:
    | { readonly through: number; readonly leaderTerm: number; readonly knowledge: Knowledge }
    | { readonly through: number; readonly stated: StatedLog }
    | null
  /** Null without `state` lines. With them, nothing is unknown, and a crashed server shows what it has saved. */
  readonly state: { readonly votedFor: string | null } | null
}

export const unobserved: ObservedServer = {
  role: null,
  term: null,
  commit: null,
  log: null,
  state: null,
}

/** The index of the last step up to an event, or else of the first step. */
export function stepIndexAt(steps: readonly TraceStep[], event: number): number {
  return Math.max(
    0,
    steps.findLastIndex((step) => step.event <= event),
  )
}

export function lineOf(event: number): number {
  return Math.floor(event)
}

/** Null if the trace doesn't show that the server holds an entry at this index, or which. */
export function observedEntry({ log }: ObservedServer, index: number): StatedEntry | null {
  if (log === null || index > log.through) return null
  return (
    ('stated' in log
      ? statedEntry(log.stated, index)
      : log.knowledge.entryAt(log.leaderTerm, index)) ?? null
  )
}
