import { bisect } from '../lib/bisect'
import type { Micros, ServerId } from '../raft/index'
import type { Answer, Client, ClientEffect, ClientResult } from './client'
import type { Pending, PendingOperation } from './pending'

/** The state of a client during one step. Handlers assign to it; only `stepClient` sees it. */
export interface Transition {
  readonly client: DraftClient
  readonly now: Micros
  readonly effects: ClientEffect[]
  readonly serials: (number | null)[]
}

/** A mutable client. Its pending operations are still replaced as a whole. */
type DraftClient = { -readonly [K in keyof Omit<Client, 'pending'>]: Client[K] } & {
  readonly pending: PendingOperation[]
}

/** Listing the fields is much faster in V8 than a spread followed by overwriting. */
export function begin(before: Client, now: Micros): Transition {
  const client: DraftClient = {
    id: before.id,
    n: before.n + 1,
    servers: before.servers,
    options: before.options,
    nextSerial: before.nextSerial,
    session: before.session,
    lastSession: before.lastSession,
    registration: before.registration,
    leaderHint: before.leaderHint,
    pending: before.pending.slice(),
    random: before.random,
    links: before.links,
  }
  return { client, now, effects: [], serials: [] }
}

/** The pending operation with this serial number, or null if it has ended. */
export function pendingOf({ client }: Transition, serial: number): PendingOperation | null {
  const { pending } = client
  const found = pending[indexOfSerial(pending, serial)]
  return found?.serial === serial ? found : null
}

/** Stores the new state of a pending operation or registration. */
export function keep(t: Transition, one: Pending): void {
  if (one.type === 'registration') t.client.registration = one
  else {
    const { pending } = t.client
    pending[indexOfSerial(pending, one.serial)] = one
  }
}

/** Ends an operation. Later answers to it are ignored. */
export function settle(
  t: Transition,
  ended: PendingOperation,
  result: ClientResult,
  answer?: Answer,
): void {
  const { serial, operation, submittedAt } = ended
  const { pending } = t.client
  pending.splice(indexOfSerial(pending, serial), 1)
  t.effects.push({ type: 'settled', serial, operation, result, submittedAt, answer })
}

/** Forgets the supposed leader if it turned out to be wrong. */
export function forget(t: Transition, isWrong: (hint: ServerId) => boolean): void {
  const { leaderHint } = t.client
  if (leaderHint !== null && isWrong(leaderHint)) t.client.leaderHint = null
}

/** The position of a serial number in the list, or where it belongs. */
function indexOfSerial(pending: readonly PendingOperation[], serial: number): number {
  return bisect(0, pending.length, (place) => (pending[place]?.serial ?? Infinity) >= serial)
}
