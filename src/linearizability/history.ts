import type { Values } from '../core/kv/execute'
import type { Operation, OperationReply } from '../core/kv/operation'
import { get } from '../core/lib/persistent-map'
import type { Assuming } from '../core/lib/assumptions'

/**
 * What clients asked of the store and what they were answered, from their point of view: no servers, logs or
 * messages. Positions order all invocations and responses. Operations overlap if they share a position, which
 * is how an uncertain order is expressed.
 */
export interface History extends HistorySource {
  /** The values before the first operation. */
  readonly initial: Values
  /** In any order. */
  readonly operations: readonly HistoryOperation[]
}

/** What a reader knows about a history that came from a file. */
interface HistorySource extends Assuming {
  /** The first value of the keys that `initial` lacks; null if they are absent. A file doesn't tell, so it is assumed. */
  readonly assumed?: string | null
  /** Whether there is only one key, which has no name in the file. */
  readonly isRegister?: boolean
  /** Sentences about what was left unread, or read in a way that the user may not expect. */
  readonly notes?: readonly string[]
  /** A sentence about an operation that could not be read. With it, there is no verdict. */
  readonly unread?: string
  /** The same about an answer. Its call counts as unanswered, so other answers can still be shown to be wrong. */
  readonly unreadAnswer?: string
  /** Signs that lines are missing. No answer between these positions is called wrong. */
  readonly gaps?: readonly {
    readonly text: string
    readonly from: number
    readonly to: number
    /** The calls that begin before the gap and fail after it. The failure may be another call's, so they may have happened. */
    readonly failedAcross?: readonly HistoryOperation[] | undefined
  }[]
  /** The calls that were reported to have had no effect. They explain and are drawn, but the search leaves them out. */
  readonly failed?: readonly HistoryOperation[]
  /** How many more calls have failed than `failed` has room for. */
  readonly moreFailed?: number
  readonly faults?: readonly HistoryFault[]
}

/** What a test did to the system, from one position to another. */
export interface HistoryFault {
  readonly label: string
  readonly start: number
  readonly end: number
}

export function initialValueOf({ initial, assumed }: History, key: string): string | null {
  return get(initial, key) ?? assumed ?? null
}

export interface HistoryOperation {
  readonly client: string
  readonly operation: Operation
  readonly invokedAt: number
  /**
   * null if the outcome is unknown: the operation may have happened at any time after its invocation, or
   * never.
   */
  readonly response: HistoryResponse | null
  /** Where a file has the call. */
  readonly callLine?: number | undefined
  /** The calls in `History.failed` have this in place of a response. */
  readonly failure?: Omit<HistoryResponse, 'seen'>
}

interface HistoryResponse {
  readonly at: number
  readonly seen: Observation
  /** Where a file has the answer: `line 6`. */
  readonly place?: string
}

/** How much is known of an outcome. */
export type Observation =
  | { readonly type: 'outcome'; readonly outcome: OperationReply }
  /** Only the kind of reply is known: for example that it succeeded, but not with which value. */
  | { readonly type: 'kind'; readonly kind: OperationReply['type'] }

/** The client that stands for everything that was written before a run began. */
export const initialClient = 'initial'

/**
 * A history as one list that begins with an empty store. The initial values of the keys that it uses become
 * puts of `initialClient`, before all other operations.
 */
export function flatHistory(history: History): readonly HistoryOperation[] {
  const { operations } = history
  const first = operations.reduce((min, { invokedAt }) => Math.min(min, invokedAt), Infinity)
  const at = first - 1
  const keys = new Set(operations.map(({ operation }) => operation.key))
  const puts = [...keys].flatMap((key): HistoryOperation | [] => {
    const value = initialValueOf(history, key)
    if (value === null) return []
    const response = { at, seen: { type: 'kind', kind: 'ok' } } as const
    return {
      client: initialClient,
      operation: { type: 'put', key, value },
      invokedAt: at,
      response,
    }
  })
  return [...puts, ...operations]
}

/**
 * The history of runs that followed each other on the same disks, as across reloads. What a run found on the
 * disks counts only for keys that no earlier run used, so a value that was lost in between is noticed.
 */
export function joinHistories(
  runs: readonly (readonly HistoryOperation[])[],
): readonly HistoryOperation[] {
  const joined: HistoryOperation[] = []
  let end = 0
  for (const run of runs) {
    const used = new Set(joined.map(({ operation }) => operation.key))
    const offset = joined.length === 0 ? 0 : end + 1
    for (const each of run) {
      if (each.client === initialClient && used.has(each.operation.key)) continue
      const invokedAt = each.invokedAt + offset
      const response = each.response && { ...each.response, at: each.response.at + offset }
      joined.push({ ...each, invokedAt, response })
      end = Math.max(end, response?.at ?? invokedAt)
    }
  }
  return joined
}
