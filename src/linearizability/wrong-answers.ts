import type { Operation } from '../core/kv/operation'
import { emptyMap } from '../core/lib/persistent-map'
import type { RequestedOperation } from './client-history'
import type { HistoryOperation } from './history'
import { checkLinearizability } from './linearizability'
import { describeMissedWrite, describeVerdict } from './linearizability-words'

/** An answer that no order of the operations explains. */
export interface WrongAnswer {
  readonly client: string
  readonly serial: number
  /** The event at which the client got it. */
  readonly event: number
  readonly operation: Operation
  readonly sentence: string
}

export interface AnswerCheck {
  /** Earliest first. */
  readonly wrong: readonly WrongAnswer[]
  /** Why the other answers could not be judged; null if they could. */
  readonly unknown: string | null
}

const maxWrongPerKey = 10
const maxWrong = 50

/**
 * The wrong answers in a run's `flatHistory`. After each one, the search goes on as if that answer had been
 * lost. `steps` is the budget of each search.
 */
export function findWrongAnswers(
  all: readonly (HistoryOperation & Partial<RequestedOperation>)[],
  steps?: number,
): AnswerCheck {
  const wrong: WrongAnswer[] = []
  let operations = all
  for (;;) {
    const history = { initial: emptyMap<string>(), operations }
    const verdict = checkLinearizability(history, steps)
    const words = describeMissedWrite(verdict) ?? describeVerdict(verdict, history)
    const blamed = verdict.type === 'illegal' ? verdict.longest.stuck : null
    // This finds the same object again, with the type that has its serial number.
    const stuck = operations.find((each) => each === blamed)
    if (stuck?.response == null) {
      wrong.sort((a, b) => a.event - b.event)
      return { wrong, unknown: verdict.type === 'linearizable' ? null : words }
    }
    const { client, serial = 0, operation, response, isLocal } = stuck
    const sentence = isLocal === true ? `${words} It was a local read, which may be stale.` : words
    wrong.push({ client, serial, event: response.at, operation, sentence })
    const isOfKey = (each: Pick<WrongAnswer, 'operation'>) => each.operation.key === operation.key
    operations =
      wrong.filter(isOfKey).length < maxWrongPerKey
        ? operations.map((each) => (each === stuck ? { ...each, response: null } : each))
        : operations.filter((each) => !isOfKey(each))
    if (wrong.length >= maxWrong) operations = []
  }
}
