import { definitionOf } from '../core/kv/operation'
import { endOf, valueAfter } from './contradiction'
import { type History, type HistoryOperation, initialValueOf } from './history'
import { createKeySearch } from './key-search'
import { kindOf, overwrites, type KeyState } from './kv-model'

type Operations = readonly HistoryOperation[]

/** Where the value in a wrong answer came from, as far as the history shows. */
export type ValueOrigin = { readonly value: KeyState } &
  /** Our own format leaves out the calls that were refused. */
  (
    | { readonly type: 'neverWritten'; readonly lacksRefusals: boolean }
    /** Every write of the value was called after the answer. This is the first. */
    | { readonly type: 'writtenLater'; readonly write: HistoryOperation }
    /** The value was not written before the answer, but the same digits were, with or without quotes. */
    | { readonly type: 'otherType'; readonly write: HistoryOperation }
    /** All `count` writes of the value before the answer failed. */
    | { readonly type: 'onlyFailed'; readonly write: HistoryOperation; readonly count: number }
    /** The value has other sources too. But had this write succeeded, all answers up to the wrong one would be right. */
    | { readonly type: 'maybeFailed'; readonly write: HistoryOperation }
    | Overwritten
  )

/** The key had the value, then had another, and only then was the wrong operation called. */
interface Overwritten {
  readonly type: 'overwritten'
  /** The answer that shows the value. Null for the key's first value. */
  readonly held: HistoryOperation | null
  /** The first answer that shows another value after it. */
  readonly replaced: HistoryOperation
  /** Whether no other write can have come between the two. */
  readonly isDirect: boolean
}

/** Each failed write or first value that is tried costs a search. */
const limits = { failedWrites: 6, beginnings: 4, earlyValues: 4, stepsPerSearch: 20_000 } as const

/** Null if the answer tells no value, or if none of the origins can be shown. */
export function findValueOrigin(history: History, wrong: HistoryOperation): ValueOrigin | null {
  if ((history.moreFailed ?? 0) > 0) return null
  const { key } = wrong.operation
  const value = valueBefore(wrong)
  const calls = [history.operations, history.failed ?? []].flatMap((list) =>
    list.filter((each) => each.operation.key === key && each !== wrong),
  )
  if (value === undefined || calls.some(computesValue)) return null
  const initial = initialValueOf(history, key)
  const isInTime = ({ invokedAt }: HistoryOperation) => invokedAt <= endOf(wrong)
  const writes = calls.filter((each) => writtenValue(each) === value).sort(byCall)
  const failed = writes.filter((each) => isInTime(each) && hasFailed(each))
  const others = calls.filter((each) => {
    const after = valueAfter(each)
    return after !== undefined && after !== value && endOf(each) < wrong.invokedAt
  })
  const lastOther = others.reduce((max, each) => Math.max(max, each.invokedAt), -Infinity)
  // Values repeat, so some old failed write would excuse any stale read if it could take effect late.
  const culprit = failed
    .filter((each) => returnOf(each) >= lastOther)
    .sort((a, b) => Number(overwrites(a.operation)) - Number(overwrites(b.operation)))
    .slice(-limits.failedWrites)
    .findLast((each) => searchUpTo(history, wrong, initial, each) === 'linearizable')
  if (initial === value || writes.some((each) => isInTime(each) && !hasFailed(each))) {
    if (culprit !== undefined && searchUpTo(history, wrong, initial) === 'illegal')
      return { type: 'maybeFailed', value, write: culprit }
    const holders = calls.filter((each) => valueAfter(each) === value && endOf(each) < lastOther)
    if (holders.length === 0 && initial !== value) return null
    const overwritten = findOverwrite(calls, holders, others)
    return overwritten && { ...overwritten, value }
  }
  const twin = withOtherType(value)
  const retyped = calls.findLast(
    (each) => twin !== null && writtenValue(each) === twin && isInTime(each) && !hasFailed(each),
  )
  if (retyped !== undefined && culprit === undefined)
    return { type: 'otherType', value, write: retyped }
  const write = culprit ?? failed.at(-1)
  if (write !== undefined) return { type: 'onlyFailed', value, write, count: countCalls(failed) }
  const [later] = writes
  if (later !== undefined) return { type: 'writtenLater', value, write: later }
  return { type: 'neverWritten', value, lacksRefusals: history.failed === undefined }
}

/** The refused copies of one request are one call. */
function countCalls(failed: Operations): number {
  return new Set(
    failed.map(({ client, invokedAt, callLine }) => [client, invokedAt, callLine].join()),
  ).size
}

function findOverwrite(
  calls: Operations,
  holders: Operations,
  others: Operations,
): Overwritten | null {
  const [sortedHolders, sortedOthers] = [holders.toSorted(byAnswer), others.toSorted(byAnswer)]
  const nextAfter = (held: HistoryOperation | null) =>
    sortedOthers.find(({ invokedAt }) => held === null || invokedAt > endOf(held))
  const last = sortedHolders.at(-1) ?? null
  const replaced = nextAfter(last)
  if (replaced === undefined) return null
  // A write says more than a read, unless the value has been gone and come back since.
  const write = sortedHolders.findLast(mayWrite)
  const held = write !== undefined && nextAfter(write) === replaced ? write : last
  const mayBeBetween = (each: HistoryOperation): boolean =>
    each.invokedAt <= endOf(replaced) && endOf(each) >= (held?.invokedAt ?? -Infinity)
  const isDirect =
    mayWrite(replaced) &&
    !calls.some(
      (each) => each !== held && each !== replaced && mayWrite(each) && mayBeBetween(each),
    )
  return { type: 'overwritten', held, replaced, isDirect }
}

/** A first value that the user might try, and whether all answers up to the wrong one are right with it. */
export interface FirstValueTrial {
  readonly value: KeyState
  readonly fits: boolean
}

/** Tries the value in a wrong answer, or its part before the appends, as the first of its key. Null if that shows nothing. */
export function tryAsFirstValue(history: History, wrong: HistoryOperation): FirstValueTrial | null {
  const value = valueBefore(wrong)
  if (value === undefined || value === initialValueOf(history, wrong.operation.key)) return null
  const beginning = beginningsOf(history, wrong, value ?? '').find(
    (each) => searchUpTo(history, wrong, each) === 'linearizable',
  )
  if (beginning !== undefined) return { value: beginning, fits: true }
  const result = searchUpTo(history, wrong, value)
  return result === 'open' ? null : { value, fits: result === 'linearizable' }
}

/** A first value that one of the earliest answers has seen may free a write to take effect later, and so explain the wrong answer. */
export function tryEarlyValues(history: History, wrong: HistoryOperation): FirstValueTrial | null {
  const { key } = wrong.operation
  const ofKey = history.operations.filter(({ operation }) => operation.key === key)
  const overwrittenAt = ofKey
    .filter(mayWrite)
    .reduce((min, each) => Math.min(min, endOf(each)), endOf(wrong))
  const seen = ofKey.filter(({ invokedAt }) => invokedAt <= overwrittenAt).map(valueBefore)
  const value = [...new Set(seen)]
    .filter((each) => each !== undefined)
    .slice(0, limits.earlyValues)
    .find((each) => searchUpTo(history, wrong, each) === 'linearizable')
  return value === undefined ? null : { value, fits: true }
}

/** Whether an answer may be right if these failed calls have an unknown outcome instead. */
export function mayBeExplainedBy(
  history: History,
  wrong: HistoryOperation,
  failed: readonly HistoryOperation[],
): boolean {
  const { key } = wrong.operation
  const unknown = failed
    .filter(({ operation }) => operation.key === key)
    .map(({ client, operation, invokedAt }) => ({ client, operation, invokedAt, response: null }))
    .filter(mayWrite)
  if (unknown.length === 0) return false
  const operations = history.operations.concat(unknown)
  return searchUpTo({ ...history, operations }, wrong, initialValueOf(history, key)) !== 'illegal'
}

/** The shortest beginnings of a value that are followed by the text of an append. */
function beginningsOf({ operations }: History, wrong: HistoryOperation, value: string): string[] {
  const lengths = new Set<number>()
  for (const { operation, invokedAt } of operations) {
    if (operation.type !== 'append' || operation.key !== wrong.operation.key) continue
    if (invokedAt > endOf(wrong)) continue
    lengths.add(value.indexOf(operation.value, 1))
    lengths.add(value.lastIndexOf(operation.value))
  }
  return [...lengths]
    .filter((length) => length > 0)
    .sort((a, b) => a - b)
    .slice(0, limits.beginnings)
    .map((length) => value.slice(0, length))
}

/** Checks a key without the answers after the wrong one. `revived` is a failed write that counts as successful. */
function searchUpTo(
  { operations }: History,
  wrong: HistoryOperation,
  initial: KeyState,
  revived?: HistoryOperation,
) {
  const { key } = wrong.operation
  const end = endOf(wrong)
  const prefix = operations.flatMap((each) => {
    if (each.operation.key !== key || each.invokedAt > end || each === revived) return []
    if (endOf(each) <= end) return each
    return mayWrite(each) ? { ...each, response: null } : []
  })
  if (revived !== undefined) {
    const seen = { type: 'kind', kind: 'ok' } as const
    prefix.push({ ...revived, response: { at: returnOf(revived), seen } })
  }
  return createKeySearch(key, initial, prefix).advance(limits.stepsPerSearch)
}

/** The value of the key just before an operation, or undefined if its answer doesn't tell. */
function valueBefore({ operation, response }: HistoryOperation): KeyState | undefined {
  if (response === null) return undefined
  const { seen } = response
  if (operation.type === 'cas' && kindOf(seen) === 'ok') return operation.expected
  if (seen.type === 'kind') return undefined
  if ('actual' in seen.outcome) return seen.outcome.actual
  const tellsOldValue = operation.type === 'get' || overwrites(operation)
  return tellsOldValue && seen.outcome.type === 'ok' ? seen.outcome.value : undefined
}

/** The value that a call asks to store, whatever its outcome. */
export function writtenValue({ operation }: HistoryOperation): KeyState | undefined {
  if (operation.type === 'put' || operation.type === 'cas') return operation.value
  return operation.type === 'delete' ? null : undefined
}

/** After an append or an increment, a value has no single write as its origin. */
function computesValue(each: HistoryOperation): boolean {
  return !definitionOf(each.operation).isRead && writtenValue(each) === undefined
}

/** `4` for `"4"`, and the reverse. Null for a value that is no number. */
function withOtherType(value: KeyState): string | null {
  const [, quote, digits] = /^("?)(-?\d+(?:\.\d+)?)\1$/.exec(value ?? '') ?? []
  if (digits === undefined) return null
  return quote === '' ? `"${digits}"` : digits
}

export function hasFailed({ response, failure }: HistoryOperation): boolean {
  return failure !== undefined || (response !== null && kindOf(response.seen) !== 'ok')
}

/** The position of a call's answer or failure. Infinite without either. */
export function returnOf(each: HistoryOperation): number {
  return each.failure?.at ?? endOf(each)
}

export const mayWrite = (each: HistoryOperation) =>
  !definitionOf(each.operation).isRead && !hasFailed(each)
const byCall = (a: HistoryOperation, b: HistoryOperation) => a.invokedAt - b.invokedAt
const byAnswer = (a: HistoryOperation, b: HistoryOperation) => endOf(a) - endOf(b)
