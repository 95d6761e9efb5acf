import { CannotJudge } from '../../../core/lib/cannot-judge'
import type { Assumption } from '../../../core/lib/assumptions'
import type { RuleName } from './rule-table'

/**
 * The strict events of a trace, with Figure 2's field names, as the importer yields them. Names of servers, terms and
 * indexes are the author's own: the first entry may have index 0, 1 or 2. See docs/reference/traces.md.
 */
export type TraceEvent = {
  /** The line of the file, from 1. Two events may share one. */
  readonly line: number
  /** The rules go by the order of the lines. Times can only cast doubt on that order. */
  readonly t: number | null
} & (
  | ({ readonly ev: 'start' } & RunSettings)
  | {
      readonly ev: 'send'
      readonly id: string | number | null
      readonly sent: Sent
      /** The message that `re` or `in_reply_to` names. */
      readonly request: Sent | null
      /** False if a missing line may be the real request, as when a restarted server uses a `msg_id` again. */
      readonly isRequestCertain: boolean
      /** The entries of an AppendEntries. Empty if the trace gives only their number. */
      readonly entries: readonly TraceEntry[]
      /** Some implementations send the commit index in messages of any kind. */
      readonly commitIndex: number | null
      /** True if a field that the judge doesn't read may announce a commit. */
      readonly mayHideCommit: boolean
      /** True if no rule checks the index that a reply names, because it may be a hint. */
      readonly isIndexUnchecked: boolean
      /** The line of the author's code that sent it. */
      readonly codeLine: number | null
    }
  | { readonly ev: 'recv'; readonly sent: Sent }
  | { readonly ev: 'crash' | 'boot'; readonly node: string }
  | (Command & {
      readonly ev: 'apply'
      readonly node: string
      readonly index: number
      /** The state machine was replaced by a snapshot that ends at `index`. */
      readonly isSnapshot: boolean
    })
  | {
      readonly ev: 'state'
      readonly node: string
      readonly change: StateChange
    }
  /** The recorder has found what no message shows. */
  | {
      readonly ev: 'finding'
      readonly node: string
      readonly rule: RuleName
      /** The line that is at fault. A simulator that names it has checked the real state, and so overrules the judge. */
      readonly faultyLine: number | null
      readonly index: number | null
      readonly text: string
      readonly codeLine: number | null
    }
  /** An event is missing or damaged here. With `lacksSend`, the line is the delivery of a message that was never sent. */
  | { readonly ev: 'gap'; readonly reason: string; readonly lacksSend?: true }
  /** An event that is not judged: a tester's fault, a state without `states`, or the recv of a message from before the beginning. */
  | { readonly ev: 'other'; readonly skipped?: 'state' | 'recv' }
)

export type SendEvent = Extract<TraceEvent, { ev: 'send' }>

export type JsonObject = Readonly<Record<string, unknown>>

export interface RunSettings {
  readonly nodes: readonly string[]
  readonly compacts: boolean
  readonly membersChange: boolean
  /** The last index of the entries that all servers had at first. */
  readonly base: number | null
  /** The beginning of the run is missing. */
  readonly late: boolean
  /** The servers write `state` lines. If false, lines of that name are the author's own. Null if the trace doesn't say. */
  readonly states: boolean | null
  /** What the recorder guarantees. */
  readonly vouches: readonly Assumption[]
  /** The number of the start line, if the recorder vouches and numbers its events. */
  readonly seq: number | null
  /** A simulator wrote every event, so a missing reply was not sent or not delivered. */
  readonly complete: boolean
}

/** What a `state` line says. A field that it leaves out is as before. */
export interface StateChange {
  /** True if the line shows the server's disk, and not its variables. */
  isSaved: boolean
  role?: 'follower' | 'candidate' | 'leader'
  currentTerm?: number
  votedFor?: string | null
  commitIndex?: number
  matchIndex?: ReadonlyMap<string, number>
  lastIncluded?: Position
  /** The entries replace everything from index `from`. If `from` is null, they replace the whole log. */
  log?: {
    readonly from: number | null
    readonly entries: readonly TraceEntry[]
    /** The index that the first entry gives itself. */
    readonly firstEntryIndex: number | null
  }
}

/** A message that was sent. Its `recv` events and its replies refer to the same object. */
export interface Sent {
  readonly line: number
  /** Counts the messages of a run, from 0. */
  readonly serial: number
  readonly src: string
  readonly dest: string
  /** The author's name for the message, or ''. */
  readonly name: string
  readonly message: Message
}

export interface Position {
  readonly index: number
  readonly term: number
}

export interface Command {
  /** JSON with sorted keys, or null if the trace doesn't show the command. */
  readonly command: string | null
  /** The same as operation, key and value, if an `apply` line has them side by side. */
  readonly parts?: readonly (string | null)[] | undefined
  /** A field beside the command that may be a part of it, and is not compared. */
  readonly unreadOperand?: string | undefined
}

export interface TraceEntry extends Command {
  readonly term: number
  /** Its own index is higher than its place in the message, so the recorder may have left out entries before it. */
  readonly skipsIndex?: boolean
}

/** The term before the first entry is always 0 here, also where the author writes -1 or null. */
export type Message =
  | {
      readonly kind: 'RequestVote'
      readonly term: number
      readonly lastLogIndex: number
      readonly lastLogTerm: number
    }
  | {
      readonly kind: 'RequestVoteReply'
      readonly term: number | null
      readonly voteGranted: boolean
    }
  | {
      readonly kind: 'AppendEntries'
      readonly term: number
      readonly prevLogIndex: number
      readonly prevLogTerm: number
      readonly entryCount: number
      readonly leaderCommit: number
    }
  | {
      readonly kind: 'AppendEntriesReply'
      readonly term: number | null
      readonly success: boolean
      readonly matchIndex: number | null
      /** True if `matchIndex` came from a field such as `index`, which may also mean the end of the follower's log. */
      readonly isMatchAmbiguous: boolean
      /** Whether it is a refusal that says nothing about the log. Only a mapping can tell. */
      readonly isBusy?: boolean
    }
  | {
      readonly kind: 'InstallSnapshot'
      readonly term: number
      readonly lastIncludedIndex: number
      readonly lastIncludedTerm: number | null
    }
  | {
      readonly kind: 'InstallSnapshotReply'
      readonly term: number | null
      readonly matchIndex: number | null
    }
  /** A leader's message that names no position in the log, as in etcd. */
  | { readonly kind: 'Heartbeat'; readonly term: number; readonly leaderCommit: number | null }
  | {
      readonly kind: 'HeartbeatReply'
      readonly term: number | null
      readonly matchIndex?: number | null
    }
  /** `client`: from or to a client. `other`: between servers, but not of Figure 2. */
  | { readonly kind: 'client' | 'other' }
  /** If only a flag marks a pre-vote, its reply may look like a vote. */
  | { readonly kind: 'PreVote'; readonly isOnlyFlagged?: true }
  /** From an instance that was killed. It proves nothing, but its delivery may excuse the receiver. */
  | { readonly kind: 'zombie'; readonly original: Message }
  /** It seems to be Raft's, but these keys of a mapping are needed to read it. */
  | { readonly kind: 'unreadable'; readonly missing: readonly string[] }

export type MessageOf<Kind extends Message['kind']> = Extract<Message, { kind: Kind }>

/**
 * All but the first count in one run. They don't keep the memory small, because a message may take a hundred bytes or
 * megabytes. The command line watches its heap instead, and the other callers limit the size of a trace.
 */
export const traceLimits = {
  lineLength: 16_000_000,
  servers: 100,
  /** The reader keeps the ids in a Map, which holds at most 2²⁴ keys in V8. */
  messages: 16_000_000,
  /** Counted once for each leader that sends them. */
  entries: 2_000_000,
} as const

export const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export const isReply = (message: Message): boolean => message.kind.endsWith('Reply')

/** Whether a message grants a vote or accepts an AppendEntries. */
export function saysYes(message: Message): boolean {
  if (message.kind === 'RequestVoteReply') return message.voteGranted
  return message.kind === 'AppendEntriesReply' && message.success
}

/** Throws CannotJudge if a count is beyond its limit. */
export function checkLimit(
  what: Exclude<keyof typeof traceLimits, 'lineLength'>,
  count: number,
  line: number,
): void {
  if (count > traceLimits[what])
    throw new CannotJudge(
      line,
      `The run has more than ${traceLimits[what].toLocaleString('en')} ${what}, which is the limit. The lines before this one can be judged alone.`,
    )
}
