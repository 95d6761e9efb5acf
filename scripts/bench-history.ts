import { readHistory } from '../src/judge/history-formats/read-history'
import { explainHistory } from '../src/judge/linearizability/explain-history'
import { createDice } from '../src/core/lib/dice'
import { historySvg } from '../src/ui/picture/history/history-svg'

/**
 * `npm run bench:history [-- stale]`: a Jepsen history of one register is read, judged and drawn. Five clients
 * overlap, half the operations are reads, and one in a hundred has no answer. `stale` adds a wrong last read.
 */
const isStale = process.argv.includes('stale')

// The first run only warms up the compiler.
const [, small = NaN, large = NaN] = [2000, 10_000, 100_000].map(measure)
const megabytes = process.resourceUsage().maxRSS / 1024
console.log(`Ten times the operations cost ${(large / small).toFixed(1)} times as much.`)
console.log(`Peak memory of the whole process: ${megabytes.toFixed(0)} MB.`)
if (large > 5 || megabytes > 500) process.exitCode = 1

function measure(size: number): number {
  const text = ednOf(size)
  const [history, read] = timed(() => readHistory(text))
  const [explained, judged] = timed(() => explainHistory(history))
  const [, drawn] = timed(() => historySvg(explained))
  if (explained.verdict !== (isStale ? 'illegal' : 'linearizable')) process.exitCode = 1
  const total = read + judged + drawn
  const parts = Object.entries({ read, judged, drawn, total }).map(
    ([name, seconds]) => `${name} ${seconds.toFixed(2)} s`,
  )
  console.log(`${size} operations, processor time: ${parts.join(', ')}. ${explained.sentence}`)
  return total
}

function timed<T>(run: () => T): readonly [T, number] {
  const before = process.cpuUsage()
  const result = run()
  const { user, system } = process.cpuUsage(before)
  return [result, (user + system) / 1e6]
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
