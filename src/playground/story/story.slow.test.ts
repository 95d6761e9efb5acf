import { describe, expect, it } from 'vitest'

import { searchSeeds } from '../../core/lib/testing/search-size'
import { pageClientOptions } from '../../core/client/client'
import type { Operation } from '../../core/kv/operation'
import {
  allRules,
  emptyLog,
  fromMs,
  lastIndex,
  paperOptions,
  type RaftOptions,
  type ServerId,
} from '../../core/raft/index'
import { defaultLinks } from '../../core/server/links'
import { clientId } from '../../core/server/messages'
import { s1, s2, s3 } from '../../core/server/testing/servers'
import { newWorld } from '../../core/world/new-world'
import { leaderOf } from '../../core/world/queries'
import type { RecordedStep } from '../../core/world/recorded-step'
import { createSimulation, headerOf } from '../../runtime/sim/simulation'
import { loadPut } from './facts/load-put'
import { drawnRun } from '../testing/drawn-run'
import { checkStory } from '../testing/false-claims'
import { lastPlot } from './timeline/plot-versions'
import { extendTimeline, newTimeline } from './timeline/timeline'
import { storyOf } from './story'
import type { StoryStep } from './story-step'

const client = clientId('C1.story')

/** Three simulated servers whose events are folded into a timeline. */
function simulate(change: Partial<RaftOptions> = {}, keepsSteps = false) {
  const options = { ...paperOptions, sticky: true, ...change }
  const cluster = { seed: 1, servers: [s1, s2, s3], options, rules: allRules, links: defaultLinks }
  let timeline = newTimeline(newWorld(headerOf(cluster)))
  let done = 0
  const steps: RecordedStep[] = []
  const simulation = createSimulation({
    ...cluster,
    clients: [client],
    clientOptions: pageClientOptions,
    diskMinMs: 1,
    diskMaxMs: 2,
    isJudged: false,
    watch(step) {
      const recorded = { ...step, event: step.applied.world.count }
      if (keepsSteps) steps.push(recorded)
      timeline = extendTimeline(timeline, recorded)
      lastPlot(timeline.plot)
    },
  })
  /** Sends two writes a second. */
  function load(seconds: number): void {
    for (let i = 0; i < seconds * 2; i++) {
      const put = { type: 'put', key: 'x', value: `${i}` } as const
      simulation.submit(client, put, null, ({ type }) => (done += type === 'done' ? 1 : 0))
      simulation.run(500)
    }
  }
  return {
    simulation,
    load,
    send: (operation: Operation) => simulation.submit(client, operation, null, () => {}),
    check: () => checkStory(newWorld(headerOf(cluster)), steps),
    done: () => done,
    timeline: () => timeline,
    story: () => storyOf(timeline),
  }
}

const titles = (story: readonly StoryStep[]) => story.map(({ title }) => title)

/** The writes that a story counts or tells. */
function writesIn(story: readonly StoryStep[]): number {
  const counted = story.flatMap(({ title }) => [
    ...title.matchAll(/([\d,]+) writes? committed|is committed/gu),
  ])
  return counted.reduce((sum, [, n = '1']) => sum + Number(n.replace(',', '')), 0)
}

/** A cluster with a leader, whose client has a session and has written a=1. */
function afterFirstWrite() {
  const run = simulate({}, true)
  run.simulation.run(1000)
  run.send({ type: 'put', key: 'a', value: 'text' })
  run.simulation.run(2000)
  return { ...run, leader: leaderOf(run.simulation.world()) ?? expect.unreachable() }
}

describe('a command to any server', () => {
  const put = { type: 'put', key: 'b', value: '2' } as const

  it('goes to the crashed leader first', () => {
    const { simulation, send, story, check, leader } = afterFirstWrite()
    simulation.crash(leader, 'idle')
    simulation.run(2000)
    send(put)
    simulation.run(100)
    expect(story().at(-1)?.sentence).toContain(leader)
    expect(story().at(-1)?.sentence).toMatchInlineSnapshot(
      `"A client sends put b=2 to S3, which is down. If no reply comes, it tries another server."`,
    )
    const hasEntry = () => story().at(-1)?.sentence.startsWith('b=2 is in the logs of 1 ') === true
    simulation.runUntil(hasEntry, 2000)
    expect(hasEntry()).toBe(true)
    simulation.run(2000)
    expect(titles(story()).slice(-2)).toHaveLength(2)
    expect(titles(story()).slice(-2)).toMatchInlineSnapshot(`
      [
        "put b=2 goes to S3, which is down",
        "put b=2 is committed",
      ]
    `)
    expect(check().falseOnes).toEqual([])
  })

  it('is told to the end of its sentence if a third leader commits it', () => {
    const { simulation, send, story, leader } = afterFirstWrite()
    const isolate = (server: ServerId | null) => {
      if (server === null) throw new Error('no leader')
      const others = [s1, s2, s3].filter((id) => id !== server)
      simulation.setLinks({
        cuts: others.flatMap((id) => [`${server}>${id}`, `${id}>${server}`] as const),
      })
    }
    isolate(leader)
    simulation.run(2000)
    const second = leaderOf(simulation.world())
    const third = [s1, s2, s3].find((id) => id !== leader && id !== second) ?? s1
    const logOfThird = () => simulation.world().servers[third]?.server?.raft.log ?? emptyLog
    const length = lastIndex(logOfThird())
    send({ type: 'increment', key: 'counter', by: 1 })
    simulation.runUntil(() => lastIndex(logOfThird()) > length, 5000)
    isolate(second)
    simulation.run(3000)
    const told = story().find(({ sentence }) => sentence.includes('from an earlier term'))
    expect(told?.sentence).toMatchInlineSnapshot(
      `"“increment counter by 1” is in the logs of all 3 servers. It is from an earlier term, so S2 commits it only now, together with a newer entry."`,
    )
  })

  it('is committed by the new leader, and the old one replaces only a copy', () => {
    const { simulation, send, story, check, leader } = afterFirstWrite()
    const others = [s1, s2, s3].filter((id) => id !== leader)
    simulation.setLinks({
      ...defaultLinks,
      cuts: others.flatMap((id) => [`${leader}>${id}`, `${id}>${leader}`] as const),
    })
    simulation.run(2000)
    send(put)
    simulation.run(2000)
    simulation.setLinks(defaultLinks)
    simulation.run(1000)
    const { sentences, falseOnes } = check()
    expect(sentences).toMatchSnapshot()
    expect(story().at(-1)?.sentence).toMatchInlineSnapshot(
      `"S3 replaces its old copy of b=2 with the leader’s entries. The command was sent more than once, and is committed at index 5."`,
    )
    expect(falseOnes).toEqual([])
  })

  it.each<Operation>([
    { type: 'increment', key: 'a', by: 1 },
    { type: 'cas', key: 'a', expected: 'b c', value: '2' },
    { type: 'delete', key: 'b' },
  ])('%j changes nothing, and its row says so', (operation) => {
    const { simulation, send, story, check } = afterFirstWrite()
    send(operation)
    simulation.run(200)
    expect(story().at(-1)?.title).toMatchSnapshot()
    expect(check().falseOnes).toEqual([])
  })
})

describe('the sandbox’s load', () => {
  it('counts at every moment the writes that the leader has executed', () => {
    const { simulation, send, story, leader } = afterFirstWrite()
    for (let n = 0; n < 20; n++) send(loadPut(n))
    const keys = () => simulation.world().servers[leader]?.server?.store.values.size
    for (let ms = 0; ms < 200; ms++) {
      simulation.run(1)
      expect(writesIn(story())).toBe(keys())
    }
    expect(keys()).toBe(21)
  })

  it('stays one step through its gaps, and a command of the user’s is told', () => {
    const { simulation, send, story } = afterFirstWrite()
    for (let n = 0; n < 20; n++) {
      send(loadPut(n))
      simulation.run(n < 10 ? 100 : 2000)
    }
    send({ type: 'put', key: 'mine', value: '1' })
    simulation.run(200)
    expect(titles(story()).slice(2)).toHaveLength(2)
    expect(titles(story()).slice(2)).toMatchInlineSnapshot(`
      [
        "20 writes committed",
        "put mine=1 goes to S3, and is committed",
      ]
    `)
  })

  it('does not take in a later command that looks like one of its own', () => {
    const { simulation, send, story } = afterFirstWrite()
    for (let n = 0; n < 20; n++) send(loadPut(n))
    simulation.run(2000)
    send(loadPut(10))
    simulation.run(200)
    expect(story().at(-1)?.title).toMatchInlineSnapshot(`"put k10=10 goes to S3, and is committed"`)
  })
})

describe('a long run', () => {
  it('sums up a load, and still tells a write to a certain server', () => {
    const { simulation, load, story } = simulate()
    simulation.run(1000)
    load(20)
    const leader = leaderOf(simulation.world())
    simulation.submit(client, { type: 'put', key: 'mine', value: '1' }, leader, () => {})
    simulation.run(200)
    load(1)
    expect(titles(story()).slice(1)).toHaveLength(3)
    expect(titles(story()).slice(1)).toMatchInlineSnapshot(`
      [
        "40 writes committed",
        "put mine=1 goes to S3, and is committed",
        "2 writes committed",
      ]
    `)
  })

  it('stays short for an hour of load and crashes, and loses no write from its sums', () => {
    // Slow timers keep the number of heartbeats down.
    const timers = {
      heartbeatInterval: fromMs(500),
      electionTimeoutMin: fromMs(1000),
      electionTimeoutMax: fromMs(2000),
    }
    const { simulation, load, done, story, timeline } = simulate(timers)
    for (let minute = 0; minute < 60; minute++) {
      load(50)
      const leader = leaderOf(simulation.world()) ?? s1
      simulation.crash(leader, 'idle')
      load(10)
      simulation.restart(leader)
    }
    load(5)
    expect(done()).toBeGreaterThan(7000)
    expect(writesIn(story())).toBe(done())
    expect(story().length).toBeLessThanOrEqual(120)
    expect(story()[0]?.title).toMatchInlineSnapshot(
      `"5,760 writes committed, 50 elections, 48 faults"`,
    )
    expect(timeline().plot.size).toBeLessThanOrEqual(4096)
  })

  it('tells once that a server cannot win, however often it tries', () => {
    const { simulation, story } = simulate()
    simulation.crash(s1, 'idle')
    simulation.crash(s2, 'idle')
    simulation.run(1000)
    const told = story()
    simulation.run(60_000)
    expect(titles(told)).toHaveLength(2)
    expect(titles(told)).toMatchInlineSnapshot(`
      [
        "S1 and S2 crash",
        "S3 asks for votes, but cannot win",
      ]
    `)
    expect(story()).toBe(told)
  })

  it('sums up leaders that keep deposing each other', () => {
    const { simulation, load, story } = simulate({ heartbeatInterval: fromMs(400), sticky: false })
    simulation.run(60_000)
    expect(story().length).toBeLessThanOrEqual(8)
    expect(titles(story())).toContainEqual(expect.stringMatching(/^\d{2,} elections/u))
    load(60)
    expect(story().length).toBeLessThanOrEqual(8)
    expect(titles(story())).toMatchInlineSnapshot(`
      [
        "S3 wins term 1 with 2 of 3 votes",
        "S1 wins term 2 with 2 of 3 votes",
        "S3 wins term 3 with 2 of 3 votes",
        "119 writes committed, 442 elections, 9 replacements",
        "S1 wins term 446 with 2 of 3 votes",
        "1 write committed",
        "S2 wins term 447 with 2 of 3 votes",
        "S3 asks for votes in term 448",
      ]
    `)
  })
})

it.each(searchSeeds({ usual: 3, nightly: 8 }))(
  'the story of fuzzed run %i is well formed',
  (seed) => {
    const run = drawnRun(seed)
    let timeline = newTimeline(run[0]?.before ?? expect.unreachable())
    const faults = new Set<string>()
    for (const { step } of run) {
      timeline = extendTimeline(timeline, step)
      const story = storyOf(timeline)
      if (new Set(story.map(({ key }) => key)).size < story.length)
        faults.add(`${step.event}: a key twice`)
      for (const [i, { from, event, title, sentence }] of story.entries()) {
        const isInOrder = (story[i - 1]?.event ?? 0) < from && from <= event && event <= step.event
        const isPlain =
          sentence.length <= 280 && !/undefined|null|NaN|nobody|…$/u.test(title + sentence)
        if (!isInOrder || !isPlain) faults.add(`${from} to ${event}: ${sentence}`)
      }
    }
    expect(storyOf(timeline).length).toBeGreaterThan(0)
    expect([...faults]).toEqual([])
  },
)
