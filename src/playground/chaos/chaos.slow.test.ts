import { describe, expect, it } from 'vitest'

import { allRules, defaultRaftOptions, fromMs } from '../../core/raft/index'
import { newWorld } from '../../core/world/new-world'
import { plainHeader } from '../../core/world/testing/header'
import { storyOf } from '../story/story'
import { simulateChaos as simulate, usualChaos as usual } from '../testing/simulated-chaos'
import { runChaos } from './run-chaos'
import { chaosLink, chaosSettings, parseChaosLink } from './settings'
import { verdictOf, type Evidence } from './verdict'
import { pagePorts } from '../../runtime/cluster/page-ports'

const empty = newWorld(plainHeader)
/** `CHAOS_SEEDS=10` runs ten. */
const seeds = Array.from({ length: Number(process.env['CHAOS_SEEDS'] ?? 1) }, (_, i) => i + 1)

describe('a chaos run', () => {
  it.each(seeds)('passes with seed %i, after every kind of fault', async (seed) => {
    const { result, world, cluster } = await simulate({ seed })
    expect(result.verdict, result.reason).toBe('pass')
    const story = storyOf(cluster.state().branches.at(-1)?.timeline ?? expect.unreachable())
    expect(story.map(({ kind }) => kind).join(' ')).not.toContain('load load')
    const commits = result.samples.reduce((sum, each) => sum + each.commitsPerSecond * 0.4, 0)
    expect(commits / world.committed.index).toBeGreaterThan(0.9)
    expect(commits / world.committed.index).toBeLessThan(1.1)
    expect(new Set(result.faults.map(({ kind }) => kind)).size).toBe(6)
    expect(Object.values(world.clients).map(({ nextSerial }) => nextSerial > 30)).toEqual([
      true,
      true,
      true,
    ])
    expect(Object.values(world.servers).some(({ incarnation }) => incarnation > 1)).toBe(true)
    expect(result.faults.find(({ kind }) => kind === 'minority')?.latencyMs).toBeGreaterThan(1000)
  })

  it.each(seeds)('fails with seed %i when majorityCommits is off', async (seed) => {
    const { result, world } = await simulate({
      seed,
      rules: { ...allRules, majorityCommits: false },
    })
    expect(result).toMatchObject({ verdict: 'fail', event: expect.any(Number) })
    expect(world.links.cuts).toEqual([])
  })

  it('fails on stale local reads, which break no invariant', async () => {
    const options = { ...usual.options, reads: 'local' } as const
    // Not every run has a read at a server that is behind.
    let { result, cluster } = await simulate({ servers: 3, seed: 1, options })
    for (let seed = 2; seed <= 10 && result.verdict === 'pass'; seed++)
      ({ result, cluster } = await simulate({ servers: 3, seed, options }))
    expect(result.verdict).toBe('fail')
    expect((await cluster.verify()).violations).toEqual([])
  })

  it('names the write that a read has missed', async () => {
    const seen = (value: string | null) =>
      ({ type: 'outcome', outcome: { type: 'ok', value } }) as const
    const cas = { type: 'cas', key: 'x', expected: null, value: '9' } as const
    const get = { type: 'get', key: 'x' } as const
    const { result } = await simulate({ servers: 1, faults: 1 }, undefined, [
      { client: 'C1', operation: cas, invokedAt: 1, response: { at: 2, seen: seen('9') } },
      { client: 'C2', operation: get, invokedAt: 3, response: { at: 4, seen: seen(null) } },
    ])
    expect(result.reason).toBe(
      'C2 read x as absent after C1 was told that “set x=9 if it is absent” is done.',
    )
  })

  it('finds every kind of fault for a single server', async () => {
    expect((await simulate({ servers: 1 })).result.verdict).toBe('pass')
  })

  it('does not pass if nothing was acknowledged', async () => {
    const never = { electionTimeoutMin: fromMs(59_000), electionTimeoutMax: fromMs(60_000) }
    const { result } = await simulate({ faults: 1, options: { ...usual.options, ...never } })
    expect(result).toMatchObject({ verdict: 'unknown', acknowledged: 0 })
    expect(result.reason).toContain('No write was acknowledged')
  })

  it('does not fork while the past is shown, and heals when it is stopped there', async () => {
    let ticks = 0
    const { result, cluster, speeds } = await simulate({}, async ({ phase, stop }, debug) => {
      if (phase === 'fault' && ++ticks === 5) await debug.goTo(20)
      if (ticks === 30) stop()
    })
    expect(result).toMatchObject({ verdict: 'pass', faults: { length: 1 } })
    expect(cluster.state().branches.map(({ name }) => name)).toEqual(['main', 'chaos 1'])
    expect(speeds).toEqual([1, 0.1])
  })

  it('refuses a second run, and leaves the own cluster alone when the user returns to it', async () => {
    const { result, world, speeds } = await simulate({}, async ({ phase }, debug, store) => {
      if (phase !== 'fault') return
      await expect(runChaos(debug, usual, store, pagePorts)).rejects.toThrow('already running')
      await debug.backToOwn()
    })
    expect(result).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringContaining('was left'),
    })
    expect(world.links).toEqual(empty.links)
    expect(speeds).toEqual([1, 0.1])
  })
})

it.each<[Partial<Evidence>, string]>([
  [{}, 'pass'],
  [{ wrongAppend: 'S1 lacks it.' }, 'fail'],
  [{ faults: 0 }, 'unknown'],
  [{ hasRecovered: false }, 'unknown'],
  [{ answers: { wrong: [], unknown: 'Too long.' } }, 'unknown'],
  [{ audit: { violations: [], divergence: 'S1 differs.' } }, 'unknown'],
])('the verdict on %j is %s', (change, verdict) => {
  const checks = {
    audit: { violations: [], divergence: null },
    answers: { wrong: [], unknown: null },
  }
  const good = { ...checks, wrongAppend: null, written: 1, faults: 1, hasRecovered: true }
  expect(verdictOf({ ...good, ...change }).verdict).toBe(verdict)
})

describe('settings', () => {
  it('fit in a link, even with every rule off', () => {
    const off = Object.fromEntries(Object.keys(allRules).map((name) => [name, false]))
    const options = { ...usual.options, reads: 'lease', maxEntries: 3 } as const
    const settings = { ...usual, options, rules: { ...allRules, ...off } }
    expect(parseChaosLink(chaosLink(settings), empty)).toEqual(settings)
    expect(chaosLink(settings).length).toBeLessThan(2000)
    expect(Object.keys(defaultRaftOptions).filter((name) => name in allRules)).toEqual([])
  })

  it('ignore the fields that a newsletter adds to a link', () => {
    const settings = parseChaosLink('#/chaos?seed=7&utm_source=x&fbclid=y', empty)
    expect(settings).toEqual(parseChaosLink('#/chaos?seed=7', empty))
  })

  it.each([
    ['servers=5&fau', 'has no seed'],
    ['seed=x', '“seed” must be a whole number'],
    ['seed=1&servers=10', 'from 1 to 9'],
    ['seed=1&faults=61', 'from 1 to 60'],
    ['seed=1&majorityCommits=0', 'true or false'],
    ['seed=1&prevote=true', 'preVote'],
    ['seed=1&electionTimeoutMin=9000000', 'timeout'],
  ])('refuse the link %s', (query, sentence) => {
    expect(() => parseChaosLink(`#/chaos?${query}`, empty)).toThrow(sentence)
  })

  it.each([7, null, { sead: 1 }, { seed: 1.5 }])('refuse the options %j', (options) => {
    expect(() => chaosSettings(empty, options as never)).toThrow('seed')
  })
})
