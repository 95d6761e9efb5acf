import { definitionOf, withTexts } from '../../core/kv/operation'
import { describeOperation } from '../../core/kv/spelling'
import type { Assumption } from '../assumptions'
import { endOf, findContradiction, valueAfter } from './contradiction'
import { type History, type HistoryOperation, initialClient } from './history'
import type { Longest } from './key-search'
import { kindOf } from './kv-model'
import { checkKeys, type Verdict } from './linearizability'
import { describeKeys, describeSeen, describeVerdict, shorten } from './linearizability-words'

/** A verdict with its evidence. Numbers are indexes into `operations`. */
export interface ExplainedHistory {
  readonly operations: readonly HistoryOperation[]
  /** `empty` if no operation was answered. */
  readonly verdict: Verdict['type'] | 'empty'
  /** The page and every command say this first. */
  readonly sentence: string
  /** More sentences: about further wrong keys, and about how a file was read. */
  readonly notes?: readonly string[]
  readonly isRegister?: boolean
  /** What the verdict `illegal` rests on, beyond the operations that were read. */
  readonly assumes?: readonly Assumption[]
  /** One legal order for each key that was found to have one. */
  readonly orders: readonly (readonly number[])[]
  /** Answers that can't all be right. The last is the one at which the history became illegal. */
  readonly contradiction: readonly number[]
}

export function explainHistory(
  history: History,
  onProgress?: (shareOfSteps: number) => void,
): ExplainedHistory {
  return explainKeys(history, searchKeys(history, onProgress))
}

/** What the search found for all keys. */
export interface KeyResults {
  readonly orders: readonly (readonly HistoryOperation[])[]
  /** The key with the earliest wrong answer comes first. */
  readonly wrong: readonly { readonly key: string; readonly longest: Longest }[]
  readonly undecided: readonly string[]
}

export function searchKeys(history: History, onProgress?: (share: number) => void): KeyResults {
  const orders: KeyResults['orders'][number][] = []
  const wrong: KeyResults['wrong'][number][] = []
  const undecided: string[] = []
  for (const { result, search } of checkKeys(history, undefined, onProgress))
    if (result === 'linearizable') orders.push(search.order())
    else if (result === 'illegal') wrong.push({ key: search.key, longest: search.longest() })
    else undecided.push(search.key)
  const endOfSearch = ({ stuck }: Longest): number => (stuck === null ? Infinity : endOf(stuck))
  wrong.sort((a, b) => endOfSearch(a.longest) - endOfSearch(b.longest))
  return { orders, wrong, undecided }
}

/** This many wrong keys get a sentence each. */
const maxExplained = 10
const maxNamedKeys = 20
/** A sentence quotes up to this many of the answers that the wrong one contradicts. */
const maxQuotedAnswers = 3

export function explainKeys(history: History, results: KeyResults): ExplainedHistory {
  const { operations, unread, notes = [], isRegister = false } = history
  const { wrong, undecided } = results
  const stuck = wrong.slice(0, maxExplained).flatMap(({ longest }) => longest.stuck ?? [])
  const [first, ...others] = stuck.map((each) => findContradiction(history, each))
  const indexes = new Map<HistoryOperation, number>()
  for (const [i, each] of operations.entries()) indexes.set(each, i)
  const indexOf = (each: HistoryOperation): number => indexes.get(each) ?? -1
  const orders = results.orders.map((order) => order.map(indexOf))
  const explained = { operations, notes, isRegister, orders, contradiction: [] }
  if (unread !== undefined)
    return { ...explained, verdict: 'unknown', sentence: `Not known: ${unread}` }
  const unknown =
    undecided.length > 0 ? describeVerdict({ type: 'unknown', keys: undecided }, history) : null
  if (first !== undefined && history.gap !== undefined) {
    const sentence = `Cannot be judged, because a missing write may explain an answer. ${history.gap}`
    return { ...explained, verdict: 'unknown', sentence }
  }
  if (first !== undefined) {
    const keys = wrong.slice(1).map(({ key }) => key)
    const also =
      keys.length > 0
        ? ` There are also wrong answers about ${describeKeys(keys, maxNamedKeys)}.`
        : ''
    return {
      ...explained,
      verdict: 'illegal',
      assumes: history.assumes ?? [],
      sentence: describeContradiction(first) + describeAssumption(history, first) + also,
      notes: others.map(describeContradiction).concat(unknown ?? [], notes),
      contradiction: first.map(indexOf),
    }
  }
  if (unknown !== null) return { ...explained, verdict: 'unknown', sentence: unknown }
  if (!operations.some(isAnswered))
    return {
      ...explained,
      verdict: 'empty',
      sentence: 'Nothing to check: no operation was answered.',
    }
  const sentence = 'Linearizable: a single store could have given these answers.'
  return { ...explained, verdict: 'linearizable', sentence }
}

export function isAnswered({ client, response }: HistoryOperation): boolean {
  return response !== null && client !== initialClient
}

function describeContradiction(answers: readonly HistoryOperation[]): string {
  const last = answers.at(-1)
  const others = answers.slice(0, -1)
  const [first] = others
  if (last === undefined) return ''
  if (first === undefined) return `${describeAnswer(last)}, which no order of the writes explains.`
  if (others.length === 1 && endOf(first) < last.invokedAt)
    return `${describeAnswer(last)} after ${describeAnswer(first, true)}.`
  if (others.length > maxQuotedAnswers)
    return `${describeAnswer(last)}, which contradicts ${others.length} other answers taken together.`
  return `${describeAnswer(last)}, although ${others.map((each) => describeAnswer(each)).join(' and ')}.`
}

/** If no write was complete before the blamed operation, another first value might explain it. */
function describeAssumption(history: History, answers: readonly HistoryOperation[]): string {
  const { assumed, operations, isRegister } = history
  const blamed = answers.at(-1)
  if (assumed === undefined || blamed === undefined) return ''
  const { key } = blamed.operation
  const isEarlierWrite = (each: HistoryOperation): boolean =>
    each.operation.key === key &&
    !definitionOf(each.operation).isRead &&
    each.response !== null &&
    kindOf(each.response.seen) === 'ok' &&
    each.response.at < blamed.invokedAt
  if (operations.some(isEarlierWrite)) return ''
  const subject = isRegister === true ? 'the register' : describeKeys([key])
  return ` The first value of ${subject} was assumed to be ${assumed === null ? 'nil (absent)' : shorten(assumed) || '""'}.`
}

function describeAnswer(each: HistoryOperation, isPremise = false): string {
  const place = each.response?.place
  return describeFact(each, isPremise) + (place === undefined ? '' : ` (${place})`)
}

/** A premise is an earlier answer that the wrong one contradicts. For it, the value that it left behind is enough. */
function describeFact(each: HistoryOperation, isPremise: boolean): string {
  const { operation, response } = each
  const client = clientName(each.client)
  const key = describeKeys([operation.key])
  const value = valueAfter(each)
  const show = (text: string | null): string => (text === null ? 'absent' : shorten(text) || '""')
  const seen = response === null ? '?' : describeSeen(response.seen, 'nothing')
  if (operation.type === 'cas' && response !== null) {
    const swap = `${key} from ${show(operation.expected)} to ${show(operation.value)}`
    if (value !== undefined) return `${client} swapped ${swap}`
    const outcome = response.seen.type === 'outcome' ? response.seen.outcome : null
    const found =
      outcome?.type === 'mismatch' ? `, and was told that it is ${show(outcome.actual)}` : ''
    return `${client} failed to swap ${swap}${found}`
  }
  if (value !== undefined) {
    const equals = key.includes(' ') ? ' = ' : '='
    const fact = value === null ? `${key} is absent` : `${key}${equals}${show(value)}`
    if (each.client === initialClient) return `the run began with ${fact}`
    if (operation.type === 'get') return `${client} read ${value === null ? 'that ' : ''}${fact}`
    if (isPremise || response?.seen.type === 'kind') return `${client} was told that ${fact}`
  }
  const request = describeOperation({ ...withTexts(operation, shorten), key })
  return value !== undefined && (operation.type === 'put' || operation.type === 'delete')
    ? `${client} was told that ${request} replaced ${seen}`
    : `${client} got ${seen} for ${request}`
}

/** The page's clients have the name of their run behind a dot. */
export function clientName(client: string): string {
  return shorten(client.replace(/^([A-Z]\d+)\..*/s, '$1'))
}
