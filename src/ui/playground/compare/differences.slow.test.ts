import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import { describeStep } from '../../../core/explain/sentences'
import { toldCluster } from '../../../runtime/cluster/testing/told-cluster'
import { drawnRun } from '../../../playground/testing/drawn-run'
import { s1 } from '../../../core/server/testing/servers'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { plainHeader } from '../../../core/world/testing/header'
import { sampleChange } from '../../../core/world/testing/sample-change'
import { serverView } from '../../parts/server/server-view'
import { compare, maxCompared, commonPairs, type ComparedRow, type Comparison } from './differences'
import { contentOf, describeContent } from './differences-content'
import { stateDifferences } from './differences-state'

/** A random run with load and faults. Runs with different seeds have few events in common, in any order. */
function stepsOf(seed: number, most: number): readonly RecordedStep[] {
  const known = runs.get(seed) ?? drawnRun(seed).map(({ step }) => step)
  runs.set(seed, known)
  return known.slice(0, most)
}

const runs = new Map<number, readonly RecordedStep[]>()

function lanesOf(steps: readonly RecordedStep[], counted: ReadonlySet<RecordedStep>) {
  const lanes: Record<string, number[]> = {}
  for (const step of steps) {
    const content = contentOf(step)
    if (content === null || !counted.has(step)) continue
    ;(lanes[content.lane] ??= []).push(step.event)
  }
  return lanes
}

const left = ({ rows }: Comparison) => rows.flatMap((row) => ('a' in row ? [row.a] : []))
const right = ({ rows }: Comparison) => rows.flatMap((row) => ('b' in row ? [row.b] : []))

function words(row: ComparedRow, isMirrored: boolean): string {
  const a = 'a' in row ? row.a.event : 0
  const b = 'b' in row ? row.b.event : 0
  return isMirrored ? `${b} ${a}` : `${a} ${b}`
}

describe('two branches beside each other', () => {
  it.each([1, 2, 3, 4])('each event of either is there once, lane by lane in order: seed %i', (seed) => {
    const [a, b] = [stepsOf(seed, 900), stepsOf(seed + 10, 700)]
    const compared = compare(a, b)
    const sides = [[a, left(compared)], [b, right(compared)]] as const
    for (const [steps, shown] of sides) {
      const counted = steps.filter((step) => contentOf(step) !== null)
      expect(shown).toHaveLength(counted.length)
      expect(lanesOf(shown, new Set(shown))).toEqual(lanesOf(steps, new Set(counted)))
    }
    for (const row of compared.rows) {
      if (row.type === 'both') expect(contentOf(row.a)).toEqual(contentOf(row.b))
      if (row.type !== 'differs') continue
      const [one, other] = [contentOf(row.a), contentOf(row.b)]
      expect([one?.lane, one?.kind]).toEqual([other?.lane, other?.kind])
      expect(one?.text).not.toBe(other?.text)
    }
  }) // prettier-ignore

  it.each([1, 2, 3, 4])('the other way round is the same the other way round: seed %i', (seed) => {
    const [a, b] = [stepsOf(seed, 900), stepsOf(seed + 10, 700)]
    const there = compare(a, b).rows.map((row) => words(row, false))
    const back = compare(b, a).rows.map((row) => words(row, true))
    expect(back.toSorted()).toEqual(there.toSorted())
  })

  it.each([1, 2, 3])('a branch beside itself has no differences: seed %i', (seed) => {
    const a = stepsOf(seed, 1500)
    const { rows, counts } = compare(a, a)
    expect(rows.filter(({ type }) => type !== 'both')).toEqual([])
    expect(counts).toMatchObject({ differs: 0, onlyA: 0, onlyB: 0 })
    const world = a.at(-1)?.applied.world
    if (world === undefined) throw new Error('a run has events')
    expect(stateDifferences(world, world).every(({ isSame }) => isSame)).toBe(true)
  })

  it('what was left out of one is only in the other', () => {
    const a = stepsOf(5, 800).filter((step) => contentOf(step) !== null)
    const gone = new Set([7, 100, 101, 300, 355].map((place) => a[place]))
    const { rows } = compare(a, a.filter((step) => !gone.has(step)))
    const only = rows.filter(({ type }) => type !== 'both')
    // If an event is missing among equal neighbours, any of them may be reported.
    const contents = only.map((row) => ('a' in row ? contentOf(row.a) : null))
    expect(contents).toEqual([...gone].map((step) => step && contentOf(step)))
  }) // prettier-ignore

  it('says where it stops', () => {
    const a = stepsOf(2, 700).filter((step) => contentOf(step) !== null)
    const long = Array.from({ length: 6 }, () => a).flat()
    expect(long.length).toBeGreaterThan(maxCompared)
    const { rows, isCut } = compare(long, a.slice(0, 10))
    expect(isCut).toEqual({ a: true, b: false })
    expect(rows).toHaveLength(maxCompared)
  })
})

it('a write that somebody had land is an event; one that landed by itself is none', async () => {
  const landed = async (disk: 'auto' | 'hand') => {
    const { ask, steps } = toldCluster(plainHeader)
    await ask({ type: 'setDisk', disk })
    await ask({ type: 'timeout', server: s1, timer: 'election' })
    if (disk === 'hand') await ask({ type: 'complete', server: s1 })
    const writes = steps.map(({ step }) => step).filter(isOfWrite)
    expect(writes.length).toBeGreaterThan(0)
    return writes.map(contentOf)
  }
  expect(await landed('auto')).not.toContainEqual(expect.objectContaining({ kind: 'stored' }))
  expect(await landed('hand')).toContainEqual(expect.objectContaining({ kind: 'stored' }))
})

it('a timer that is fired by hand is the same event as one that runs out', async () => {
  const timedOut = async (ms: number) => {
    const { ask, steps } = toldCluster(plainHeader)
    await ask({ type: 'advance', ms })
    await ask({ type: 'timeout', server: s1, timer: 'election' })
    const own = steps.find(({ step }) => step.applied.decisions[0]?.type === 'timedOut')
    return contentOf(own?.step ?? expect.unreachable())
  }
  expect(await timedOut(1)).toEqual(await timedOut(400))
})

function isOfWrite({ record }: RecordedStep): boolean {
  return record.type === 'step' && record.inputs.some(({ type }) => type === 'stored')
}

const few = fc.array(fc.constantFrom('a', 'b', 'c', 'd'), { maxLength: 40 })

/** The length of the longest common subsequence, calculated recursively. */
function lengthOf(
  a: readonly string[],
  b: readonly string[],
  known = new Map<string, number>(),
): number {
  const key = `${a.length} ${b.length}`
  const before = known.get(key)
  if (before !== undefined) return before
  const [one, other] = [a[0], b[0]]
  if (one === undefined || other === undefined) return 0
  const rest = Math.max(lengthOf(a.slice(1), b, known), lengthOf(a, b.slice(1), known))
  const length = one === other ? Math.max(rest, lengthOf(a.slice(1), b.slice(1), known) + 1) : rest
  known.set(key, length)
  return length
}

describe('what two lists have in common', () => {
  it.each([
    { a: 'abc', b: 'abc', pairs: '00 11 22', why: 'all of it' },
    { a: 'abc', b: 'xyz', pairs: '', why: 'nothing' },
    { a: 'abcd', b: 'acd', pairs: '00 21 32', why: 'what is left when one is missing' },
    { a: 'axbyc', b: 'abc', pairs: '00 21 42', why: 'what stands between others' },
    { a: 'xab', b: 'aby', pairs: '10 21', why: 'neither the beginning nor the end' },
  ])('$why', ({ a, b, pairs }) => {
    expect(
      commonPairs(a.split(''), b.split(''))
        .map(([i, j]) => `${i}${j}`)
        .join(' '),
    ).toBe(pairs)
  })

  it('is in order, equal, and as long as can be', async () => {
    await fc.assert(
      fc.property(few, few, (a, b) => {
        const pairs = commonPairs(a, b)
        pairs.forEach(([i, j], k) => {
          expect(a[i]).toBe(b[j])
          const [lastI, lastJ] = pairs[k - 1] ?? [-1, -1]
          expect(i).toBeGreaterThan(lastI)
          expect(j).toBeGreaterThan(lastJ)
        })
        expect(pairs).toHaveLength(lengthOf(a, b))
      }),
    )
  })

  it('is the same the other way round', async () => {
    await fc.assert(
      fc.property(few, few, (a, b) => {
        expect(commonPairs(b, a)).toEqual(commonPairs(a, b).map(([i, j]) => [j, i]))
      }),
    )
  })

  it('of a list and itself is all of it', async () => {
    await fc.assert(
      fc.property(few, (a) => {
        expect(commonPairs(a, a)).toEqual(a.map((_, i) => [i, i]))
      }),
    )
  })
})

it('calls a learner a learner', () => {
  const sample = sampleChange()
  const [leader, behind] = ['S1', 'S6'].map((name) =>
    Object.values(sample.servers).find(({ id }) => id === name),
  )
  if (!leader?.server || !behind?.server) throw new Error('S1 and S6 must run')
  // S6 has caught up, so its own log makes it a learner.
  const { log, configurations } = leader.server.raft
  const server = { ...behind.server, raft: { ...behind.server.raft, log, configurations } }
  const world = { ...sample, servers: { ...sample.servers, [behind.id]: { ...behind, server } } }
  const roles = stateDifferences(world, world)
    .filter(({ server }) => serverView(world, server)?.role === 'learner')
    .map(({ fields }) => fields.a.role)
  expect(roles).toEqual(['learner'])
})

it('does not describe an event by a write that the comparison ignores', () => {
  const isAboutWrite = (text: string) => /has write \d+ on its disk/u.test(text)
  const steps = [1, 2, 3]
    .flatMap((seed) => stepsOf(seed, 2000))
    .filter((step) => contentOf(step) !== null && isAboutWrite(describeStep(step)))
  expect(steps.length).toBeGreaterThan(0)
  expect(steps.map(describeContent).filter(isAboutWrite)).toEqual([])
})
