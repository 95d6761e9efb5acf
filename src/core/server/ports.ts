import type { Micros } from '../raft/index'
import type { Disk, Persist } from './disk'
import type { Message, MessageId } from './messages'

/**
 * A server's disk. Like the other ports here, it calls back and returns no promises, so that the simulator
 * can control time. Each port has an adapter for the browser and one for the simulator, which pass the same
 * contract tests.
 */
export interface Storage {
  /** Reads the durable state. Called once, before any write. */
  load(onLoaded: (found: Loaded) => void): void
  /**
   * Makes one write durable and then calls back: with null, or with a sentence that says why it failed. Only
   * one write may be in progress at a time. A failed write changes nothing.
   */
  write(write: Persist, onDone: (failure: string | null) => void): void
  close(): void
}

export type Loaded =
  /** `dropped` says in sentences what recovery left out; absent if it kept everything. */
  | { readonly type: 'loaded'; readonly disk: Disk; readonly dropped?: string }
  /** The disk is damaged or can't be opened. `reason` is a sentence. */
  | { readonly type: 'refused'; readonly reason: string }

/** A message in flight: its id, the world time at which it may be delivered, and its content. */
export interface Envelope {
  readonly id: MessageId
  readonly due: Micros
  readonly message: Message
}

/** Delivers each envelope to its addressee at most once, in order for each sender. */
export interface Network {
  /** Sends all envelopes in one post. */
  send(envelopes: readonly Envelope[]): void
  close(): void
}

/** Called when envelopes for this peer have arrived. */
export type OnEnvelopes = (envelopes: readonly Envelope[]) => void

/** World time for one host. */
export interface Clock {
  /** The current world time, which never goes back. */
  now(): Micros
  /** Calls `wake` once when world time reaches `at`. Replaces the previous alarm; null clears it. */
  alarm(at: Micros | null, wake: () => void): void
}
