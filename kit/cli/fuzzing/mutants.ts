import type { Rules } from '../../../src/core/raft/index'
import { ruleScenarios } from '../../../src/runtime/scenario/rules/rule-scenarios'
import { print, printJson, startProgress } from '../output'
import type { FuzzerName } from './fuzzers'
import { failureOfLastLine } from './scenario-failures'
import { search, type Seeds } from './search'

interface MutantOptions {
  readonly fuzzers: readonly FuzzerName[]
  readonly seeds: Seeds | null
  readonly json: boolean
}

interface Attempt {
  readonly by: FuzzerName | 'scenario'
  /** What broke; null if nothing did. */
  readonly what: string | null
  readonly seed: number | null
  readonly runs: number
  readonly cpuSeconds: number
}

/** Some seconds for each fuzzer. */
const defaultSeeds: Readonly<Record<FuzzerName, Seeds>> = {
  timed: { from: 1, to: 50 },
  clockless: { from: 1, to: 600 },
}

/** Rules that need an order of events, or a lost disk, that the fuzzers seldom or never draw. Their scenarios count too. */
const rareRules: readonly (keyof Rules)[] = [
  'changeAfterOwnTermCommit',
  'commitOnlyOwnTerm',
  'giveUpTransfer',
  'snapshotCarriesConfiguration',
  'confirmByNewRounds',
  'leaseEndsWithTransfer',
  'ignoreFormerMembers',
  'sendNextBatch',
]

/** Switches off one rule at a time, and prints what notices it and how fast. The exit code is 1 if one goes unnoticed. */
export async function reportMutants(
  rules: readonly (keyof Rules)[],
  options: MutantOptions,
): Promise<number> {
  const mutants = []
  const showProgress = startProgress()
  for (const rule of rules) {
    showProgress(`Rule ${mutants.length + 1} of ${rules.length}: ${rule}`)
    const attempts = await attemptsFor(rule, options)
    mutants.push({ rule, isFound: attempts.some(({ what }) => what !== null), attempts })
  }
  const missed = mutants.filter(({ isFound }) => !isFound).map(({ rule }) => rule)
  if (options.json) printJson({ mutants })
  else {
    const found = `${rules.length - missed.length} of ${rules.length}`
    print(`${missed.length > 0 ? 'Failed' : 'Passed'}: ${found} mutants were found.`)
    for (const { rule, attempts } of mutants)
      print(`${rule.padEnd(29)}${attempts.map(cellOf).join('').trimEnd()}`)
    print(
      missed.length > 0
        ? `Not found: ${missed.join(', ')}.`
        : `Found: ${found}. Times are CPU time.`,
    )
  }
  return missed.length > 0 ? 1 : 0
}

async function attemptsFor(
  rule: keyof Rules,
  { fuzzers, seeds }: MutantOptions,
): Promise<readonly Attempt[]> {
  const attempts: Attempt[] = []
  for (const by of fuzzers) {
    const task = { fuzzers: [by], change: { [rule]: false }, ...(seeds ?? defaultSeeds[by]) }
    const { totals, failed } = await search(task, 1)
    const { runs, cpuSeconds } = totals
    attempts.push({ by, what: failed?.what ?? null, seed: failed?.seed ?? null, runs, cpuSeconds })
  }
  // With --fuzzer, the question is what that fuzzer finds.
  if (!rareRules.includes(rule) || fuzzers.length === 1) return attempts
  const before = process.cpuUsage()
  const what = await failureOfLastLine(ruleScenarios(rule).mutant)
  return [
    ...attempts,
    { by: 'scenario', what, seed: null, runs: 1, cpuSeconds: process.cpuUsage(before).user / 1e6 },
  ]
}

function cellOf({ by, what, seed, runs, cpuSeconds }: Attempt): string {
  const found = `${seed === null ? '' : `seed ${seed}, `}${cpuSeconds.toFixed(2)} s, ${what}`
  return ` ${by}: ${what === null ? `not found in ${runs} runs` : found}`.padEnd(48)
}
