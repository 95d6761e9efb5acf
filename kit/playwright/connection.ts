/*
 * A cluster runs in a page, or simulated in the test's process. The kit is written once for both, as functions that get a
 * `Scope` and are handed to a `Connection`. A page receives them as text, so each must stand alone: it may use its
 * parameters, and nothing else from its file.
 */
import type { Location, Page } from '@playwright/test'

import type { RaftState } from '../../src/playground/api/snapshot'
import type { RaftApi } from '../../src/playground/api/window-raft'

/** The cluster's side of a connection: the page's `window`, or an object in its place. */
export interface Scope {
  readonly raft: RaftApi
  readonly location: { readonly href: string }
  /** Sends a value to the test, see `follow`. */
  readonly raftKitReport: (report: unknown) => Promise<void>
}

export type Predicate = (state: RaftState, argument: unknown) => boolean

/** The argument and the result are copied. */
export type InScope<Argument, Result> = (
  scope: Scope,
  argument: Argument,
  predicate: Predicate,
) => Result | Promise<Result>

export interface HttpRequest {
  readonly url: string
  readonly method: string
  readonly headers: [string, string][]
  readonly body: Uint8Array
}

export interface HttpReply {
  readonly status: number
  readonly headers: [string, string][]
  readonly body: Uint8Array
}

export interface Connection {
  /** The tab that runs the cluster; null if it is simulated. */
  readonly page: Page | null
  /** The seed of a simulated cluster; else null. */
  readonly seed: number | null
  /** Calls a function at the cluster. Virtual time stands still meanwhile. */
  evaluate<Argument, Result>(act: InScope<Argument, Result>, argument: Argument): Promise<Result>
  /** The same for a function that waits for the cluster, so virtual time passes. */
  waitFor<Argument, Result>(
    act: InScope<Argument, Result>,
    argument: Argument,
    predicate?: Predicate,
  ): Promise<Result>
  /** The milliseconds that limits are measured in: of real time, or of virtual time. */
  now(): number
  sleep(ms: number): Promise<void>
  /** Sends a request to the cluster's HTTP interface. */
  fetch(request: HttpRequest): Promise<HttpReply>
  /** Like `test.step`. */
  step<Result>(title: string, body: () => Promise<Result>, location?: Location): Promise<Result>
  /** Whether there is a cluster at the other end. A page may be closed, or show something else. */
  isRunning(): Promise<boolean>
  /** Calls `watch` in each new scope, whose `raftKitReport` calls `onReport`. */
  follow(watch: InScope<null, unknown>, onReport: (report: unknown) => void): Promise<void>
  /** The test has ended, so what it still waits for lets no more virtual time pass. */
  abandonWaits(): void
}
