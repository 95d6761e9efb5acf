import { readHistory } from '../../src/linearizability/history-formats/read-history'
import { explainHistory } from '../../src/linearizability/explain-history'
import { createDice } from '../../src/core/lib/dice'
import { historySvg } from '../../src/ui/picture/history/history-svg'
import {
  atMost,
  exactly,
  peakMegabytes,
  required,
  rounded,
  runParts,
  timed,
  type Result,
} from './runner'

/**
 * `npm run bench:history [-- stale]`: a Jepsen history of one register is read, judged and drawn. Five clients
 * overlap, half the operations are reads, and one in a hundred has no answer. `stale` adds a wrong last read.
 */
const isStale = process.argv.includes('stale')

await runParts({ history })

function* history(): Generator<Result> {
  // The first run only warms up the compiler.
  yield* measure(2000)
  const small = yield* measure(10_000)
  const large = yield* measure(100_000)
  yield `Ten times the operations cost ${rounded(large / small)} times as much.`
  yield required(atMost('100,000 operations', large, 5, 's'))
  yield required(atMost('peak memory of the whole process', peakMegabytes(), 500, 'MB'))
}

/** Returns the seconds of processor time. */
function* measure(size: number): Generator<Result, number> {
  const text = ednOf(size)
  const [operations, read] = timed(() => readHistory(text))
  const [explained, judged] = timed(() => explainHistory(operations))
  const [, drawn] = timed(() => historySvg(explained))
  const total = read + judged + drawn
  const parts = Object.entries({ read, judged, drawn, total }).map(
    ([name, seconds]) => `${name} ${rounded(seconds)} s`,
  )
  yield `${size} operations, processor time: ${parts.join(', ')}. ${explained.sentence}`
  yield required(exactly('verdict', explained.verdict, isStale ? 'illegal' : 'linearizable'))
  return total
}

function ednOf(size: number): string {
  const dice = createDice(1, 'history')
  const lines: string[] = []
  const returns = new Map<number, string>()
  let value = 0
  for (let i = 0; i < size; i++) {
    const client = dice.integer(0, 4)
    const f = i > 0 && dice.chance(50) ? 'read' : 'write'
    if (f === 'write') value = i
    lines.push(returns.get(client) ?? '', line(client, 'invoke', f, value))
    returns.set(client, line(client, i > 0 && dice.chance(1) ? 'info' : 'ok', f, value))
  }
  const stale = isStale ? [line(0, 'invoke', 'read', 0), line(0, 'ok', 'read', 0)] : []
  return [...lines, ...returns.values(), ...stale].join('\n')
}

function line(client: number, type: string, f: string, value: number): string {
  return `{:process ${client}, :type :${type}, :f :${f}, :value ${value}}`
}
