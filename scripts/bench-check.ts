import { cpus } from 'node:os'

import { readHistory } from '../src/judge/history-formats/read-history'
import type { HistoryOperation } from '../src/judge/linearizability/history'
import { checkLinearizability } from '../src/judge/linearizability/linearizability'
import { executeOn } from '../src/core/kv/execute'
import type { Operation } from '../src/core/kv/operation'
import { createDice, type Dice } from '../src/core/lib/dice'
import { emptyMap } from '../src/core/lib/persistent-map'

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

console.log(`${cpus()[0]?.model}, Node ${process.versions.node}. Processor time:`)
for (const workload of workloads) {
  for (const size of [10_000, 100_000]) {
    const right = historyOf(workload, size)
    const wrong = [...right, wrongRead(right, workload)]
    console.log(
      `${workload.name}, ${size}: ${check(right, 'linearizable')}; with a wrong last read: ${check(wrong, 'illegal')}`,
    )
    if (workload !== workloads[0]) continue
    const text = JSON.stringify(right)
    console.log(timed(() => `  reading ${readHistory(text).operations.length} as JSON`))
  }
}

function check(operations: readonly HistoryOperation[], expected: string): string {
  return timed(() => {
    const { type } = checkLinearizability({ initial: emptyMap(), operations })
    if (type !== expected) process.exitCode = 1
    return type
  })
}

function timed(run: () => string): string {
  const before = process.cpuUsage()
  const result = run()
  const { user, system } = process.cpuUsage(before)
  return `${result} in ${((user + system) / 1e6).toFixed(2)} s`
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
