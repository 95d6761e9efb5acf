import { expect, it } from 'vitest'

import { createCheckedFold } from '../../../core/invariants/checked-fold'
import { ruleNames, ruleWords, type RuleName } from '../../../core/raft/rule-table'
import { newWorld } from '../../../core/world/new-world'
import {
  clientHistoryFrom,
  foldClients,
  requestsOf,
} from '../../../judge/linearizability/client-history'
import { flatHistory } from '../../../judge/linearizability/history'
import { findWrongAnswers } from '../../../judge/linearizability/wrong-answers'
import { finish } from '../../../runtime/recording/shared-run'
import { drawWorld } from '../../../runtime/sim/clockless/draw-world'
import { recordingOf } from '../../../runtime/sim/clockless/recording'
import { runClockless } from '../../../runtime/sim/clockless/run'
import { escalate } from '../../../runtime/sim/clockless/shrink'
import { findMistake, type Evidence } from './mistake'

/** `MISTAKE_SEEDS=1500` searches further, for five failures of each rule, and prints how many each has. */
const seeds = Number(process.env['MISTAKE_SEEDS'] ?? 12)
const failuresPerRule = seeds > 12 ? 5 : 1

/** The run of a seed up to its first violation or wrong answer. Null if the page would show neither. */
function evidenceOf(seed: number, rule: RuleName): Evidence | null {
  const run = runClockless(drawWorld(seed, { [rule]: false }), { seed })
  if (run.finding === null) return null
  const longer = escalate(run)
  const first = newWorld(longer.first.header)
  const fold = createCheckedFold(first)
  const steps = recordingOf(longer).map((record) => fold.add(record))
  const { initial, requests } = requestsOf(steps.reduce(foldClients, clientHistoryFrom(first)))
  const symptom =
    fold.violations()[0] ??
    findWrongAnswers(flatHistory({ initial, operations: requests })).wrong[0]
  if (symptom === undefined) return null
  return { first, steps: steps.filter(({ event }) => event <= symptom.event), symptom }
}

it('the mistake in a failure of the fuzzer is one of the rule that is off', () => {
  const counts: Record<string, number> = {}
  const misses: string[] = []
  for (const rule of ruleNames.filter((each) => ruleWords[each].protects !== 'liveness')) {
    let failures = 0
    for (let seed = 5001; seed <= 5000 + seeds && failures < failuresPerRule; seed++) {
      const evidence = evidenceOf(seed, rule)
      if (evidence === null) continue
      failures++
      if (finish(findMistake(evidence))?.rule !== rule) misses.push(`${rule}, seed ${seed}`)
    }
    counts[rule] = failures
  }
  if (failuresPerRule > 1) process.stdout.write(`${JSON.stringify(counts)}\n`)
  expect(misses).toEqual([])
  expect(Object.values(counts).filter((failures) => failures > 0).length).toBeGreaterThan(20)
}, 1_800_000)
