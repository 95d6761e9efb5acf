import { inQuotes } from '../core/explain/operation-words'
import { quoteIfNeeded } from '../core/explain/words'
import { definitionOf, withTexts, type Operation } from '../core/kv/operation'
import { describeOperation } from '../core/kv/spelling'
import { printable } from '../core/lib/printable'
import type { Violation } from '../core/invariants/checker'
import { valueAfter } from './contradiction'
import { initialClient, type History, type HistoryOperation, type Observation } from './history'
import type { Longest } from './key-search'
import { kindOf } from './kv-model'
import type { Verdict } from './linearizability'

/** A verdict as a violation, or null if none was found. The sentence names the answer that fits no order. */
export function violationOf(verdict: Verdict): Violation | null {
  if (verdict.type !== 'illegal') return null
  const why = describeMissedWrite(verdict) ?? describeMisfit(verdict.longest)
  return {
    invariant: 'Linearizability',
    detail: `No order explains what clients saw of ${describeKeys([verdict.key])}.${why === null ? '' : ` ${why}`}`,
  }
}

/** A verdict of any kind in words. */
export function describeVerdict(verdict: Verdict, { operations }: History): string {
  if (verdict.type === 'unknown')
    return `Not known: the operations on ${describeKeys(verdict.keys, maxListed)} have too many possible orders.`
  const { length } = operations.filter(({ client }) => client !== initialClient)
  return (
    violationOf(verdict)?.detail ?? `Linearizable: there is an order for all ${length} operations.`
  )
}

/** The sentence for an answer that ignores a completed write; null for every other verdict. */
export function describeMissedWrite(verdict: Verdict): string | null {
  if (verdict.type !== 'illegal') return null
  const { order, stuck } = verdict.longest
  const write = order.findLast(({ operation }) => !definitionOf(operation).isRead)
  if (stuck?.response == null || write?.response == null) return null
  if (write.response.at >= stuck.invokedAt || kindOf(write.response.seen) !== 'ok') return null
  const key = describeKeys([verdict.key])
  const isInitial = write.client === initialClient
  if (stuck.operation.type === 'get') {
    const written = operationName(write)
    const before = isInitial
      ? `${written} was committed`
      : `${senderOf(write)} was told that ${written} is done`
    return `${senderOf(stuck)} read ${key} as ${describeSeen(stuck.response.seen, 'absent')} after ${before}.`
  }
  const value = valueAfter(write)
  if (value === undefined) return null
  const source = isInitial ? '' : ` after ${callName(write)}`
  return `${describeAnswer(stuck)}, although ${key} was already ${showText(value ?? 'absent')}${source}.`
}

/** Names the answer that fits no order, and the last one that does fit. */
function describeMisfit({ order, stuck }: Longest): string | null {
  if (stuck === null) return null
  const last = order.findLast(({ client, response }) => response && client !== initialClient)
  const other = last === undefined ? '' : `, although ${describeAnswer(last)}`
  return `${describeAnswer(stuck)}${other}.`
}

/** `A’s “increment n by 1” returned 1` */
function describeAnswer(call: HistoryOperation): string {
  const seen = call.response?.seen
  const name = callName(call)
  if (seen?.type !== 'outcome') return `${name} ${seen?.kind === 'ok' ? 'succeeded' : 'failed'}`
  const { outcome } = seen
  if ('actual' in outcome)
    return `${name} failed on finding ${showText(outcome.actual ?? 'nothing')}`
  if (outcome.type !== 'ok') return `${name} failed`
  const verbs: Partial<Record<Operation['type'], string>> = { put: 'replaced', delete: 'removed' }
  return `${name} ${verbs[call.operation.type] ?? 'returned'} ${showText(outcome.value ?? 'nothing')}`
}

function callName(call: HistoryOperation): string {
  return `${senderOf(call)}’s ${operationName(call)}`
}

/** The page's clients have the name of their run behind a dot. */
function senderOf({ client }: HistoryOperation): string {
  return shorten(client.split('.')[0] ?? '')
}

function operationName({ operation }: HistoryOperation): string {
  if (operation.type === 'put') return describeOperation(withTexts(operation, showText))
  return inQuotes(operation, shorten)
}

/** How many undecided keys the sentence lists. */
const maxListed = 4

export function describeSeen(seen: Observation, absent = '∅'): string {
  if (seen.type === 'kind') return seen.kind
  const { outcome } = seen
  if (outcome.type === 'ok') return showText(outcome.value ?? absent)
  return 'actual' in outcome
    ? `${outcome.type} (${showText(outcome.actual ?? absent)})`
    : outcome.type
}

const shortened = { maxLength: 48, head: 16, tail: 31 } as const

/** A user's text for a sentence, on one line. Appended texts differ at their ends, so the middle is left out. */
export function shorten(text: string): string {
  const { maxLength, head, tail } = shortened
  return printable(text.length <= maxLength ? text : `${text.slice(0, head)}…${text.slice(-tail)}`)
}

/** A key or value, shortened, and quoted if it needs that. A register's strings have the quotes of their file already. */
export function showText(text: string): string {
  return text.startsWith('"') ? shorten(text) : quoteIfNeeded(shorten(text))
}

/** `x`, `key 7`, `keys 4, 5 and 6`. A key that is no word would be taken for a value. */
export function describeKeys(keys: readonly string[], max = Infinity): string {
  const names = keys.slice(0, max).map(showText)
  if (keys.length > max) names.push(`${keys.length - max} more`)
  const last = names.pop() ?? ''
  if (names.length > 0) return `keys ${names.join(', ')} and ${last}`
  return /^\p{L}/u.test(last) ? last : `key ${last}`
}
