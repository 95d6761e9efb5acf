import type { Reply } from '../kv/operation'
import type { Store } from '../kv/store'
import type {
  LogIndex,
  Micros,
  RaftNode,
  ReadMode,
  ServerId,
  Term,
  AdminRequest,
  Decision,
  RaftOptions,
  Rules,
  Timer,
} from '../raft/index'
import type { ClientId, Message, ClientRead, ClientRequest } from './messages'

/** A client whose command is in the log but not applied yet. */
export interface Waiting {
  readonly index: LogIndex
  readonly term: Term
  readonly client: ClientId
  readonly serial: number
}

/** A read that waits for confirmation, or for the store to apply enough entries (thesis §6.4). */
export interface WaitingRead {
  /** This server's number for the read. */
  readonly id: number
  readonly client: ClientId
  readonly serial: number
  readonly key: string
  readonly mode: ReadMode
  /** When it arrived, on this server's own clock. */
  readonly since: Micros
  /** The index that the store must have applied; null until the read is confirmed. */
  readonly readIndex: LogIndex | null
}

/** A write in progress, and the messages that wait until it is durable. */
export interface Writing {
  readonly serial: number
  /** The last index that the write makes durable. */
  readonly lastIndex: LogIndex
  readonly messages: readonly Message[]
}

/**
 * One server as plain data: Raft, the store, the waiting clients, and the write in progress. There is at most
 * one write at a time, so an answer of the disk is never outdated, and everything that arrives meanwhile goes
 * into the next write (group commit).
 */
export interface Server {
  readonly id: ServerId
  readonly incarnation: number
  /** The number of steps in this incarnation. */
  readonly n: number
  readonly raft: RaftNode
  /** The last entry that the store has executed (Figure 2). */
  readonly lastApplied: LogIndex
  /**
   * The size of the entries applied since the last snapshot, in bytes. Absent if the log is not compacted by
   * bytes.
   */
  readonly appliedBytes?: number
  readonly store: Store
  /** Sorted by index. Empty unless this server leads. */
  readonly waiting: readonly Waiting[]
  /** In order of arrival. */
  readonly reads: readonly WaitingRead[]
  /** The number of the next read. Numbers are unique across incarnations. */
  readonly nextRead: number
  readonly writing: Writing | null
  /** The number of the last write; 0 before the first. */
  readonly lastSerial: number
  /** The version of the link rules for this server's messages. */
  readonly links: number
  /** Why this server has stopped working: its disk refused a write, or a snapshot holds no valid store. */
  readonly failure: string | null
}

/**
 * The server during a step. Its fields are listed one by one: with `{ ...before, … }`, most of the time of a
 * step would be spent on overwriting copied fields.
 */
export type DraftServer = { -readonly [K in keyof Server]: Server[K] }

/** A request by hand to one server. It is recorded as a whole, since no recorded step has sent it. */
export type ManualRequest =
  | AdminRequest
  /** Compact the log through the last applied entry (§7). */
  | { readonly type: 'snapshot' }
  /** A client's request, made up by the user and handled at once. */
  | { readonly type: 'request'; readonly request: ClientRequest | ClientRead }

/** All inputs of a server. */
export type Input =
  | { readonly type: 'receive'; readonly message: Message }
  /** Fires the timers whose deadlines have passed. */
  | { readonly type: 'wake' }
  | { readonly type: 'timeout'; readonly timer: Timer }
  /** Time was paused: restarts the timers whose deadlines passed meanwhile. */
  | { readonly type: 'restartTimers' }
  | { readonly type: 'stored'; readonly serial: number }
  | { readonly type: 'storeFailed'; readonly serial: number; readonly reason: string }
  | { readonly type: 'configure'; readonly options: RaftOptions; readonly rules: Rules }
  | { readonly type: 'links'; readonly version: number }
  /** The user makes a request to this server by hand. */
  | { readonly type: 'ask'; readonly ask: ManualRequest }

/** Inputs that are recorded unchanged. */
export type Order = Exclude<Input, { readonly type: 'receive' }>

/** Decisions of Raft, and of the code around it. */
export type ServerDecision =
  | Decision
  | {
      readonly type: 'applied'
      readonly index: LogIndex
      readonly client: ClientId
      readonly serial: number
      /** Only writes are remembered, so that a retry is not executed again (thesis §6.3). */
      readonly kind: 'write' | 'read' | 'register'
      readonly isRetry: boolean
      readonly reply: Reply
    }
  | { readonly type: 'stored'; readonly serial: number }
  | { readonly type: 'storeFailed'; readonly serial: number; readonly reason: string }
  | {
      readonly type: 'readAnswered'
      readonly client: ClientId
      readonly serial: number
      readonly key: string
      readonly mode: ReadMode
      /** The index that had to be applied; null for a local read, which doesn't wait. */
      readonly readIndex: LogIndex | null
      readonly value: string | null
    }
  | {
      readonly type: 'clientRefused'
      readonly client: ClientId
      readonly serial: number
      readonly because: ClientRefusal
    }
  /** Everything applied is already in the snapshot. */
  | { readonly type: 'nothingToCompact' }

export type ClientRefusal =
  'notLeader' | 'overloaded' | 'malformed' | 'transferring' | 'lostLeadership'

const routine: ReadonlySet<ServerDecision['type']> = new Set([
  'heartbeatAccepted',
  'stored',
  'answerIgnored',
  'quorumChecked',
])

export function isRoutine({ type }: ServerDecision): boolean {
  return routine.has(type)
}
