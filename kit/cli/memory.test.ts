import { afterEach, describe, expect, it, vi } from 'vitest'

import { replicated, type TraceBuilder } from '../../src/lab/judge/traces/testing/trace-builder'
import { traceLimits } from '../../src/lab/judge/traces/trace'
import { heap, isHeapFull, oldGenerationLimit } from './memory'
import { cli, tempFolder } from './testing/cli'

const { file } = tempFolder()
const remedy =
  "needs more memory than Node's heap of 1 MB. NODE_OPTIONS=--max-old-space-size=2 gives"

/** A heap of 1 MB, of which these shares are in use: the first at first, and the next after each collection. */
function smallHeap(...shares: number[]): void {
  vi.spyOn(heap, 'capacity').mockReturnValue(2 ** 20)
  vi.spyOn(heap, 'used').mockImplementation(() => (shares[0] ?? 0) * 2 ** 20)
  vi.spyOn(heap, 'collectGarbage').mockImplementation(() => {
    if (shares.length > 1) shares.shift()
  })
}

afterEach(() => vi.restoreAllMocks())

function withClient(trace: TraceBuilder): TraceBuilder {
  trace.send('c1', 'a', { type: 'write', msg_id: 1, key: 0, value: 1 })
  trace.send('a', 'c1', { type: 'write_ok', in_reply_to: 1 })
  return trace
}

function writes(count: number, keyOf: (at: number) => number): string {
  const rows = (at: number) => `0 :invoke :write [${keyOf(at)} 1]\n0 :ok :write [${keyOf(at)} 1]\n`
  return Array.from({ length: count }, (_, at) => rows(at)).join('')
}

it('measures the real heap, and can collect its garbage', () => {
  const garbage = [Array.from({ length: 2_000_000 }, (_, at) => at)]
  const before = heap.used()
  garbage.pop()
  heap.collectGarbage()
  expect(heap.used()).toBeLessThan(before - 4e6)
  expect(isHeapFull()).toBe(false)
})

// The limits are those that Node reports on a machine with 24 GB. The last one is that of a small machine.
it.each([
  { node: 20, flags: '', limit: 4144, old: 4096 },
  { node: 22, flags: '', limit: 4144, old: 4096 },
  { node: 24, flags: '', limit: 4288, old: 4096 },
  { node: 24, flags: '--max-old-space-size=64', limit: 256, old: 64 },
  { node: 24, flags: '--max-old-space-size=900 --max_old_space_size=64', limit: 256, old: 64 },
  { node: 24, flags: '--max-old-space-size-percentage=1', limit: 433, old: 241 },
  { node: 20, flags: '--max-semi-space-size=100', limit: 4480, old: 4096 },
  { node: 24, flags: '', limit: 560, old: 512 },
])(
  'Node $node with $flags and $limit MB has $old MB of old generation',
  ({ node, flags, limit, old }) => {
    const runtime = { heapLimit: limit * 2 ** 20, flags, nodeVersion: node }
    expect(oldGenerationLimit(runtime)).toBe(old * 2 ** 20)
  },
)

it('no count is below its limit in version 0.2.0', () => {
  const released = { lineLength: 16e6, servers: 100, messages: 2e6, entries: 2e6 }
  expect(Object.keys(traceLimits)).toEqual(Object.keys(released))
  for (const [name, limit] of Object.entries(traceLimits))
    expect(limit).toBeGreaterThanOrEqual(Reflect.get(released, name))
})

describe('judge', () => {
  it('refuses a trace that fills the heap, with the line and the remedy', async () => {
    smallHeap(0.9)
    const { exitCode, stderr } = await cli('judge', file('full.jsonl', replicated().text()))
    expect(exitCode).toBe(2)
    expect(stderr).toMatch(/Line \d+: The run up to here needs more memory/)
    expect(stderr).toContain(remedy)
  })

  it('does not count garbage', async () => {
    smallHeap(0.9, 0.1)
    expect((await cli('judge', file('garbage.jsonl', replicated().text()))).exitCode).toBe(0)
  })

  // The decoder holds back the last 4 kB, so the padding puts the client into the first piece.
  const padding = `${' '.repeat(5000)}\n`

  it("does not pass a trace whose clients' history it had to drop", async () => {
    const path = file('clients.jsonl', withClient(replicated()).text() + padding)
    expect((await cli('judge', path)).exitCode).toBe(0)
    smallHeap(0.9, 0.9, 0.1)
    const { exitCode, stdout } = await cli('judge', path)
    expect(exitCode).toBe(2)
    expect(stdout).toContain(`Not known: the clients' history ${remedy}`)
  })

  it("still finds a forbidden message without the clients' history", async () => {
    const trace = withClient(replicated())
    trace.grant(trace.stand('c', 'b', 1))
    smallHeap(0.9, 0.9, 0.1)
    const { exitCode, stdout } = await cli('judge', file('votes.jsonl', trace.text() + padding))
    expect(exitCode).toBe(1)
    expect(stdout).toContain('two-votes')
    expect(stdout).toContain(remedy)
  })
})

describe('check', () => {
  it('refuses a file that fills the heap while it is read', async () => {
    smallHeap(0.9)
    const { exitCode, stderr } = await cli(
      'check',
      file(
        'full.txt',
        writes(1, () => 0),
      ),
    )
    expect(exitCode).toBe(2)
    expect(stderr).toContain(`This file ${remedy}`)
  })

  it('refuses a key whose search would not fit, but takes as many operations on many keys', async () => {
    smallHeap(0.7)
    const oneKey = await cli(
      'check',
      file(
        'one-key.txt',
        writes(1000, () => 0),
      ),
    )
    expect(oneKey).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(remedy) })
    const manyKeys = await cli(
      'check',
      file(
        'many-keys.txt',
        writes(1000, (at) => at % 10) + '\n0 :invoke :read [10 nil]\n0 :ok :read [10 nil]',
      ),
    )
    expect(manyKeys.exitCode).toBe(0)
  })
})
