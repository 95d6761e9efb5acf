import { bisect } from '../core/lib/bisect'
import { executeOn } from '../core/kv/execute'
import { definitionOf, valueIn, type Operation, type OperationReply } from '../core/kv/operation'
import type { HistoryOperation, Observation } from './history'

/** The value of a key, or null if it is absent. */
export type KeyState = string | null

/** An operation, and what its client saw; null without an answer. */
export interface Call {
  readonly operation: Operation
  readonly seen: Observation | null
}

/**
 * How one key behaves when operations come one at a time, as far as the clients of one history can tell.
 * Values that no client saw, and that can't grow into one that a client saw, are all one state. So the search
 * never tries the orders of writes that left no trace.
 */
export interface KeyModel {
  /** The call that stands for an operation. Writes that left no trace become the same call. */
  callOf(operation: HistoryOperation): Call
  /** The state after a call, or undefined if the observed reply is impossible in this state. */
  next(state: KeyState, call: Call): KeyState | undefined
  /** Whether a call that fits now can be ordered at once, because no other place could be better. */
  isForced(state: KeyState, call: Call, after: KeyState): boolean
  /** Whether no answer can need this state. */
  isUseless(state: KeyState): boolean
  /** Whether the key's value only grows, and can no longer become what this call saw. */
  isPast(state: KeyState, call: Call): boolean
}

export function createKeyModel(operations: readonly HistoryOperation[]): KeyModel {
  const calls = operations.map(plainCall)
  const writes = calls.map(({ operation }) => operation).filter((op) => !definitionOf(op).isRead)
  const isCounter = writes.every((write) => write.type === 'increment' && write.by >= 0)
  const isAppendOnly = writes.every((write) => definitionOf(write).kind === 'append')
  const { unseen, isVisible, isVisiblePart } = visibilityIn(calls)
  const mayNeedUnseen = calls.some(isVague)

  function leavesNoTrace({ operation, seen }: Call): boolean {
    if (!isBlind(seen)) return false
    if (operation.type === 'put') return !isVisible(operation.value)
    return operation.type === 'append' && !isVisiblePart(operation.value)
  }

  const isUseless = (state: KeyState) => !mayNeedUnseen && state === unseen
  return {
    callOf(each) {
      const call = plainCall(each)
      if (!leavesNoTrace(call)) return call
      return { operation: { type: 'put', key: each.operation.key, value: unseen }, seen: call.seen }
    },
    next(state, { operation, seen }) {
      const { after, reply } = executeOn(state, operation)
      if (seen !== null && !isSeenAs(reply, seen)) return undefined
      return after === state || after === null || isVisible(after) ? after : unseen
    },
    isForced(state, { operation, seen }, after) {
      if (after !== state) return false
      // The call leaves the value as it is. It is forced unless it could change the value at another place in the order.
      if (definitionOf(operation).isRead || operation.type === 'cas') return true
      if (seen !== null && kindOf(seen) !== 'ok') return true
      return overwrites(operation) && (!isBlind(seen) || isUseless(state))
    },
    isUseless,
    isPast(state, call) {
      const value = valueSeenBy(call)
      if (state === null || value === undefined) return false
      if (isCounter) return value === null || Number(state) > Number(value)
      return isAppendOnly && value?.startsWith(state) !== true
    },
  }
}

/** Whether an operation results in the same value, whatever the value was before. */
export function overwrites(operation: Operation): boolean {
  return definitionOf(operation).kind === 'overwrite'
}

/** Whether a successful operation answers with a value of its key. */
export function answersWithValue(operation: Operation): boolean {
  const { kind } = definitionOf(operation)
  return kind !== 'presence' && kind !== 'other'
}

/** Whether a client learned nothing, or only that its operation succeeded. */
export function isBlind(seen: Observation | null): boolean {
  return seen === null || (seen.type === 'kind' && seen.kind === 'ok')
}

/**
 * The first answer with a value that no operation had set out to write by then; null if there is none. A key
 * with an operation that computes its value is left to the search.
 */
export function firstUnwritten(
  initial: KeyState,
  operations: readonly HistoryOperation[],
): HistoryOperation | null {
  const writtenAt = new Map<KeyState, number>([[initial, -Infinity]])
  for (const { operation, invokedAt } of operations) {
    const { isRead, kind } = definitionOf(operation)
    if (isRead) continue
    if (kind !== 'overwrite' && kind !== 'swap') return null
    const value = 'value' in operation ? operation.value : null
    writtenAt.set(value, Math.min(invokedAt, writtenAt.get(value) ?? Infinity))
  }
  let first: HistoryOperation | null = null
  for (const each of operations) {
    const value = valueSeenBy(plainCall(each))
    const at = each.response?.at ?? Infinity
    const isUnwritten = value !== undefined && (writtenAt.get(value) ?? Infinity) > at
    if (isUnwritten && at < (first?.response?.at ?? Infinity)) first = each
  }
  return first
}

interface Visibility {
  /** Stands for all values that are not visible. */
  readonly unseen: string
  /** Whether a client saw or expected this value, or one that it can grow into. */
  isVisible(value: string): boolean
  /** False if an appended text is certainly in no visible value. */
  isVisiblePart(text: string): boolean
}

function visibilityIn(calls: readonly Call[]): Visibility {
  const values = new Set<string>()
  const appended: string[] = []
  for (const call of calls) {
    const { operation, seen } = call
    const value = valueSeenBy(call)
    if (typeof value === 'string') values.add(value)
    if (operation.type === 'cas' && operation.expected !== null) values.add(operation.expected)
    if (operation.type === 'append' && isBlind(seen)) appended.push(operation.value)
  }
  const kinds = new Set(calls.map(({ operation }) => definitionOf(operation).kind))
  const sorted = kinds.has('append') ? [...values].sort() : []
  const isSeen = (value: string) => values.has(value) || beginsOne(sorted, value)
  // Any text will do that no client saw.
  let unseen = '?'
  for (let i = 0; isSeen(unseen); i++) unseen = `${i}?`
  // A refusal shows the length of a value, and a sum shows the numbers before it.
  const showsLength = calls.some(({ seen }) => seen !== null && kindOf(seen) === 'tooLong')
  const isImplied = (text: string) =>
    showsLength || kinds.has('other') || (kinds.has('add') && /^-?\d*$/.test(text))
  const missing = missingParts(appended, sorted)
  return {
    unseen,
    isVisible: (value) => isSeen(value) || isImplied(value),
    isVisiblePart: (text) => !missing.has(text.slice(0, partLength)) || isImplied(text),
  }
}

/** Whether one of the sorted texts begins with the prefix. */
function beginsOne(sorted: readonly string[], prefix: string): boolean {
  const first = bisect(0, sorted.length, (i) => (sorted[i] ?? '') >= prefix)
  return sorted[first]?.startsWith(prefix) === true
}

/** Only so many characters of an appended text are looked for, which keeps the cost linear. */
const partLength = 16

/** The beginnings of those parts that occur in none of the sorted texts. */
function missingParts(parts: readonly string[], sorted: readonly string[]): ReadonlySet<string> {
  const missing = new Set(parts.map((part) => part.slice(0, partLength)))
  missing.delete('')
  const lengths = new Set([...missing].map(({ length }) => length))
  for (const [i, text] of sorted.entries()) {
    if (missing.size === 0 || sorted[i + 1]?.startsWith(text) === true) continue
    for (const length of lengths)
      for (let at = 0; at + length <= text.length; at++) missing.delete(text.slice(at, at + length))
  }
  return missing
}

/** Whether an answer depends on the value, but doesn't name it. */
function isVague({ operation, seen }: Call): boolean {
  if (seen === null || isBlind(seen)) return false
  return !answersWithValue(operation) || seen.type === 'kind' || seen.outcome.type === 'tooLong'
}

function plainCall({ operation, response }: HistoryOperation): Call {
  return { operation, seen: response?.seen ?? null }
}

/** The value of the key that an answer names; undefined if it names none. */
function valueSeenBy({ operation, seen }: Call): KeyState | undefined {
  return seen?.type !== 'outcome' || !answersWithValue(operation)
    ? undefined
    : valueIn(seen.outcome)
}

export function kindOf(seen: Observation): OperationReply['type'] {
  return seen.type === 'kind' ? seen.kind : seen.outcome.type
}

function isSeenAs(reply: OperationReply, seen: Observation): boolean {
  if (reply.type !== kindOf(seen)) return false
  return seen.type === 'kind' || valueIn(seen.outcome) === valueIn(reply)
}
