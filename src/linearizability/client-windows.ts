import type { Values } from '../core/kv/execute'
import { definitionOf, type Operation } from '../core/kv/operation'
import { emptyMap, get, remove, set, type PersistentMap } from '../core/lib/persistent-map'
import type { AppliedRecord } from '../core/world/recorded-step'
import type { World } from '../core/world/world'
import {
  clientHistoryFrom,
  foldClients,
  historyUntil,
  requestsOf,
  type ClientHistory,
} from './client-history'
import { endOf, valueAfter } from './contradiction'
import { flatHistory, type HistoryOperation } from './history'
import { kindOf } from './kv-model'

/**
 * A part of a run's client history, so that memory and the time of a check stay bounded. It begins with the committed
 * values of its first world. The window before it stays open until the operations that were pending there have ended,
 * so each operation lies wholly in one of them.
 */
export interface ClientWindow {
  /** The event after which it begins. */
  readonly from: number
  /** Its last event; null while it is open. */
  readonly until: number | null
  readonly history: ClientHistory
  /** The number of operations, with a surcharge for long values. */
  readonly size: number
  readonly earlier: LastWrites
}

/**
 * For each key, the writes of earlier windows that may have been its last, as puts and deletions. A broken cluster can
 * lose a confirmed write. Its committed values then lack that write, so the check needs this list to notice a wrong answer.
 */
export type LastWrites = PersistentMap<readonly HistoryOperation[]>

export function newWindow(first: World, earlier: LastWrites = emptyMap()): ClientWindow {
  return { from: first.count, until: null, history: clientHistoryFrom(first), size: 0, earlier }
}

/**
 * Adds the next event to windows, oldest first, of which only the last two can be open. A new one begins when the last
 * has reached `maxSize`. Returns the same array if the event concerns no client.
 */
export function extendWindows(
  before: readonly ClientWindow[],
  step: AppliedRecord,
  maxSize: number,
): readonly ClientWindow[] {
  let windows = before
  for (let i = Math.max(0, before.length - 2); i < before.length; i++) {
    const part = before[i]
    const extended = part?.until === null ? extend(part, step) : part
    if (extended !== undefined && extended !== part) windows = windows.with(i, extended)
  }
  const [previous, last] = [windows.at(-2), windows.at(-1)]
  if (step.record.type !== 'clientStep' || last === undefined) return windows
  const { world } = step.applied
  if (previous?.until !== null)
    return last.size < maxSize ? windows : [...windows, newWindow(world, lastWritesOf(last))]
  if (hasPendingSince(last.history.first ?? world, world)) return windows
  return windows.with(-2, { ...previous, until: world.count })
}

/** A window as it was after one of its events, when it was still open. */
export function windowUntil(part: ClientWindow, event: number): ClientWindow {
  const history = historyUntil(part.history, event)
  let size = 0
  for (let logged = history.last; logged !== null; logged = logged.before) size += sizeOf(logged)
  return { ...part, until: null, history, size }
}

/** The operations to check in a window, as a `flatHistory`. They include the earlier writes that the cluster has lost. */
export function operationsOf({ history, earlier }: ClientWindow): readonly HistoryOperation[] {
  const { initial, requests } = requestsOf(history)
  const keys = new Set(requests.map(({ operation }) => operation.key))
  const lost = [...keys].flatMap((key) => lostWrites(earlier, initial, key))
  return flatHistory({ initial, operations: [...lost, ...requests] })
}

/** The last writes of a key, if its committed value comes from none of them. */
function lostWrites(earlier: LastWrites, values: Values, key: string): readonly HistoryOperation[] {
  const writes = get(earlier, key) ?? []
  const value = get(values, key) ?? null
  const isKept = writes.some(
    ({ operation }) => (operation.type === 'put' ? operation.value : null) === value,
  )
  return isKept ? [] : writes
}

function lastWritesOf(part: ClientWindow): LastWrites {
  const byKey = new Map<string, HistoryOperation[]>()
  for (const each of operationsOf(part).filter(mayHaveWritten)) {
    const writes = byKey.get(each.operation.key) ?? []
    writes.push(each)
    byKey.set(each.operation.key, writes)
  }
  let all = part.earlier
  for (const [key, writes] of byKey) {
    const lastCall = writes.reduce(
      (latest, { invokedAt, response }) => (response ? Math.max(latest, invokedAt) : latest),
      -Infinity,
    )
    const last = writes.filter((each) => endOf(each) >= lastCall).map(asPlainWrite)
    // The value is unknown if the result of a last write is, or if no write was answered, because then all may have failed.
    const isKnown = last.every((each) => each !== null) && lastCall > -Infinity
    all = isKnown ? set(all, key, last) : remove(all, key)
  }
  return all
}

function mayHaveWritten({ operation, response }: HistoryOperation): boolean {
  return !definitionOf(operation).isRead && (response === null || kindOf(response.seen) === 'ok')
}

/** A write as a put or a deletion that fits after any value; null if the value that it leaves is not known. */
function asPlainWrite(write: HistoryOperation): HistoryOperation | null {
  const { client, operation: asked, invokedAt, response } = write
  const { key } = asked
  const value =
    asked.type === 'put' ? asked.value : asked.type === 'delete' ? null : valueAfter(write)
  if (value === undefined) return null
  const operation: Operation =
    value === null ? { type: 'delete', key } : { type: 'put', key, value }
  const seen = { type: 'kind', kind: 'ok' } as const
  return { client, operation, invokedAt, response: response && { at: response.at, seen } }
}

/** This many characters of a value count as one more operation. */
const charactersPerOperation = 4000

function extend(part: ClientWindow, step: AppliedRecord): ClientWindow {
  const history = foldClients(part.history, step)
  if (history === part.history) return part
  return { ...part, history, size: part.size + sizeOf(history.last) }
}

/** What one record adds to the size of a window. */
function sizeOf(logged: ClientHistory['last']): number {
  let size = 0
  for (const event of logged?.events ?? []) {
    if (event.type === 'invoked') size += 1 + extraCost(event.operation)
    if (event.type === 'ended' && event.result.type === 'done')
      size += extraCost(event.result.reply)
  }
  return size
}

function extraCost(part: { readonly type: string; readonly value?: string | null }): number {
  return Math.floor((part.value?.length ?? 0) / charactersPerOperation)
}

/** Whether a request that was made before the earlier world may still be answered. */
function hasPendingSince(earlier: World, { clients, servers }: World): boolean {
  const isClientWaiting = Object.values(clients).some(
    ({ id, pending }) => (pending[0]?.serial ?? Infinity) < (earlier.clients[id]?.nextSerial ?? 0),
  )
  // Reads by hand have no client that waits for them.
  return (
    isClientWaiting ||
    Object.values(servers).some(({ id, server }) => {
      const nextRead = earlier.servers[id]?.server?.nextRead ?? 0
      return server?.reads.some((read) => read.id < nextRead && !(read.client in clients)) === true
    })
  )
}
