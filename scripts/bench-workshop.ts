import type { Stage } from '../src/workshop/protocol'
import { correctRaft } from '../src/workshop/stages'
import { runCode } from '../src/workshop/testing/run-code'
import { correctRafts, mistakes } from '../src/workshop/testing/variations'
import { verdictOf } from '../src/workshop/verdict'

/**
 * `npm run bench:workshop -- [speed] [mistakes] [mutants] [correct] [SEEDS]` runs those parts, or all. SEEDS is for
 * `correct`, and 5,000 by default. Times are processor time.
 */
const args = process.argv.slice(2)
const seedCount = Number(args.find((arg) => /^\d+$/.test(arg)) ?? 5000)

function timed(code: string, stage: Stage, seeds: number) {
  const before = process.cpuUsage()
  const verdict = verdictOf(runCode(code, stage, seeds))
  const { user, system } = process.cpuUsage(before)
  return { verdict, seconds: (user + system) / 1e6 }
}

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN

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

const parts: Readonly<Record<string, () => void>> = {
  speed() {
    const { verdict, seconds } = timed(correctRaft, 4, 1000)
    console.log(`${Math.round(1000 / seconds)} runs a second. ${verdict.text}`)
  },
  mistakes() {
    const caught = mistakes.flatMap(({ name, code, stage }) => {
      const { verdict, seconds } = timed(code, stage, 500)
      const found =
        verdict.result === 'failed' ? `${verdict.rule}, ${verdict.moves} moves` : verdict.title
      console.log(`${name}: ${found}, ${seconds.toFixed(2)} s`)
      return verdict.result === 'failed' ? [{ seconds, moves: verdict.moves }] : []
    })
    const [seconds, moves] = [
      median(caught.map((each) => each.seconds)),
      median(caught.map((each) => each.moves)),
    ]
    console.log(
      `${caught.length} of ${mistakes.length} caught. Median: ${seconds.toFixed(2)} s, ${moves} moves.`,
    )
  },
  mutants() {
    const counts = { mutants: 0, failed: 0, stuck: 0, explained: 0 }
    for (const { change, code } of mutants()) {
      const { verdict } = timed(code, 4, 200)
      const isStuck = verdict.result === 'failed' && verdict.rule === 'no-progress'
      counts.mutants++
      if (verdict.result !== 'passed') counts.failed++
      if (isStuck) counts.stuck++
      if (isStuck && !verdict.text.startsWith('After ')) counts.explained++
      if (isStuck || verdict.result === 'passed')
        console.log(`${change}\n    ${isStuck ? verdict.text : 'survives'}`)
    }
    console.log(counts)
  },
  correct() {
    for (const { name, code } of correctRafts) {
      const { verdict, seconds } = timed(code, 4, seedCount)
      console.log(`${name} (${seconds.toFixed(0)} s): ${verdict.title}. ${verdict.text}`)
      if (verdict.result !== 'passed') process.exitCode = 1
    }
  },
}

const chosen = args.filter((arg) => arg in parts)
for (const name of chosen.length > 0 ? chosen : Object.keys(parts)) parts[name]?.()
