import { median } from '../../src/bench/closed-loop'
import type { Stage } from '../../src/lab/workshop/protocol'
import { correctRaft } from '../../src/lab/workshop/stages'
import { runCode } from '../../src/lab/workshop/testing/run-code'
import { correctRafts, mistakes } from '../../src/lab/workshop/testing/variations'
import { verdictOf, type WorkshopVerdict } from '../../src/lab/workshop/verdict'
import { exactly, required, rounded, runParts, timed, type Part } from './runner'

/**
 * `npm run bench:workshop -- [speed] [mistakes] [mutants] [correct] [SEEDS]` runs those parts, or all. SEEDS is for
 * `correct`, and 5,000 by default. Times are processor time.
 */
const args = process.argv.slice(2)
const seedCount = Number(args.find((arg) => /^\d+$/.test(arg)) ?? 5000)

function judge(
  code: string,
  stage: Stage,
  seeds: number,
): readonly [WorkshopVerdict, seconds: number] {
  return timed(() => verdictOf(runCode(code, stage, seeds)))
}

const swaps = [
  [' === ', ' !== '],
  [' !== ', ' === '],
  [' && ', ' || '],
  [' || ', ' && '],
  [' >= ', ' > '],
  [' > ', ' >= '],
  [' < ', ' <= '],
  [' + 1', ''],
  [' - 1', ''],
  ['Math.max', 'Math.min'],
  ['Math.min', 'Math.max'],
] as const

/** Our Raft with one operator swapped, or one statement of a function deleted. */
function mutants(): readonly { readonly change: string; readonly code: string }[] {
  const lines = correctRaft.split('\n')
  return lines.flatMap((line, at) => {
    if (line.trim().startsWith('//')) return []
    const isStatement = /^ +(?!const|for \(.*peers\)$)\w.*[^{,]$/.test(line)
    const changed = swaps
      .filter(([from]) => line.includes(from))
      .map(([from, to]) => line.replace(from, to))
    return [...changed, ...(isStatement ? [';'] : [])].map((text) => ({
      change: `line ${at + 1}: ${text === ';' ? `without ${line.trim()}` : text.trim()}`,
      code: lines.with(at, text).join('\n'),
    }))
  })
}

const parts: Readonly<Record<string, Part>> = {
  *speed() {
    const [verdict, seconds] = judge(correctRaft, 4, 1000)
    yield `${Math.round(1000 / seconds)} runs a second. ${verdict.text}`
  },
  *mistakes() {
    const caught: { readonly seconds: number; readonly moves: number }[] = []
    for (const { name, code, stage } of mistakes) {
      const [verdict, seconds] = judge(code, stage, 500)
      const isCaught = verdict.result === 'failed'
      if (isCaught) caught.push({ seconds, moves: verdict.moves })
      const found = isCaught ? `${verdict.rule}, ${verdict.moves} moves` : verdict.title
      yield `${name}: ${found}, ${rounded(seconds)} s`
    }
    const seconds = rounded(median(caught.map((each) => each.seconds)))
    const moves = median(caught.map((each) => each.moves))
    yield `${caught.length} of ${mistakes.length} caught. Median: ${seconds} s, ${moves} moves.`
  },
  *mutants() {
    const counts = { mutants: 0, failed: 0, stuck: 0, explained: 0 }
    for (const { change, code } of mutants()) {
      const [verdict] = judge(code, 4, 200)
      const isStuck = verdict.result === 'failed' && verdict.rule === 'no-progress'
      counts.mutants++
      if (verdict.result !== 'passed') counts.failed++
      if (isStuck) counts.stuck++
      if (isStuck && !verdict.text.startsWith('After ')) counts.explained++
      if (isStuck || verdict.result === 'passed')
        yield `${change}\n    ${isStuck ? verdict.text : 'survives'}`
    }
    yield JSON.stringify(counts)
  },
  *correct() {
    for (const { name, code } of correctRafts) {
      const [verdict, seconds] = judge(code, 4, seedCount)
      yield `${name} (${rounded(seconds)} s): ${verdict.title}. ${verdict.text}`
      yield required(exactly(name, verdict.result, 'passed'))
    }
  },
}

const words = args.filter((arg) => Object.hasOwn(parts, arg))
await runParts(parts, words)
