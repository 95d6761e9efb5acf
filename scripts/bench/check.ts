import { readHistory } from '../../src/linearizability/history-formats/read-history'
import type { HistoryOperation } from '../../src/linearizability/history'
import { checkLinearizability } from '../../src/linearizability/linearizability'
import { executeOn } from '../../src/core/kv/execute'
import type { Operation } from '../../src/core/kv/operation'
import { createDice, type Dice } from '../../src/core/lib/dice'
import { emptyMap } from '../../src/core/lib/persistent-map'
import { exactly, required, rounded, runParts, timed, type Result } from './runner'

/**
 * `npm run bench:check`: the processor time of the linearizability checker on one key. About five operations
 * overlap, half are reads, and one in a hundred has no answer.
 */
interface Workload {
  readonly name: string
  /** Whether a write tells only that it succeeded, as in Jepsen's histories. */
  readonly isBlind: boolean
  /** Whether values repeat, so that an old one may be right. */
  readonly repeats?: true
  write(i: number, dice: Dice): Operation
}

const key = 'x'
const put = (i: number): Operation => ({ type: 'put', key, value: `${i};` })
const workloads: readonly Workload[] = [
  { name: 'puts', isBlind: false, write: put },
  { name: 'blind puts', isBlind: true, write: put },
  { name: 'counter', isBlind: false, write: () => ({ type: 'increment', key, by: 1 }) },
  {
    name: 'blind appends and puts',
    isBlind: true,
    write: (i, dice) => (dice.chance(10) ? put(i) : { type: 'append', key, value: `<${i}>` }),
  },
  {
    name: 'cas register, 5 values',
    isBlind: true,
    repeats: true,
    write(_, dice) {
      const [expected, value] = [`${dice.integer(0, 4)}`, `${dice.integer(0, 4)}`]
      return dice.chance(50) ? { type: 'put', key, value } : { type: 'cas', key, expected, value }
    },
  },
]

await runParts(Object.fromEntries(workloads.map((each) => [each.name, () => measure(each)])))

function* measure(workload: Workload): Generator<Result> {
  for (const size of [10_000, 100_000]) {
    const right = historyOf(workload, size)
    yield check(`${size} operations`, right, 'linearizable')
    yield check(`${size} and a wrong last read`, [...right, wrongRead(right, workload)], 'illegal')
    if (workload !== workloads[0]) continue
    const text = JSON.stringify(right)
    const [{ operations }, seconds] = timed(() => readHistory(text))
    yield `  reading ${operations.length} as JSON, in ${rounded(seconds)} s`
  }
}

function check(what: string, operations: readonly HistoryOperation[], expected: string): Result {
  const [{ type }, seconds] = timed(() => checkLinearizability({ initial: emptyMap(), operations }))
  return required(exactly(`${what}, in ${rounded(seconds)} s`, type, expected))
}

function historyOf({ name, isBlind, write }: Workload, size: number): HistoryOperation[] {
  const dice = createDice(1, name)
  let state: string | null = null
  return Array.from({ length: size }, (_, i): HistoryOperation => {
    const operation: Operation = dice.chance(50) ? { type: 'get', key } : write(i, dice)
    const isAnswered = !dice.chance(1)
    const { after, reply } = executeOn(state, operation)
    if (isAnswered || dice.chance(50)) state = after
    const seen =
      isBlind && operation.type !== 'get'
        ? ({ type: 'kind', kind: reply.type } as const)
        : ({ type: 'outcome', outcome: reply } as const)
    const response = isAnswered ? { at: 10 * i + dice.integer(50, 100), seen } : null
    return { client: `C${i % 11}`, operation, invokedAt: 10 * i + dice.integer(0, 50), response }
  })
}

/** A stale read after all other operations, which makes the search go back through the whole history. */
function wrongRead(
  operations: readonly HistoryOperation[],
  { repeats }: Workload,
): HistoryOperation {
  const old = operations
    .slice(100)
    .find(({ operation, response }) => operation.type === 'get' && response !== null)
  const unwritten = { type: 'outcome', outcome: { type: 'ok', value: 'never written' } } as const
  const seen = repeats ? unwritten : (old?.response?.seen ?? unwritten)
  const at = 10 * operations.length + 200
  return { client: 'C', operation: { type: 'get', key }, invokedAt: at, response: { at, seen } }
}
