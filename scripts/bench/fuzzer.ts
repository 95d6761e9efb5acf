import type { FoldedRecord } from '../../src/core/invariants/checker'
import { drawWorld } from '../../src/runtime/sim/clockless/draw-world'
import { runClockless } from '../../src/runtime/sim/clockless/run'
import { createReadIndexCheck } from '../../src/runtime/sim/oracles'
import { table } from '../../src/bench/report'
import { atMost, cpuSeconds, type Result } from './runner'

const startSeeds = Array.from({ length: 10 }, (_, i) => 1 + i * 400_000_000)
const giveUpSeconds = 60

/**
 * Measures how soon the clockless fuzzer notices that `echoOnlyWithinTerm` is off: by any check, and by a stale
 * read alone, as if nobody had thought of the invariant `ackedRound ≤ round`.
 */
export function* fuzzer(): Generator<Result> {
  const began = cpuSeconds()
  const searches = startSeeds.map(searchFrom)
  const steps = searches.reduce((sum, each) => sum + each.steps, 0)
  const text = (seconds: number) => (seconds === Infinity ? 'not found' : `${seconds.toFixed(2)} s`)
  yield* table([
    ['start seed', 'any check', 'a stale read'],
    ...searches.map((each) => [`${each.start}`, text(each.anyCheck), text(each.staleRead)]),
  ])
  yield `${Math.round(steps / (cpuSeconds() - began))} checked steps a second. All times are CPU time.`
  yield atMost('slowest search', Math.max(...searches.map(({ anyCheck }) => anyCheck)), 10, 's')
}

interface Search {
  readonly start: number
  anyCheck: number
  staleRead: number
  steps: number
}

function searchFrom(start: number): Search {
  const began = cpuSeconds()
  const elapsed = () => cpuSeconds() - began
  const search: Search = { start, anyCheck: Infinity, staleRead: Infinity, steps: 0 }
  for (let seed = start; search.staleRead === Infinity && elapsed() < giveUpSeconds; seed++) {
    const checkReadIndex = createReadIndexCheck()
    const watch = (folded: FoldedRecord) => {
      if (checkReadIndex(folded) !== null) search.staleRead = elapsed()
    }
    const run = runClockless(drawWorld(seed, { echoOnlyWithinTerm: false }), { seed, watch })
    search.steps += run.steps
    if (run.finding !== null) search.anyCheck = Math.min(search.anyCheck, elapsed())
  }
  return search
}
