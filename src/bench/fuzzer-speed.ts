import type { FoldedRecord } from '../core/invariants/checker'
import { drawWorld } from '../runtime/sim/clockless/draw-world'
import { runClockless } from '../runtime/sim/clockless/run'
import { createReadIndexCheck } from '../runtime/sim/oracles'
import { table, type Report } from './report'

const startSeeds = Array.from({ length: 10 }, (_, i) => 1 + i * 400_000_000)
const giveUpSeconds = 60

/**
 * Measures how soon the clockless fuzzer notices that `echoOnlyWithinTerm` is off: by any check, and by a stale
 * read alone, as if nobody had thought of the invariant `ackedRound ≤ round`.
 */
export function measureFuzzer(cpuSeconds: () => number): Report {
  const began = cpuSeconds()
  const searches = startSeeds.map((seed) => searchFrom(seed, cpuSeconds))
  const steps = searches.reduce((sum, each) => sum + each.steps, 0)
  const slowest = Math.max(...searches.map(({ anyCheck }) => anyCheck))
  const text = (seconds: number) => (seconds === Infinity ? 'not found' : `${seconds.toFixed(2)} s`)
  const rows = searches.map(({ start, anyCheck, staleRead }) => [
    `${start}`,
    text(anyCheck),
    text(staleRead),
  ])
  return {
    lines: [
      ...table([['start seed', 'any check', 'a stale read'], ...rows]),
      `${Math.round(steps / (cpuSeconds() - began))} checked steps a second. All times are CPU time.`,
    ],
    findings: [
      { what: 'slowest search', measured: text(slowest), aim: '10 s', isMet: slowest <= 10 },
    ],
  }
}

interface Search {
  readonly start: number
  anyCheck: number
  staleRead: number
  steps: number
}

function searchFrom(start: number, cpuSeconds: () => number): Search {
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
