import { createHash } from 'node:crypto'

import { describe, expect, it } from 'vitest'

import { RequestError } from '../../core/lib/request-error'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { queueOf } from '../../runtime/cluster/paused'
import { drawLively } from '../../runtime/cluster/testing/lively-requests'
import { recordingOf, toldCluster } from '../../runtime/cluster/testing/told-cluster'
import { drawInteger, randomFrom } from '../../core/lib/random'
import { looksOf } from '../../runtime/scenario/from-run/from-run-expect'
import { scenarioOf } from '../../runtime/scenario/from-run/run-from'
import { parseScenario, statementParsers } from '../../runtime/scenario/language/parse'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { startScenario } from '../../runtime/scenario/run/start-scenario'
import { s1, s2, s3 } from '../../core/server/testing/servers'
import type { Request } from '../../core/world/request'
import { plainHeader } from '../../core/world/testing/header'
import type { World } from '../../core/world/world'
import { openDebugger } from '../debug/open-debugger'
import { linkedRun } from '../testing/linked-run'
import { writtenRun } from './written-run'

const looks = (world: World) => looksOf(world).map((look) => Object.fromEntries(look))
const noBreath = async () => {}

async function rerun(text: string): Promise<World> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(`${JSON.stringify(parsed.errors)}\n${text}`)
  const cluster = openSimulatedCluster(scenarioHeader)
  const running = startScenario(parsed.scenario, cluster)
  for (const line of parsed.scenario.lines) expect((await running.take(line)).failures).toEqual([])
  return running.world()
}

const disk = { type: 'disk', delayMs: 0, isFull: true } as const

/** Random actions that the scenario language can express. */
async function live(seed: number) {
  const lived = toldCluster({ ...plainHeader, seed })
  let random = randomFrom(seed)
  for (let i = 0; i < 160; i++) {
    const drawn = drawLively(lived.world(), random)
    random = drawn.random
    if (isSayable(drawn.request)) await lived.ask(drawn.request)
    const { integer, state } = drawInteger(random, 0, 99)
    random = state
    if (integer < 3) await lived.ask({ ...disk, server: [s1, s2, s3][integer] ?? s1 })
  }
  return lived
}

/** Some of the random requests are refused. */
async function unlessRefused(asked: Promise<unknown>): Promise<void> {
  try {
    await asked
  } catch (error) {
    if (!(error instanceof RequestError)) throw error
  }
}

function isSayable(request: Request): boolean {
  switch (request.type) {
    case 'link':
      return false
    default:
      return true
  }
}

it('says that a slow disk has no line', async () => {
  const { first, steps, ask } = toldCluster(plainHeader)
  await ask({ type: 'disk', server: s1, delayMs: 40, isFull: false })
  const recorded = recordingOf(
    first,
    steps.map(({ step }) => step),
  )
  expect((await scenarioOf(recorded)).notes).toEqual([
    'The disk of S1 was slow in the run. The writes of commands take no time.',
  ])
})

describe('what a person did at random, written down', () => {
  const seeds = Array.from({ length: 25 }, (_, seed) => ({ seed }))
  const lives = new Map<number, ReturnType<typeof writtenLife>>()

  async function writtenLife(seed: number) {
    const { first, steps, world } = await live(seed)
    const written = await scenarioOf(
      recordingOf(
        first,
        steps.map(({ step }) => step),
      ),
    )
    return { ...written, world }
  }

  function lifeOf(seed: number) {
    const known = lives.get(seed) ?? writtenLife(seed)
    lives.set(seed, known)
    return known
  }

  it('has lines of every kind in it that a person can bring about', async () => {
    const texts = await Promise.all(seeds.map(async ({ seed }) => (await lifeOf(seed)).text))
    const lines = texts.join('').split('\n')
    const never = ['spare', 'seed', 'run', 'node', 'mark', 'fork', 'settle', 'part', 'release']
    const ofLessons =
      'title about source level minutes section pace say look ask right wrong goal lost par moves hint pick step show hide label skip order code suppose recording event'.split(
        ' ',
      )
    const words = new Set(lines.map((line) => line.split(' ')[0]))
    const missing = [...statementParsers.keys()].filter((word) => !words.has(word))
    expect(missing.filter((word) => ![...never, ...ofLessons].includes(word))).toEqual([])
    for (const kind of [
      /^crash .*lose=/,
      /^crash .*erase/,
      /^crash .*tear/,
      /^opt oneVotePerTerm=/,
    ])
      expect(lines.some((line) => kind.test(line))).toBe(true)
  })

  it.each(seeds)('comes to the same: life $seed', async ({ seed }) => {
    const { text, notes, world } = await lifeOf(seed)
    expect(notes).toEqual([])
    expect(text.split('\n').length).toBeGreaterThan(20)
    expect(looks(await rerun(text))).toEqual(looks(world()))
  })
})

describe('a branch of a branch, from moments with messages in flight', () => {
  it.each(Array.from({ length: 12 }, (_, seed) => ({ seed })))(
    'is written from where all began, and comes to the same: life $seed',
    async ({ seed }) => {
      const cluster = openDebugger(openSimulatedCluster({ ...plainHeader, seed }))
      let random = randomFrom(seed)
      let world: World | null = null
      const shown = () => world ?? expect.fail('a cluster tells its world at once')
      cluster.subscribe((event) => {
        if (event.type === 'world' || event.type === 'records') world = event.world
        if (event.type === 'moment') world = cluster.state().moment?.world ?? world
      })
      let inFlight = 0
      for (let branch = 0; branch < 3; branch++) {
        for (const server of [s1, s2])
          await unlessRefused(cluster.request({ type: 'timeout', server, timer: 'election' }))
        for (let i = 0; i < 30; i++) {
          const drawn = drawLively(shown(), random)
          random = drawn.random
          if (isSayable(drawn.request)) await unlessRefused(cluster.request(drawn.request))
        }
        // After all servers have started, at an event with messages in flight.
        for (let tries = 0; tries < 30; tries++) {
          const { state, integer } = drawInteger(random, 8, shown().count)
          random = state
          await cluster.goTo(integer)
          if (queueOf(shown()).length > 0) break
          await cluster.backToPresent()
        }
        inFlight += queueOf(shown()).length
        await unlessRefused(cluster.fork())
      }
      const { text, notes } = await writtenRun(cluster, noBreath)
      expect(notes).toEqual([])
      expect(looks(await rerun(text))).toEqual(looks(shown()))
      expect(inFlight).toBeGreaterThan(0)
      await cluster.close()
    },
  )
})

describe('the run that is shown', () => {
  const campaign = (server: typeof s1): Request => ({ type: 'timeout', server, timer: 'election' })

  it('is written up to its moment, with what its branch shares with others', async () => {
    const cluster = openDebugger(openSimulatedCluster(plainHeader))
    await cluster.request(campaign(s1))
    const event = cluster.state().branches[0]?.length ?? 0
    await cluster.request(campaign(s2))
    await cluster.goTo(event)
    const { text: early } = await writtenRun(cluster, noBreath)
    expect(early).toContain('\ntimeout S1')
    expect(early).not.toContain('\ntimeout S2')
    await cluster.fork()
    await cluster.request(campaign(s3))
    const { text } = await writtenRun(cluster, noBreath)
    expect(text).toContain('\ntimeout S1')
    expect(text).not.toContain('\ntimeout S2')
    expect(text).toContain('\ntimeout S3')
    await rerun(text)
    await cluster.close()
  })
})

it.each(['lossy', 'thawed-leader', 'stale-read', 'commit-before-promotion'])(
  'commands alone repeat the run %s',
  async (name) => {
    const { text, notes } = await scenarioOf(await linkedRun(name))
    expect(notes).toEqual([])
    expect(text).toMatch(/^expect leader=/mu)
  },
)

it.each([
  ['an ignored vote request is recorded late', 'late-vote-request'],
  ['a server takes a vote before it learns of a cut', 'vote-across-cut'],
  ['a server discards a message before it learns of the repair', 'cut-after-heal'],
  ['a leader takes a command and a timeout at once', 'command-with-heartbeat'],
  ['a leader commits just before it promotes a learner', 'commit-before-promotion'],
  ['a disk is full', 'snapshot-and-full-disk'],
])('a run on real servers comes to the same where %s', async (_, name) => {
  const run = await linkedRun(name)
  const end = run.steps.at(-1)?.applied.world ?? run.first
  expect(looks(await rerun((await scenarioOf(run)).text))).toEqual(looks(end))
})

it('ends the commands where a leader took several at once, though they would come to the same end', async () => {
  const run = await linkedRun('batches')
  const { text, notes } = await scenarioOf(run)
  expect(notes).toEqual([
    'The commands repeat the run up to event 594. Its recording has the rest.',
    'Commands can’t make S1 send the run’s next AppendEntries to S5.',
  ])
  expect(looks(await rerun(text))).toEqual(looks(run.steps.at(-1)?.applied.world ?? run.first))
})

it('carries the first part of a run that is too long for a scenario, and says so', async () => {
  const { first, steps, ask } = toldCluster(plainHeader)
  await ask({ type: 'crash', server: s2, fault: { type: 'flipBit', record: 0, bit: 1 } })
  for (let serial = 1; serial <= 400; serial++) {
    const value = createHash('shake256', { outputLength: 700 }).update(`${serial}`).digest('base64')
    await ask({ type: 'put', key: 'x', value, server: s1, mode: null, as: { client: 'A', serial } })
  }
  const all = steps.map(({ step }) => step)
  const { text, notes } = await scenarioOf(recordingOf(first, all))
  const [, last] = /goes on up to event (\d+)\. The rest is too long/u.exec(notes[0] ?? '') ?? []
  expect(Number(last)).toBeGreaterThan(100)
  expect((await rerun(text)).count).toBeGreaterThanOrEqual(Number(last))
})

it('ends the commands at the first state that they don’t reach, and names it', async () => {
  const { notes } = await scenarioOf(await linkedRun('late-vote-request'))
  expect(notes.at(-1)).toMatch(/^After event \d+ the run has S\d\.\w+=\w+, and commands don’t\.$/u)
})

it('writes a run without events as a scenario whose expectations hold', async () => {
  const run = await linkedRun('lossy')
  const { text } = await scenarioOf({ header: run.header, records: [], stood: [] })
  expect(looks(await rerun(text))).toEqual(looks(run.first))
})

it('carries the recording from a message that a server discarded just before it learned of the repair', async () => {
  const { notes } = await scenarioOf(await linkedRun('cut-after-heal'))
  expect(notes).toEqual([
    'The commands repeat the run up to event 459. Its recording has the rest.',
    'After event 460 the run has S3.term=1, and commands don’t.',
  ])
})
