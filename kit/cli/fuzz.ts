import { join } from 'node:path'

import { Option } from 'commander'

import { allRules, type Rules } from '../../src/core/raft/index'
import { unseen, type Coverage } from '../../src/runtime/sim/coverage'
import { parseSeeds, wholeNumber, type Command } from './command'
import { failureLines, saveFailure } from './fuzzing/failure'
import { fuzzerNames, type FuzzerName } from './fuzzing/fuzzers'
import { reportMutants } from './fuzzing/mutants'
import { search, summaryOf } from './fuzzing/search'
import { print, printJson } from './output'

interface FuzzOptions {
  readonly seeds?: string
  readonly fuzzer?: FuzzerName
  readonly jobs: string
  readonly rule: readonly string[]
  readonly mutants?: true
  readonly shard?: string
  readonly out: string
}

/** Runs each seed in each fuzzer. The first failure is shrunk and saved, and the exit code is 1. */
export const fuzz: Command<FuzzOptions> = {
  name: 'fuzz',
  about: 'simulates clusters under random faults',
  options: [
    new Option('--seeds <range>', 'one seed, or the first and the last (default: 1..1000)'),
    new Option('--fuzzer <name>', 'run only this fuzzer').choices(fuzzerNames),
    new Option('--jobs <number>', 'how many threads run').default('2'),
    new Option('--rule <name...>', 'turn these rules off').default([], 'none'),
    new Option('--mutants', 'turn each rule off in turn, and say what finds it'),
    new Option('--shard <part>', 'with --mutants: only a part of the rules, such as 2/4'),
    new Option('--out <folder>', 'where a failure is saved').default('node_modules/.cache/fuzz'),
  ],
  async run(options) {
    const { json } = options
    const rules = options.rule.map(parseRule)
    const seeds = options.seeds === undefined ? null : parseSeeds(options.seeds)
    const jobs = wholeNumber('--jobs', options.jobs, 1, 256)
    const fuzzers = options.fuzzer === undefined ? fuzzerNames : [options.fuzzer]
    if (options.mutants) {
      const all = rules.length > 0 ? rules : Object.keys(allRules).map(parseRule)
      return reportMutants(shardOf(all, options.shard ?? '1/1'), { fuzzers, seeds, json })
    }
    if (options.shard !== undefined)
      throw new Error('--shard needs --mutants. Divide seeds with --seeds.')
    const change = Object.fromEntries(rules.map((name) => [name, false]))
    const task = { fuzzers, change, ...(seeds ?? { from: 1, to: 1000 }) }
    const { totals, coverage, failed } = await search(task, jobs)
    if (!json)
      print(
        failed === null
          ? `Passed: ${summaryOf(totals)}\n${fuzzers.includes('timed') ? coverageText(coverage) : ''}No failure was found.`
          : `Seed ${failed.seed} fails in the ${failed.fuzzer} fuzzer: ${failed.what}: ${failed.detail}\n${summaryOf(totals)}`,
      )
    const failure =
      failed && (await saveFailure(failed, change, join(options.out, `seed-${failed.seed}`)))
    if (json) printJson({ ...totals, failure })
    else if (failure !== null) print(failureLines(failure).join('\n'))
    return failure === null ? 0 : 1
  },
}

function parseRule(name: string): keyof Rules {
  const isRule = (text: string): text is keyof Rules => Object.hasOwn(allRules, text)
  if (isRule(name)) return name
  throw new Error(`There is no rule ${name}.`)
}

function shardOf<T>(all: readonly T[], text: string): readonly T[] {
  const [, part, parts] = /^(\d+)\/(\d+)$/.exec(text) ?? []
  if (part === undefined || parts === undefined)
    throw new Error(`--shard takes a part such as 2/4, not ${text}.`)
  const count = wholeNumber('--shard', parts, 1, all.length)
  const first = wholeNumber('--shard', part, 1, count) - 1
  return all.filter((_, i) => i % count === first)
}

function coverageText(coverage: Coverage): string {
  const cells = [...coverage].map(
    ([point, times]) => `${point.padEnd(26)}${String(times).padStart(9)}`,
  )
  const length = Math.ceil(cells.length / 3)
  const rows = Array.from(
    { length },
    (_, row) => `  ${cells.filter((_, i) => i % length === row).join('   ')}\n`,
  )
  const never = unseen(coverage).join(', ')
  return `\nSeen by the timed fuzzer:\n${rows.join('')}\n${never && `Never seen: ${never}\n`}`
}
