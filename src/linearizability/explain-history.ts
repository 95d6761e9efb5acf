import { count, grouped } from '../core/explain/words'
import { definitionOf, maxValueBytes } from '../core/kv/operation'
import { qualify, type Assuming } from '../core/lib/assumptions'
import { utf8Length } from '../core/lib/utf8'
import { endOf, findContradiction } from './contradiction'
import { describeContradiction } from './contradiction-words'
import { type History, type HistoryOperation, initialClient } from './history'
import type { Longest } from './key-search'
import { isBlind } from './kv-model'
import { checkKeys, type Verdict } from './linearizability'
import { describeKeys, describeVerdict, shorten, showText } from './linearizability-words'
import {
  findValueOrigin,
  hasFailed,
  mayBeExplainedBy,
  mayWrite,
  tryAsFirstValue,
  tryEarlyValues,
  type FirstValueTrial,
} from './value-origin'

/** A verdict with its evidence. Numbers are indexes into `operations`. */
export interface ExplainedHistory
  extends Assuming, Pick<History, 'failed' | 'moreFailed' | 'faults'> {
  readonly operations: readonly HistoryOperation[]
  /** `empty` if there is nothing to check. */
  readonly verdict: Verdict['type'] | 'empty'
  /** The page and every command say this first, after `headlineOf`. */
  readonly sentence: string
  /** More sentences: about further wrong keys, and about how a file was read. */
  readonly notes?: readonly string[]
  readonly isRegister?: boolean
  /** One legal order for each key that was found to have one. */
  readonly orders: readonly (readonly number[])[]
  /** Answers that can't all be right. The last is the one at which the history became illegal. */
  readonly contradiction: readonly number[]
  /** The write that the sentence names in place of a proper source. The indexes of `failed` follow those of `operations`. */
  readonly origin?: number
  readonly firstValue?: FirstValueTrial
  /** Why a contradiction gives the verdict `unknown`: lines are missing. */
  readonly gap?: string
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

export function explainKeys(history: History, results: KeyResults): ExplainedHistory {
  const {
    operations,
    failed = [],
    moreFailed = 0,
    faults = [],
    unread,
    unreadAnswer,
    notes = [],
    isRegister = false,
  } = history
  const { undecided } = results
  const wrong = keysToBlame(history, results)
  const stuck = wrong.slice(0, maxExplained).flatMap(({ longest }) => longest.stuck ?? [])
  const [first, ...others] = stuck.map((each) => explainAnswer(history, each))
  const indexes = new Map<HistoryOperation, number>()
  for (const [i, each] of operations.entries()) indexes.set(each, i)
  const indexOf = (each: HistoryOperation): number => indexes.get(each) ?? -1
  const orders = results.orders.map((order) => order.map(indexOf))
  const explained = {
    operations,
    failed,
    moreFailed,
    faults,
    notes,
    isRegister,
    orders,
    contradiction: [],
  }
  if (unread !== undefined)
    return { ...explained, verdict: 'unknown', sentence: `Not known: ${unread}` }
  const unknown =
    undecided.length > 0 ? describeVerdict({ type: 'unknown', keys: undecided }, history) : null
  if (first !== undefined) {
    const keys = wrong.slice(1).map(({ key }) => key)
    const also =
      keys.length > 0
        ? ` There are also wrong answers about ${describeKeys(keys, maxNamedKeys)}.`
        : ''
    const { answer, origin } = first
    const unchecked = unreadAnswer === undefined ? [] : `Also, ${unreadAnswer}`
    const write = origin !== null && 'write' in origin ? origin.write : null
    const evidence = {
      ...explained,
      notes: others.map(({ sentence }) => sentence).concat(unknown ?? [], unchecked, notes),
      contradiction: first.contradiction.map(indexOf),
      ...(write && { origin: indexes.get(write) ?? operations.length + failed.indexOf(write) }),
    }
    const gap = gapBefore(history, answer)
    if (gap !== undefined) {
      const sentence = `Cannot be judged, because lines seem to be missing. ${gap} A missing write may explain what the other lines show: ${first.sentence}`
      return { ...evidence, verdict: 'unknown', sentence, gap, notes }
    }
    const { firstValue, assumption } = weighFirstValue(history, first)
    return {
      ...evidence,
      verdict: 'illegal',
      assumes: (history.assumes ?? []).concat(firstValue?.fits ? 'first-value' : []),
      hole: history.hole,
      sentence: first.sentence + also + assumption,
      ...(firstValue && { firstValue }),
    }
  }
  if (unknown !== null) return { ...explained, verdict: 'unknown', sentence: unknown }
  return { ...explained, ...explainPass(history) }
}

/** The wrong keys that no gap excuses. If a gap excuses all of them, the verdict tells of all. */
export function keysToBlame(history: History, { wrong }: KeyResults): KeyResults['wrong'] {
  const certain = wrong.filter(({ longest }) => gapBefore(history, longest.stuck) === undefined)
  return certain.length > 0 ? certain : wrong
}

function explainPass(history: History): Pick<ExplainedHistory, 'verdict' | 'sentence' | 'notes'> {
  const { gaps = [], hole, notes = [], unreadAnswer } = history
  if (unreadAnswer !== undefined)
    return { verdict: 'unknown', sentence: `Not known: ${unreadAnswer}` }
  const reason = whyNothingToCheck(history)
  if (reason !== null) return { verdict: 'empty', sentence: `Nothing to check: ${reason}.` }
  const sentence = tellsNoValue(history)
    ? 'Linearizable, but any store would pass, because the history has only writes.'
    : 'Linearizable: a single store could have given these answers.'
  const caveats: string[] = []
  if (gaps[0] !== undefined) caveats.push(`Missing lines may hide a wrong answer. ${gaps[0].text}`)
  else if (hole !== undefined && history.assumed !== undefined)
    caveats.push(`If lines are missing (${hole}), they may hide a wrong answer.`)
  if (mayHideLongValue(history))
    caveats.push(
      'Not checked: whether an append made a value too long, if no client saw that value.',
    )
  return { verdict: 'linearizable', sentence, notes: [...caveats, ...notes] }
}

/** The search forgets the values that no client saw. This is true if appends may have made one of them too long. */
function mayHideLongValue({ operations }: History): boolean {
  const written = new Map<string, number>()
  const appendedBlindly = new Set<string>()
  for (const { operation, response } of operations) {
    if (!('value' in operation)) continue
    written.set(operation.key, (written.get(operation.key) ?? 0) + utf8Length(operation.value))
    if (operation.type === 'append' && response !== null && isBlind(response.seen))
      appendedBlindly.add(operation.key)
  }
  return [...appendedBlindly].some((key) => (written.get(key) ?? 0) > maxValueBytes)
}

/** The sign of missing lines that may excuse a wrong answer. */
function gapBefore(history: History, answer: HistoryOperation | null): string | undefined {
  const at = answer === null ? Infinity : endOf(answer)
  const gap = history.gaps?.find(({ from, to, failedAcross = [] }) => {
    if (at >= from) return at <= to
    return answer !== null && mayBeExplainedBy(history, answer, failedAcross)
  })
  return gap?.text
}

export function isAnswered({ client, response }: HistoryOperation): boolean {
  return response !== null && client !== initialClient
}

function whyNothingToCheck(history: History): string | null {
  const { operations, failed = [] } = history
  if (!operations.some(isAnswered))
    return failed.length > 0 ? 'every call that was answered failed' : 'no operation was answered'
  const asksForValue = ({ operation }: HistoryOperation): boolean =>
    operation.type === 'cas' || definitionOf(operation).isRead
  const hasAsked = operations.some(asksForValue) || failed.some(asksForValue)
  return hasAsked && tellsNoValue(history)
    ? 'no answer tells a value, so any store would pass'
    : null
}

/** Only a history file assumes a first value. A run or a trace is judged by more than its answers. */
function tellsNoValue({ operations, assumed }: History): boolean {
  return assumed !== undefined && !operations.some(tellsValue)
}

function tellsValue({ operation, response }: HistoryOperation): boolean {
  return response !== null && (operation.type === 'cas' || !isBlind(response.seen))
}

function explainAnswer(history: History, answer: HistoryOperation) {
  const contradiction = findContradiction(history, answer)
  // An origin is told by its lines, and a run has none.
  const origin = answer.response?.place === undefined ? null : findValueOrigin(history, answer)
  const hasOtherKeys = history.operations.some(
    ({ operation }) => operation.key !== answer.operation.key,
  )
  const sentence = describeContradiction(answer, contradiction.slice(0, -1), origin, hasOtherKeys)
  return { answer, contradiction, origin, sentence }
}

/** What to say about the key's first value, which a history file doesn't tell. */
function weighFirstValue(
  history: History,
  { answer, origin }: ReturnType<typeof explainAnswer>,
): { readonly firstValue: FirstValueTrial | null; readonly assumption: string } {
  if (history.assumed === undefined) {
    // A trace's format says that its store begins empty, but its author may not know that.
    const mayMatter = origin?.type === 'neverWritten' && !hasEarlierWrite(history, answer)
    const assumption = mayMatter ? describeFirstValue(history, answer.operation.key) : ''
    return { firstValue: null, assumption }
  }
  const ownValue = tryAsFirstValue(history, answer)
  const trial = ownValue?.fits ? ownValue : (tryEarlyValues(history, answer) ?? ownValue)
  const mayMatter = trial?.fits === true || !hasEarlierWrite(history, answer)
  return {
    firstValue: mayMatter || origin?.type === 'neverWritten' ? trial : null,
    assumption: mayMatter ? describeFirstValue(history, answer.operation.key) : '',
  }
}

/** Whether a write was complete before the blamed operation. */
function hasEarlierWrite({ operations }: History, blamed: HistoryOperation): boolean {
  const { key } = blamed.operation
  const isEarlierWrite = (each: HistoryOperation): boolean =>
    each.operation.key === key && mayWrite(each) && endOf(each) < blamed.invokedAt
  return operations.some(isEarlierWrite)
}

function describeFirstValue({ assumed = null, isRegister }: History, key: string): string {
  const subject = isRegister === true ? 'the register' : describeKeys([key])
  return ` The first value of ${subject} was assumed to be ${assumed === null ? 'nil (absent)' : showText(assumed)}.`
}

/** What stands before the sentence of an illegal history: "Not linearizable, unless lines are missing: ". */
export function headlineOf(history: ExplainedHistory): string {
  return history.verdict === 'illegal' ? `${qualify('Not linearizable', history)}: ` : ''
}

/** The sentence, followed by advice on how to set another first value, if the reader may suspect that. */
export function sentenceWithAdvice(
  { sentence, firstValue, operations }: ExplainedHistory,
  reader: 'commandLine' | 'page',
): string {
  if (firstValue === undefined) return sentence
  const value = shorten(firstValue.value ?? 'nil') || '""'
  const argument = /^[\w.:-]+$/.test(value) ? value : `'${value.replaceAll("'", "'\\''")}'`
  const isShownWhole = !firstValue.value || value === firstValue.value
  const setting =
    reader === 'page'
      ? `${isShownWhole ? value : 'that value'} under “First value of every key”`
      : `--initial ${isShownWhole ? argument : 'and that value'}`
  const hasOtherKeys = operations.some(
    ({ operation }) => operation.key !== operations[0]?.operation.key,
  )
  return firstValue.fits
    ? `${sentence} If it was ${showText(firstValue.value ?? 'nil')}${hasOtherKeys ? ' for every key' : ''}, check again with ${setting}.`
    : `${sentence} Checking again with ${setting} would not help.`
}

type Calls = Pick<History, 'operations' | 'failed' | 'moreFailed'>

/** "188 calls: 1 succeeded, 102 failed, 85 unknown". */
export function describeCalls(history: Calls): string {
  const { calls, succeeded, failed, unknown } = countCalls(history)
  return `${count(calls, 'call')}: ${grouped(succeeded)} succeeded, ${grouped(failed)} failed, ${grouped(unknown)} unknown`
}

export function countCalls({ operations, failed = [], moreFailed = 0 }: Calls) {
  const failures = failed.length + moreFailed
  const counts = { calls: failures, succeeded: 0, failed: failures, unknown: 0 }
  for (const each of operations) {
    if (each.client === initialClient) continue
    counts.calls++
    if (each.response === null) counts.unknown++
    else if (hasFailed(each)) counts.failed++
    else counts.succeeded++
  }
  return counts
}
