import type { Operation, Reply } from '../kv/operation'
import { randomFrom, type RandomState } from '../lib/random'
import { fromMs, micros, type Micros, type ReadMode, type ServerId } from '../raft/index'
import type { ClientId, ClientRead, ClientRequest, ClientResponse } from '../server/messages'
import type { PendingOperation, Registration } from './pending'

export interface ClientOptions {
  /** How long a server may take to answer before another one is asked. */
  readonly attemptTimeout: Micros
  /** The first wait before a retry. It doubles with each attempt. */
  readonly backoffMin: Micros
  readonly backoffMax: Micros
  /** After this time, an operation ends as unknown. */
  readonly giveUpAfter: Micros
  /** The most operations that may be pending. Further ones are refused as overloaded. */
  readonly maxPending: number
  /** The most bytes of pending commands. */
  readonly maxPendingBytes: number
  /** How many sessions the servers keep when this client opens one. They close the least recently used. */
  readonly maxSessions: number
  /** Opens a session on `wake`, even if no command needs one yet. */
  readonly registersEarly?: boolean
}

/** Long enough to wait for an election, short enough that a user doesn't notice the waits. */
export const defaultClientOptions: ClientOptions = {
  attemptTimeout: fromMs(300),
  backoffMin: fromMs(25),
  backoffMax: fromMs(400),
  giveUpAfter: fromMs(6000),
  maxPending: 1024,
  maxPendingBytes: 4 * 1024 * 1024,
  maxSessions: 512,
}

/**
 * The options for the clients of a page. They open their sessions early, so that a leader that is cut off
 * later has their commands in its log, not just their registrations.
 */
export const pageClientOptions: ClientOptions = { ...defaultClientOptions, registersEarly: true }

/** One client as plain data: its session, its serial numbers, and which server it takes for the leader. */
export interface Client {
  /** Its address on the network. */
  readonly id: ClientId
  readonly n: number
  readonly servers: readonly ServerId[]
  readonly options: ClientOptions
  /** Serial numbers continue from one session to the next. */
  readonly nextSerial: number
  /** The session for commands; null while none is open. */
  readonly session: string | null
  /** The log index of the entry that opened the last session; 0 before the first. */
  readonly lastSession: number
  /** null unless the client is opening a session. */
  readonly registration: Registration | null
  readonly leaderHint: ServerId | null
  /** Sorted by serial number. */
  readonly pending: readonly PendingOperation[]
  readonly random: RandomState
  /** The version of the link rules that apply to this client's messages. */
  readonly links: number
}

export type ClientInput =
  | Submission
  | { readonly type: 'receive'; readonly message: ClientResponse }
  | { readonly type: 'wake' }
  | { readonly type: 'links'; readonly version: number }
  /** The set of servers changed. */
  | { readonly type: 'servers'; readonly servers: readonly ServerId[] }

/** A request for an operation. */
export interface Submission {
  readonly type: 'submit'
  readonly operation: Operation
  /** The only server to ask; null follows the leader. */
  readonly server: ServerId | null
  /** How to answer a `get`; null uses the cluster's option. Other operations ignore it. */
  readonly mode: ReadMode | null
  /** The client does not send it again when no answer comes. */
  readonly isOnce?: true
}

/** How an operation ended. */
export type ClientResult =
  /** `mode` says how a read was answered. A `local` answer may be stale. */
  | { readonly type: 'done'; readonly reply: Reply; readonly mode: ReadMode }
  /** An attempt got no answer in time. A write may have happened, or may still happen. */
  | { readonly type: 'unknown' }
  /**
   * The session was closed before the command arrived. The command was not executed, unless a copy of its
   * request was.
   */
  | { readonly type: 'expired' }
  /** No session could be opened in time, so the command was never sent. */
  | { readonly type: 'noSession' }
  /**
   * Every server that was asked refused the command before it entered a log, because too much was pending.
   */
  | { readonly type: 'overloaded' }
  /** The only server to ask is not the leader. */
  | { readonly type: 'redirected'; readonly leaderId: ServerId | null }
  /** The only server to ask is handing over its leadership, or has lost it. Nothing happened. */
  | { readonly type: 'failed'; readonly because: 'transferring' | 'lostLeadership' }

export type ClientEffect =
  | { readonly type: 'send'; readonly message: ClientRequest | ClientRead }
  | {
      readonly type: 'settled'
      readonly serial: number
      readonly operation: Operation
      readonly result: ClientResult
      readonly submittedAt: Micros
      /** Missing if no server's answer ended it. If the result is unknown, it is the refusal of a retry. */
      readonly answer?: Answer | undefined
    }

/** The answer that has ended an operation. */
export interface Answer {
  readonly server: ServerId
  readonly result: ClientResult
}

export interface ClientStep {
  readonly client: Client
  readonly effects: readonly ClientEffect[]
  /** The serial number for each `submit`, in order; null if it was refused as overloaded. */
  readonly serials: readonly (number | null)[]
}

export interface NewClient extends Pick<Client, 'id' | 'servers' | 'options' | 'links'> {
  /** The seed for this client's own random numbers. */
  readonly seed: number
}

export function newClient({ id, servers, options, seed, links }: NewClient): Client {
  return {
    id,
    n: 0,
    servers,
    options,
    nextSerial: 1,
    session: null,
    lastSession: 0,
    registration: null,
    leaderHint: null,
    pending: [],
    random: randomFrom(seed),
    links,
  }
}

/**
 * When the client next needs a `wake`; null while nothing is pending. In world time: clients have no clock of
 * their own.
 */
export function clientDeadline({ pending, registration }: Client): Micros | null {
  if (pending.length === 0) return null
  let next = registration?.retryAt ?? Infinity
  for (const { retryAt, giveUpAt } of pending) next = Math.min(next, retryAt, giveUpAt)
  return micros(next)
}
