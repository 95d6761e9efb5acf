import { spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { availableParallelism, loadavg } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'

import { type Edit, edited } from '../../src/lab/workshop/exercise-rafts'
import { correctRaft } from '../../src/lab/workshop/stages'
import { mistakes } from '../../src/lab/workshop/testing/variations'
import { temporaryFolder } from '../install.mjs'
import { runParts } from './runner'

/**
 * `npm run bench:test -- [NAME…]` runs the packaged `test` on the example node with each typical mistake, or with those
 * that are named. There is one run at a time for each core, because a crowded machine changes the nodes' timing.
 */
const names = process.argv.slice(2)
const seeds = [1, 2, 3, 4, 5]
const allFaults = ['--faults', 'reorder,loss,partition,pause,duplicate,restart']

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

interface Variant {
  readonly name: string
  readonly edits: readonly Edit[]
  readonly flags: readonly string[]
}

/** Prints one line for the run. */
async function runTest({ name, edits, flags }: Variant, seed: number): Promise<void> {
  const out = temporaryFolder()
  const source = join(out, 'raft.js')
  writeFileSync(source, edited(correctRaft, ...edits))
  const node = [process.execPath, 'examples/maelstrom-node/node.mjs', source]
  const command = ['package/cli.js', 'test', '--json', '--no-snapshots', '--out', out]
  const options = [...flags, '--seed', String(seed)]
  const began = performance.now()
  const { stdout } = spawn(process.execPath, [...command, ...options, '--', ...node], {
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  const { result, traffic, reason, warnings } = (await json(stdout)) as Outcome
  const seconds = Math.round((performance.now() - began) / 1000)
  const columns = [
    name,
    options.join(' '),
    result,
    `${seconds} s`,
    `${warnings.length} warnings`,
    `load ${loadavg()[0]?.toFixed(1)}`,
    traffic.rule ?? reason.split('\n')[0],
  ]
  console.log(columns.join('\t'))
}

const variants: readonly Variant[] = [
  ...mistakes.map(({ name, stage, edits }) => ({
    name,
    edits: name === 'leader reads locally' ? readsLocally : edits,
    flags: stage === 4 || name === 'repeated vote counts' ? allFaults : [],
  })),
  { name: 'unchanged', edits: [], flags: [] },
  { name: 'unchanged', edits: [], flags: allFaults },
]
const queue = variants
  .filter(({ name }) => names.length === 0 || names.includes(name))
  .flatMap((variant) => seeds.map((seed) => ({ variant, seed })))
  .values()

async function workThroughQueue(): Promise<void> {
  for (const { variant, seed } of queue) await runTest(variant, seed)
}

await runParts({
  async test() {
    await Promise.all(Array.from({ length: availableParallelism() }, workThroughQueue))
    return []
  },
})
