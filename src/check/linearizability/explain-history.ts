import { withTexts } from '../../kv/operation'
import { describeOperation } from '../../kv/spelling'
import { endOf, findContradiction, valueAfter } from './contradiction'
import { initialClient } from './history'
import type { History, HistoryOperation } from './history'
import { checkLinearizability } from './linearizability'
import type { Verdict } from './linearizability'
import { describeSeen, describeVerdict, shorten } from './linearizability-words'

/** A verdict with its evidence. Numbers are indexes into `operations`. */
export interface ExplainedHistory {
  readonly operations: readonly HistoryOperation[]
  readonly verdict: Verdict['type'] | 'empty'
  readonly sentence: string
  /** One legal order for each key that was found to have one. */
  readonly orders: readonly (readonly number[])[]
  /** Answers that can't all be right. The last is the one at which the history became illegal. */
  readonly contradiction: readonly number[]
}

export function explainHistory(
  history: History,
  onProgress?: (shareOfSteps: number) => void,
): ExplainedHistory {
  const { operations } = history
  const indexes = new Map(operations.map((each, i) => [each, i]))
  const indexOf = (each: HistoryOperation) => indexes.get(each) ?? -1
  const orders: number[][] = []
  const verdict = checkLinearizability(history, undefined, onProgress, (order) => {
    orders.push(order.map(indexOf))
  })
  const explained = { operations, verdict: verdict.type, orders, contradiction: [] }
  if (verdict.type === 'illegal' && verdict.longest.stuck !== null) {
    const found = findContradiction(history, verdict.longest.stuck)
    const sentence = describeContradiction(verdict.longest.stuck, found.slice(0, -1))
    return { ...explained, sentence, contradiction: found.map(indexOf) }
  }
  if (verdict.type !== 'linearizable')
    return { ...explained, sentence: describeVerdict(verdict, history) }
  return operations.some(({ client, response }) => response !== null && client !== initialClient)
    ? { ...explained, sentence: 'Linearizable: a single store could have given these answers.' }
    : { ...explained, verdict: 'empty', sentence: 'No client has had an answer yet.' }
}

function describeContradiction(last: HistoryOperation, others: HistoryOperation[]): string {
  const [first] = others
  if (first === undefined) return `${describeAnswer(last)}, which no order of the writes explains.`
  if (others.length === 1 && endOf(first) < last.invokedAt)
    return `${describeAnswer(last)} after ${describeAnswer(first, true)}.`
  if (others.length > 3)
    return `${describeAnswer(last)}, which contradicts ${others.length} other answers taken together.`
  return `${describeAnswer(last)}, although ${others.map((each) => describeAnswer(each)).join(' and ')}.`
}

/** Of a premise, the value that it left behind is enough. */
function describeAnswer(each: HistoryOperation, isPremise = false): string {
  const { operation, response } = each
  const [client, key, value] = [clientName(each.client), shorten(operation.key), valueAfter(each)]
  if (value !== undefined) {
    const fact = value === null ? `${key} is absent` : `${key}=${shorten(value) || '""'}`
    if (each.client === initialClient) return `the run began with ${fact}`
    if (operation.type === 'get') return `${client} read ${value === null ? 'that ' : ''}${fact}`
    if (isPremise || response?.seen.type === 'kind') return `${client} was told that ${fact}`
  }
  const asked = describeOperation(withTexts(operation, shorten))
  const seen = response === null ? '?' : describeSeen(response.seen, 'nothing')
  return value !== undefined && (operation.type === 'put' || operation.type === 'delete')
    ? `${client} was told that ${asked} replaced ${seen}`
    : `${client} got ${seen} for ${asked}`
}

/** The page's clients have the name of their run behind a dot. */
export function clientName(client: string): string {
  return shorten(client.replace(/^([A-Z]\d+)\..*/s, '$1'))
}
