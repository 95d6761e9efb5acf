import { definitionOf } from '../core/kv/operation'
import { createFailureCache } from './failure-cache'
import { type History, type HistoryOperation, initialValueOf } from './history'
import { createKeySearch, type KeySearch, type Longest } from './key-search'

export type Verdict =
  | { readonly type: 'linearizable' }
  /** No order of the operations on this key explains what the clients observed. */
  | { readonly type: 'illegal'; readonly key: string; readonly longest: Longest }
  /** The steps were used up. These keys are undecided, and no violation was found. */
  | { readonly type: 'unknown'; readonly keys: readonly string[] }

/** The budget of steps. It lasts some seconds, and grows for a long history, which may have to be searched back to its start. */
function defaultSteps({ operations }: History): number {
  return 1_000_000 + 20 * operations.length
}

/**
 * Whether every operation can be explained as if it had happened at one instant between its invocation and
 * its response, on a single store (Herlihy & Wing 1990). It needs only the history: no clock, no server.
 */
export function checkLinearizability(history: History, steps?: number): Verdict {
  const keys: string[] = []
  for (const { result, search } of checkKeys(history, steps)) {
    if (result === 'illegal') return { type: result, key: search.key, longest: search.longest() }
    if (result === 'open') keys.push(search.key)
  }
  return keys.length === 0 ? { type: 'linearizable' } : { type: 'unknown', keys }
}

/**
 * Yields each key once, as soon as it is decided or given up.
 *
 * A history is linearizable exactly if the history of each key is. The search for one key can take
 * exponentially long, while another key is quickly found illegal. So the keys take turns and share one budget
 * of steps. A turn that decides its key is free.
 */
export function* checkKeys(
  history: History,
  steps: number = defaultSteps(history),
  onProgress: (shareOfSteps: number) => void = () => {},
): Generator<{ readonly result: ReturnType<KeySearch['advance']>; readonly search: KeySearch }> {
  let searches: Iterable<KeySearch> = searchesOf(history)
  let left = steps
  for (;;) {
    const open: KeySearch[] = []
    for (const search of searches) {
      onProgress(1 - Math.max(0, left) / steps)
      const result = search.advance(Math.min(steps, stepsPerTurn))
      if (result === 'open') left -= stepsPerTurn
      if (result === 'open' && left > 0) open.push(search)
      else yield { result, search }
    }
    if (open.length === 0) return
    searches = open
  }
}

const stepsPerTurn = 1000

/** A search needs far more memory than its operations, so each is created only at its first turn. */
function* searchesOf(history: History): Generator<KeySearch> {
  const byKey = new Map<string, HistoryOperation[]>()
  for (const each of history.operations.filter(isInformative)) {
    const ofKey = byKey.get(each.operation.key)
    if (ofKey === undefined) byKey.set(each.operation.key, [each])
    else ofKey.push(each)
  }
  const cache = createFailureCache()
  for (const [key, ofKey] of byKey)
    yield createKeySearch(key, initialValueOf(history, key), ofKey, cache)
}

/** A read without an answer carries no information. */
function isInformative({ operation, response }: HistoryOperation): boolean {
  return response !== null || !definitionOf(operation).isRead
}
