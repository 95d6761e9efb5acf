import { expect, it } from 'vitest'

import { createCheckedFold } from '../../../core/invariants/checked-fold'
import { digest } from '../../../core/lib/digest'
import { ruleNames, ruleWords, type RuleName } from '../../../core/raft/rule-table'
import { newWorld } from '../../../core/world/new-world'
import type { WorldRecord } from '../../../core/world/record'
import type { World } from '../../../core/world/world'
import { clientHistoryFrom, foldClients, requestsOf } from '../../../linearizability/client-history'
import { flatHistory } from '../../../linearizability/history'
import { findWrongAnswers } from '../../../linearizability/wrong-answers'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { finish } from '../../../runtime/recording/shared-run'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { ruleScenarios } from '../../../runtime/scenario/rules/rule-scenarios'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import { drawWorld } from '../../../runtime/sim/clockless/draw-world'
import { recordingOf } from '../../../runtime/sim/clockless/recording'
import { runClockless } from '../../../runtime/sim/clockless/run'
import { escalate } from '../../../runtime/sim/clockless/shrink'
import { shownBranch } from '../../store/debug-store'
import { openDebugger } from '../open-debugger'
import type { Mistake } from '../debugger'
import { findMistake, type Evidence } from './mistake'
import { mistakeWords } from './mistake-words'

/** `MISTAKE_SEEDS=1500` searches further, for five failures of each rule, and prints how many each has. */
const seeds = Number(process.env['MISTAKE_SEEDS'] ?? 12)
const failuresPerRule = seeds > 12 ? 5 : 1

/** The run of a seed in a new cluster. Null if it has no symptom. */
function evidenceOf(seed: number, rule: RuleName): Evidence | null {
  const run = runClockless(drawWorld(seed, { [rule]: false }), { seed })
  if (run.finding === null) return null
  const longer = escalate(run)
  return upToSymptom(newWorld(longer.first.header), recordingOf(longer))
}

/** A run up to its first violation or wrong answer. Null if the page would show neither. */
function upToSymptom(first: World, records: readonly WorldRecord[]): Evidence | null {
  const fold = createCheckedFold(first)
  const steps = records.map((record) => fold.add(record))
  expect(fold.divergence()).toBeNull()
  const { initial, requests } = requestsOf(steps.reduce(foldClients, clientHistoryFrom(first)))
  const symptom =
    fold.violations()[0] ??
    findWrongAnswers(flatHistory({ initial, operations: requests })).wrong[0]
  if (symptom === undefined) return null
  return { first, steps: steps.filter(({ event }) => event <= symptom.event), symptom }
}

/** The mistake of a failure. Its sentence must be that of its rule, with all its values. */
function mistakeIn(evidence: Evidence): Mistake | null {
  const mistake = finish(findMistake(evidence))
  if (mistake === null) return null
  const place = evidence.steps.findIndex(({ event }) => event === mistake.event)
  const before = evidence.steps[place - 1]?.applied.world ?? evidence.first
  const { decision } = mistakeWords(mistake, before, evidence.steps[place] ?? expect.unreachable())
  expect(decision).not.toMatch(/undefined|null|a safety rule/u)
  return mistake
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
      if (mistakeIn(evidence)?.rule !== rule) misses.push(`${rule}, seed ${seed}`)
    }
    counts[rule] = failures
  }
  if (failuresPerRule > 1) process.stdout.write(`${JSON.stringify(counts)}\n`)
  expect(misses).toEqual([])
  expect(Object.values(counts).filter((failures) => failures > 0).length).toBeGreaterThan(20)
}, 1_800_000)

/** A rule that the fuzzer breaks fewer than five times in 1500 seeds. */
interface RareRule {
  readonly rule: RuleName
  /** The fuzzer takes over the rule's prepared run before this line, for so many moves. Null: it begins with a new cluster. */
  readonly takeover: { readonly before: string; readonly moves: number } | null
  /** These are tried first. If a change of the fuzzer makes them pass, the search for others takes a minute or two. */
  readonly knownSeeds: readonly number[]
}

const rareRules: readonly RareRule[] = [
  {
    rule: 'snapshotCarriesConfiguration',
    takeover: null,
    knownSeeds: [5611, 5769, 6276, 6758, 8151],
  },
  {
    rule: 'commitOnlyOwnTerm',
    takeover: { before: 'settle', moves: 150 },
    knownSeeds: [56, 281, 313, 375, 446],
  },
  {
    rule: 'keepMatchingSuffix',
    takeover: { before: 'release', moves: 150 },
    knownSeeds: [1, 3, 5, 7, 8],
  },
  {
    rule: 'rollBackConfiguration',
    takeover: { before: 'hb S2', moves: 200 },
    knownSeeds: [519, 1479, 1944, 2689, 3497],
  },
  {
    rule: 'leaseEndsWithTransfer',
    takeover: { before: 'put A x=2 @S2', moves: 80 },
    knownSeeds: [1332, 3203, 8363, 10_900, 17_955],
  },
  {
    rule: 'ignoreFormerMembers',
    takeover: { before: 'conf S1 S1,S2,S3', moves: 40 },
    knownSeeds: [4651, 5839, 16_280, 19_043, 25_936],
  },
  {
    rule: 'changeAfterOwnTermCommit',
    takeover: { before: 'conf S2 S1,S2,S3', moves: 200 },
    knownSeeds: [668, 2852, 2893, 4961, 5250],
  },
]

const furtherSeeds = Array.from({ length: 40_000 }, (_, i) => i + 1)

interface Fuzzer {
  /** How many events come before the fuzzer's first. */
  readonly preparedEvents: number
  readonly run: (seed: number) => Evidence | null
}

async function fuzzerFor({ rule, takeover }: RareRule): Promise<Fuzzer> {
  if (takeover === null) return { preparedEvents: 0, run: (seed) => evidenceOf(seed, rule) }
  const { first, records, last } = await preparedRunBefore(rule, takeover.before)
  return {
    preparedEvents: last.count,
    run(seed) {
      const run = runClockless(last, { seed, length: takeover.moves })
      return run.finding === null ? null : upToSymptom(first, [...records, ...recordingOf(run)])
    },
  }
}

/** Runs a rule's scenario up to the first line with this statement. The rule is off by then. */
async function preparedRunBefore(rule: RuleName, statement: string) {
  const lines = ruleScenarios(rule).off.split('\n')
  const end = lines.findIndex((line) => line.replace(/ #.*/u, '') === statement)
  if (end < 0) throw new Error(`The scenario of ${rule} has no line “${statement}”.`)
  const kept = lines.slice(0, end)
  const switchOff = `opt ${rule}=false`
  const parsed = parseScenario((kept.includes(switchOff) ? kept : [...kept, switchOff]).join('\n'))
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
  await runScenario(parsed.scenario, cluster)
  const { id, earliest, length } = shownBranch(cluster.state())
  const steps = await cluster.events(earliest + 1, length, id)
  return {
    first: await cluster.worldAt(earliest, id),
    records: steps.map(({ record }) => record),
    last: await cluster.worldAt(length, id),
  }
}

it.each(rareRules)(
  'the mistake in five different failures without $rule is one of that rule',
  async (rare) => {
    const { preparedEvents, run } = await fuzzerFor(rare)
    const failures = new Set<number>()
    for (const seed of new Set([...rare.knownSeeds, ...furtherSeeds])) {
      const evidence = run(seed)
      if (evidence === null) continue
      const mistake = mistakeIn(evidence)
      expect(mistake?.rule, `seed ${seed}`).toBe(rare.rule)
      expect(mistake?.event, `seed ${seed}`).toBeGreaterThan(preparedEvents)
      failures.add(digest(evidence.steps.map(({ record }) => record)))
      if (failures.size === 5) break
    }
    expect(failures.size).toBe(5)
  },
  1_800_000,
)
