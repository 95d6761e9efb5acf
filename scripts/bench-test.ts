import { spawn } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'

import { type Edit, edited } from '../src/workshop/exercise-rafts'
import { correctRaft } from '../src/workshop/stages'
import { mistakes } from '../src/workshop/testing/variations'

/**
 * `npm run bench:test -- [NAME…]` runs the packaged `test` on the example node with each typical mistake, or with those
 * that are named. The runs mostly wait, so the seeds of one mistake run at the same time.
 */
const names = process.argv.slice(2)
const seeds = [1, 2, 3, 4, 5]
const allFaults = ['--faults', 'reorder,loss,partition,pause,duplicate,restart']
const folder = mkdtempSync(join(tmpdir(), 'bench-test-'))

/** The workshop's version of this mistake knows only one key, and not Maelstrom's answers. */
const readsLocally: readonly Edit[] = [
  ['let role', 'const values = new Map()\nlet role'],
  [
    'waiting.delete(lastApplied)',
    'waiting.delete(lastApplied)\n  if (/^(write|cas)_ok$/.test(result.type)) values.set(command.key, command.to ?? command.value)',
  ],
  [
    'return false\n',
    "return false\n  if (command.type === 'read' && values.has(command.key)) return send(command.client, { id: command.id, result: { type: 'read_ok', value: values.get(command.key) } })\n",
  ],
]

interface Outcome {
  readonly result: string
  readonly reason: string
  readonly warnings: readonly string[]
  readonly traffic: { readonly rule: string | null }
}

async function runTest(flags: readonly string[]): Promise<Outcome & { readonly seconds: number }> {
  const began = performance.now()
  const node = [process.execPath, 'examples/maelstrom-node/node.mjs', join(folder, 'raft.js')]
  const command = ['package/cli.js', 'test', '--json', '--no-snapshots', '--out', folder]
  const { stdout } = spawn(process.execPath, [...command, ...flags, '--', ...node], {
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  const outcome = (await json(stdout)) as Outcome
  return { ...outcome, seconds: Math.round((performance.now() - began) / 1000) }
}

async function measure(
  name: string,
  edits: readonly Edit[],
  flags: readonly string[],
): Promise<void> {
  if (names.length > 0 && !names.includes(name)) return
  writeFileSync(join(folder, 'raft.js'), edited(correctRaft, ...edits))
  const runs = await Promise.all(seeds.map((seed) => runTest([...flags, '--seed', String(seed)])))
  console.log(`${name} ${flags.join(' ')} (load ${loadavg()[0]?.toFixed(1)})`)
  for (const { result, seconds, traffic, reason, warnings } of runs)
    console.log(
      `  ${result} in ${seconds} s, ${warnings.length} warnings: ${traffic.rule ?? reason.split('\n')[0]}`,
    )
}

for (const { name, stage, edits } of mistakes) {
  const needsAllFaults = stage === 4 || name === 'repeated vote counts'
  await measure(
    name,
    name === 'leader reads locally' ? readsLocally : edits,
    needsAllFaults ? allFaults : [],
  )
}
await measure('unchanged', [], [])
await measure('unchanged', [], allFaults)
rmSync(folder, { recursive: true })
