import type { Assumption } from '../../../core/lib/assumptions'
import type { RuleName } from './rule-table'
import type { JsonObject } from './trace'

export type { RuleName }

/** A sentence about a line of the trace, without a full stop and without control characters. */
export interface Citation {
  readonly line: number
  readonly text: string
}

/** A message that no correct server could have sent, a state that none could be in, or what the recorder has found. */
export interface Finding extends Citation {
  readonly rule: RuleName
  readonly node: string
  /** The index of the entry that it is about, if there is one. */
  readonly index: number | null
  /** Earlier lines, in order. */
  readonly proof: readonly Citation[]
  /** What the proof needs and the recorder has not vouched for. Empty for a full proof. */
  readonly assumes: readonly Assumption[]
  /** A hole in the ids before it, if it assumes that no line is missing. It is known when the run has ended. */
  hole?: string
}

export interface Verdict {
  readonly result: 'forbidden' | 'nothing forbidden' | 'cannot be judged'
  /** If the result is `forbidden`: the first finding that assumes nothing about the recorder, or else the first of all. */
  readonly finding: Finding | null
  /** The first finding of all, if a later one was preferred to it. */
  readonly earlier: Finding | null
  /** Later findings mostly follow from the first: each rule's count and first line. */
  readonly later: readonly {
    readonly rule: RuleName
    readonly line: number
    readonly count: number
  }[]
  /** In a pass: the first refusal of an entry that its server had, if the run shows no compaction that would explain it. */
  readonly lostEntry: (Citation & { readonly node: string }) | null
  /** What could not be read. Never empty if the result is `cannot be judged`. */
  readonly problems: readonly string[]
  /** A mapping for the author to complete, if one would help. */
  readonly draftMapping: JsonObject | null
  readonly remarks: readonly { readonly name: string; readonly text: string }[]
  readonly notApplied: readonly { readonly rules: readonly RuleName[]; readonly reason: string }[]
  /** In a pass: what no rule could see in this trace. Each is a phrase that can follow "Not checked:". */
  readonly notChecked: readonly string[]
  /** False if the lines seem to be several logs, one after another. */
  readonly isOrdered: boolean
  readonly read: {
    readonly lines: number
    readonly runs: number
    readonly servers: number
    /** Raft's messages that were understood. */
    readonly messages: number
    readonly leaders: number
    readonly applies: number
    /** The highest leaderCommit that is known to cover an entry. */
    readonly committed: number | null
  }
  /** Counts by what was skipped, such as `lines of other output`. */
  readonly skipped: Readonly<Record<string, number>>
}
