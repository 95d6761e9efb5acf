import { readFileSync } from 'node:fs'

import { measureCore } from '../../src/bench/core-speed'
import { table } from '../../src/bench/report'
import { logIndex, term } from '../../src/core/raft/index'
import { parseScenario } from '../../src/runtime/scenario/language/parse'
import { lessonMoments } from '../../src/runtime/scenario/run/lesson-moments'
import { futuresPerMoment, sampleFutures } from '../../src/runtime/sim/fate/futures'
import { fuzzer } from './fuzzer'
import { atMost, runParts, timed, type Result } from './runner'
import { seek } from './seek'
import { why } from './why'

/* `npm run bench:core -- [PART…]` measures the core, the fuzzer, seeking and Why in Node. */
await runParts({ commands, fuzzer, fate, seek, why }, process.argv.slice(2))

/** Throws if the servers end with different states. */
async function commands(): Promise<Result[]> {
  const { bareLiferaft, liferaft } = await import('../peer/liferaft')
  const { lines, findings } = await measureCore(liferaft, bareLiferaft)
  return [...lines, ...findings]
}

/** Samples the futures of entry 2 of term 2 in one thread, taking the steps of Figure 8 in turn. */
async function fate(): Promise<Result[]> {
  const moments = 20
  const text = readFileSync('src/runtime/scenario/testing/stories/figure-8.raft', 'utf8')
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error('The scenario of Figure 8 could not be read.')
  const steps = await lessonMoments(parsed.scenario)
  const worlds = Array.from({ length: moments }, () => steps).flat()
  const entry = { index: logIndex(2), term: term(2) }
  const [tallies, seconds] = timed(() =>
    worlds.slice(0, moments).map((world) => sampleFutures(world, entry)),
  )
  const rows = tallies
    .slice(0, steps.length)
    .map(({ survived, lost, undecided }, i) => [i + 1, survived, lost, undecided].map(String))
  const what = `${moments} moments with ${futuresPerMoment} futures each`
  return [
    ...table([['step', 'survived', 'lost', 'undecided'], ...rows]),
    atMost(what, seconds, 2, 's of processor time'),
  ]
}
