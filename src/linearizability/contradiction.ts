import { definitionOf } from '../core/kv/operation'
import { type History, type HistoryOperation, initialValueOf } from './history'
import { createKeySearch } from './key-search'
import { answersWithValue, kindOf, type KeyState } from './kv-model'

type Operations = readonly HistoryOperation[]

/** What may have happened to a key from an instant at which its value is known. */
interface Suffix {
  readonly key: string
  readonly initial: KeyState
  readonly operations: Operations
  /** The work that is left for all suffixes, in operations and search steps. */
  readonly budget: { left: number }
}

const maxWork = 600_000
const stepsPerTrial = 2000
/** This many of the latest anchors are all tried. Further back, the distance between two tries doubles. */
const nearAnchors = 12

/**
 * Shrinks an illegal history to few answers that can't all be right, whatever the other operations answered and
 * whether or not they took effect. `stuck` comes last.
 *
 * Deleting operations would invent contradictions: without its write, every read is wrong. So the others stay, and
 * only lose their answers. The past is cut off at an anchor: an answer that tells the key's value.
 */
export function findContradiction(history: History, stuck: HistoryOperation): Operations {
  const { key } = stuck.operation
  const operations = history.operations.filter(({ operation }) => operation.key === key)
  const budget = { left: maxWork + 2 * operations.length }
  const whole: Suffix = { key, initial: initialValueOf(history, key), operations, budget }
  if (isIllegal(whole, [stuck])) return [stuck]
  const answered = operations
    .filter((each) => each !== stuck && each.response !== null)
    .sort((a, b) => a.invokedAt - b.invokedAt)
  const earlier = answered.filter(({ invokedAt }) => invokedAt <= endOf(stuck))
  const anchors = earlier
    .filter((each) => endOf(each) < stuck.invokedAt && valueAfter(each) !== undefined)
    .reverse()
  let best: Operations | null = null
  for (let i = 0; budget.left > 0; i += i < nearAnchors ? 1 : i) {
    const anchor = anchors[i]
    if (anchor === undefined) break
    // No result is shorter than an anchor and `stuck`, and far anchors are only tried if the near ones give nothing.
    if (best?.length === 2) break
    if (best !== null && i > nearAnchors) break
    const suffix: Suffix = {
      ...whole,
      initial: valueAfter(anchor) ?? null,
      operations: operations.filter((each) => each !== anchor && endOf(each) >= anchor.invokedAt),
    }
    const between = earlier.filter(({ invokedAt }) => invokedAt > endOf(anchor))
    if (!isIllegal(suffix, [...between, stuck])) continue
    const found = [anchor, ...shrink(suffix, between, stuck)]
    if (best === null || found.length < best.length) best = found
  }
  if (best === null) return shrink(whole, answered, stuck)
  // The anchor itself may not be needed.
  return best.length > 2 && isIllegal(whole, best.slice(1)) ? best.slice(1) : best
}

/** Forgets ever smaller runs of answers, as long as the rest is proven illegal. */
function shrink(suffix: Suffix, answers: Operations, stuck: HistoryOperation): Operations {
  let kept = answers
  for (let size = kept.length; size > 0; size >>= 1)
    for (let end = kept.length; end > 0 && suffix.budget.left > 0; end -= size) {
      const rest = [...kept.slice(0, Math.max(0, end - size)), ...kept.slice(end)]
      if (isIllegal(suffix, [...rest, stuck])) kept = rest
    }
  return [...kept, stuck]
}

/** Whether these answers are proven to contradict each other, if all other writes lose their answers. */
function isIllegal({ key, initial, operations, budget }: Suffix, answers: Operations): boolean {
  const kept = new Set(answers)
  const end = answers.reduce((max, each) => Math.max(max, endOf(each)), -Infinity)
  const relaxed = operations.flatMap((each) => {
    if (kept.has(each)) return each
    const isIrrelevant = each.invokedAt > end || definitionOf(each.operation).isRead
    return isIrrelevant ? [] : { ...each, response: null }
  })
  const result = createKeySearch(key, initial, relaxed).advance(stepsPerTrial)
  budget.left -= operations.length + (result === 'open' ? stepsPerTrial : 0)
  return result === 'illegal'
}

export function endOf({ response }: HistoryOperation): number {
  return response?.at ?? Infinity
}

/** The value of the key just after an operation, or undefined if its answer doesn't tell. */
export function valueAfter({ operation, response }: HistoryOperation): KeyState | undefined {
  if (response === null || kindOf(response.seen) !== 'ok' || !answersWithValue(operation))
    return undefined
  if (operation.type === 'put' || operation.type === 'cas') return operation.value
  if (operation.type === 'delete') return null
  const { seen } = response
  return seen.type === 'outcome' && seen.outcome.type === 'ok' ? seen.outcome.value : undefined
}
