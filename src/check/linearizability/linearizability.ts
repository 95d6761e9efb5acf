import { definitionOf } from '../../kv/operation'
import { get } from '../../lib/persistent-map'
import type { History, HistoryOperation } from './history'
import { createKeySearch } from './key-search'
import type { KeySearch, Longest } from './key-search'

export type Verdict =
  | { readonly type: 'linearizable' }
  /** No order of the operations on this key explains what the clients observed. */
  | { readonly type: 'illegal'; readonly key: string; readonly longest: Longest }
  /** The steps were used up. These keys are undecided, and no violation was found. */
  | { readonly type: 'unknown'; readonly keys: readonly string[] }

/** Some seconds, and more for a long history, which may have to be searched back to its start. */
function defaultSteps({ operations }: History): number {
  return 1_000_000 + 20 * operations.length
}

/**
 * Whether every operation can be explained as if it had happened at one instant between its invocation and
 * its response, on a single store (Herlihy & Wing 1990). It needs only the history: no clock, no server.
 *
 * A history is linearizable exactly if the history of each key is. The search for one key can take
 * exponentially long, while another key is quickly found illegal. So the keys take turns and share one budget
 * of steps. A turn that decides its key is free.
 */
export function checkLinearizability(
  history: History,
  steps: number = defaultSteps(history),
  onProgress: (shareOfSteps: number) => void = () => {},
  onLegalOrder?: (ofOneKey: readonly HistoryOperation[]) => void,
): Verdict {
  let open = searchesOf(history)
  let left = steps
  while (open.length > 0 && left > 0) {
    onProgress(1 - left / steps)
    const still: KeySearch[] = []
    for (const search of open) {
      const result = search.advance(Math.min(steps, stepsPerTurn))
      if (result === 'illegal') return { type: result, key: search.key, longest: search.longest() }
      if (result === 'open') still.push(search)
      else onLegalOrder?.(search.order())
    }
    left -= still.length * stepsPerTurn
    open = still
  }
  if (open.length === 0) return { type: 'linearizable' }
  return { type: 'unknown', keys: open.map(({ key }) => key) }
}

const stepsPerTurn = 1000

function searchesOf({ initial, operations }: History): KeySearch[] {
  const byKey = new Map<string, HistoryOperation[]>()
  for (const each of operations.filter(tells)) {
    const ofKey = byKey.get(each.operation.key) ?? []
    byKey.set(each.operation.key, ofKey)
    ofKey.push(each)
  }
  return [...byKey].map(([key, ofKey]) => createKeySearch(key, get(initial, key) ?? null, ofKey))
}

/** A read without an answer carries no information. */
function tells({ operation, response }: HistoryOperation): boolean {
  return response !== null || !definitionOf(operation).isRead
}
