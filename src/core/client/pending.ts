import type { Operation } from '../kv/operation'
import type { Micros, ReadMode, ServerId } from '../raft/index'

/** What a client waits for. */
export type Pending = PendingOperation | Registration

/** An operation that has not settled yet. */
export interface PendingOperation extends Attempts {
  readonly type: 'operation'
  readonly serial: number
  readonly operation: Operation
  readonly request: Request
  /** Its share of `maxPendingBytes`. */
  readonly bytes: number
  readonly submittedAt: Micros
  readonly giveUpAt: Micros
  readonly isOnce?: true
}

/** A session that the client is opening. It keeps trying as long as a command needs the session. */
export interface Registration extends Attempts {
  readonly type: 'registration'
  /** No operation uses 0, so the answer can be recognized. */
  readonly serial: 0
}

/** The request to send. A retry sends exactly the same. */
type Request =
  /** The command waits for a session and was not sent yet. */
  | { readonly type: 'queued' }
  /** The encoded command and its session. */
  | { readonly type: 'command'; readonly session: string; readonly command: string }
  /** A read changes nothing, so it needs no session. */
  | { readonly type: 'read'; readonly mode: ReadMode | null }

/** The attempts made so far for an operation or a registration. */
export interface Attempts {
  /** The only server to ask; null follows the leader. */
  readonly pinned: ServerId | null
  /** The server that has yet to answer; null while the client waits to retry. */
  readonly askedOf: ServerId | null
  /** The server asked last, even while the client waits to retry; null before the first attempt. */
  readonly lastAsked: ServerId | null
  readonly attempts: number
  /** How often the client has waited before a retry. The waits grow with it. */
  readonly backoffs: number
  /** How many redirects were followed since the last wait. */
  readonly redirects: number
  /** How many answers said `overloaded`. */
  readonly overloads: number
  /** Whether an attempt went unanswered, so that its command may be in a log. */
  readonly isInDoubt: boolean
  /** When to retry, or to stop waiting for the answer. */
  readonly retryAt: Micros
}

/** The state before the first attempt. */
export function noAttempts(pinned: ServerId | null, now: Micros): Attempts {
  return {
    pinned,
    askedOf: null,
    lastAsked: null,
    attempts: 0,
    backoffs: 0,
    redirects: 0,
    overloads: 0,
    isInDoubt: false,
    retryAt: now,
  }
}

/** A session to open, starting now. */
export function newRegistration(now: Micros): Registration {
  return { type: 'registration', serial: 0, ...noAttempts(null, now) }
}

/** A mutable copy, for use within a step. */
export type DraftPending<T extends Pending> = { -readonly [K in keyof T]: T[K] }

/** Makes a mutable copy. Listing the fields is much faster in V8 than a spread. */
export function draftOf(one: Pending): DraftPending<PendingOperation> | DraftPending<Registration> {
  if (one.type === 'operation') return draftOfOperation(one)
  return {
    type: one.type,
    serial: one.serial,
    pinned: one.pinned,
    askedOf: one.askedOf,
    lastAsked: one.lastAsked,
    attempts: one.attempts,
    backoffs: one.backoffs,
    redirects: one.redirects,
    overloads: one.overloads,
    isInDoubt: one.isInDoubt,
    retryAt: one.retryAt,
  }
}

export function draftOfOperation(one: PendingOperation): DraftPending<PendingOperation> {
  const draft = {
    type: one.type,
    serial: one.serial,
    operation: one.operation,
    request: one.request,
    bytes: one.bytes,
    submittedAt: one.submittedAt,
    giveUpAt: one.giveUpAt,
    pinned: one.pinned,
    askedOf: one.askedOf,
    lastAsked: one.lastAsked,
    attempts: one.attempts,
    backoffs: one.backoffs,
    redirects: one.redirects,
    overloads: one.overloads,
    isInDoubt: one.isInDoubt,
    retryAt: one.retryAt,
  }
  return one.isOnce ? { ...draft, isOnce: true } : draft
}
