import { describe, expect, it } from 'vitest'

import { paperOptions, serverId } from '../../../core/raft/index'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import { shownBranch } from '../../store/debug-store'
import { storyOf } from '../../story/story'
import { extendTimeline, newTimeline } from '../../story/timeline/timeline'
import {
  crashLeader,
  disk,
  follower,
  handOverActs,
  leader,
  link,
  mixedActs,
  playActs,
  put,
  randomActs,
} from '../../testing/acted-run'
import { openDebugger } from '../open-debugger'
import { chainOf } from './chain'

/** The chain of the last step with this title. Each link that a replay has something to say about has its record's type. */
async function provedIn(lines: string, title: RegExp) {
  const parsed = parseScenario(lines.replaceAll('; ', '\n'))
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
  await runScenario(parsed.scenario, cluster)
  const branch = shownBranch(cluster.state())
  const { event, whyEvent = event } =
    storyOf(branch.timeline).findLast((step) => title.test(step.title)) ?? expect.unreachable()
  const proved = []
  for (const link of await chainOf(cluster, branch, whyEvent, null)) {
    const [{ record } = expect.unreachable()] = await cluster.events(link.event, link.event)
    const server = 'server' in record ? ` ${record.server}` : ''
    if (link.proof !== undefined) proved.push(`${record.type}${server}: ${link.proof}`)
  }
  return proved
}

type Act = typeof crashLeader

function told(first: World, steps: readonly RecordedStep[]) {
  const timeline = steps.reduce(extendTimeline, newTimeline(first))
  const source = {
    events: async (from: number, to: number) =>
      steps.slice(from - first.count - 1, to - first.count),
    worldAt: async (at: number) => steps[at - first.count - 1]?.applied.world ?? first,
  }
  const why = (event: number) => chainOf(source, { id: 'main', timeline, earliest: 0 }, event, null)
  return { story: storyOf(timeline), why }
}

const three = 'cluster S1 S2 S3; seed 1; opt noop=true; timeout S1; settle'
const five = 'cluster S1 S2 S3 S4 S5; seed 1; opt noop=true; timeout S1; settle'
const started = 'Without it, a replay does not get there.'
const decided = 'Without it, nobody wins in a replay.'

describe('a chain names', () => {
  it.each([
    ['a fast clock', `${three}; run 0.2s; clock S2 rate=10; run 0.1s`, /wins/u, 'clock S2'],
    ['a leader’s slow clock', `${three}; clock S1 rate=0.1; run 0.5s`, /wins/u, 'clock S1'],
    ['a leader’s freeze', `${three}; freeze S1; run 0.5s`, /wins/u, 'freeze S1'],
    [
      'the partition behind a change that waits',
      `${three}; part S1|S2,S3; remove S3; settle`,
      /waits/u,
      'links',
    ],
    [
      'held disks',
      `${three}; opt checkQuorum=true; opt disk=hand; put A x=1 @S1; complete S1; run 0.7s`,
      /steps down/u,
      'setDisk',
    ],
  ])('%s', async (_, lines, title, cause) => {
    expect(await provedIn(lines, title)).toEqual([`${cause}: ${started}`])
  })

  it('the restart that a win has needed, and the crash that has started the election', async () => {
    const lines = `${five}; crash S1; crash S2; crash S3; run 0.7s; restart S2; run 0.8s`
    expect(await provedIn(lines, /wins/u)).toEqual([`boot S2: ${decided}`, `crash S1: ${started}`])
  })

  it('the restart of the winner itself', async () => {
    const lines = `${five}; crash S1; crash S2; crash S3; run 0.7s; restart S2; timeout S2 S2 S2 S2 S2 S2; run 0.5s`
    expect(await provedIn(lines, /S2 wins/u)).toContain(`boot S2: ${decided}`)
  })

  it('the cut that has left a candidate’s log too old', async () => {
    const lines = `${three}; cut S1>S3; put A x=1 @S1; settle; heal; crash S1; timeout S3; settle`
    expect(await provedIn(lines, /too few/u)).toEqual([
      'crash S1: Without it, that timer would not have run out.',
      'links: Without it, a replay gives that vote.',
    ])
  })

  it('restarts together, if either is enough', async () => {
    const waiting = `${three}; crash S2; crash S3; put A x=1 @S1`
    expect(await provedIn(`${waiting}; restart S2; restart S3; run 0.2s`, /committed/u)).toEqual([
      expect.stringMatching(/^boot S\d: No single one explains this/u),
    ])
  })

  it('no fault, if a leader is both cut off and crashed', async () => {
    expect(await provedIn(`${three}; part S1|S2,S3; crash S1; run 0.6s`, /wins/u)).toEqual([
      expect.stringMatching(/^step S\d: No recent fault explains this alone/u),
    ])
  })
})

describe('among harmless faults, an election goes back to the harmful one', () => {
  const slower = { delayMinMs: 10, delayMaxMs: 21, lossPercent: 0, duplicatePercent: 0 }
  const harmless: Act[] = [
    () => ({ type: 'link', which: { type: 'servers' }, rule: slower }),
    link(0, 30),
    disk(follower, 2, false),
    (world) => ({ type: 'skewClock', server: follower(world), rate: 0.9 }),
    (world) => ({ type: 'cut', from: follower(world), to: leader(world) }),
  ]
  const harmful: Record<string, Act> = {
    crash: crashLeader,
    freeze: (world) => ({ type: 'freeze', server: leader(world) }),
    'fast clock': (world) => ({
      type: 'skewClock',
      server: serverId(leader(world) === 'S5' ? 'S4' : 'S5'),
      rate: 10,
    }),
    'slow clock': (world) => ({ type: 'skewClock', server: leader(world), rate: 0.1 }),
    isolation: (world) => ({ type: 'partition', groups: [[leader(world)]] }),
    loss: link(90, 0),
  }
  const runs = Object.entries(harmful).flatMap(([name, harm], i) =>
    harmless.map((decoy, j) => ({ name, harm, decoy, seed: 1 + 5 * i + j })),
  )

  it.each(runs)('$name, seed $seed', async ({ harm, decoy, seed }) => {
    let harmedAt = 0
    const noted: Act = (world) => {
      harmedAt = world.count + 1
      return harm(world)
    }
    const options = { ...paperOptions, sticky: false }
    const { first, steps } = await playActs([decoy, put('1'), noted], seed, options)
    const { story, why } = told(first, steps)
    const timeout =
      steps.find(
        ({ event, applied }) =>
          event > harmedAt && applied.decisions.some(({ type }) => type === 'timedOut'),
      ) ?? expect.unreachable()
    const links = await why(timeout.event)
    expect(links.map(({ event }) => event)).toEqual([timeout.event, harmedAt])
    for (const { event, whyEvent = event } of story) {
      if (event <= harmedAt) continue
      const chain = await why(whyEvent)
      expect(chain.filter((link) => link.proof !== undefined && link.event < harmedAt)).toEqual([])
    }
  })
})

it.each(Object.entries({ randomActs, mixedActs, handOverActs }))(
  'in %s, no chain blames a clock that is 1 percent slow',
  async (_, actsOf) => {
    const blamed = []
    for (const seed of [3, 4, 5]) blamed.push(...(await blamedWithDecoys(actsOf(seed), seed)))
    expect(new Set(blamed)).toEqual(new Set(['another']))
  },
)

it('under random loss, no chain blames a later delay of one more millisecond', async () => {
  const rule = { delayMinMs: 10, delayMaxMs: 21, lossPercent: 35, duplicatePercent: 0 }
  const named = new Set<number>()
  for (const seed of [1, 2, 3, 4, 5, 6]) {
    const acts: Act[] = [
      link(35, 0),
      () => ({ type: 'link', which: { type: 'servers' }, rule }),
      put('1'),
      put('2'),
    ]
    const { first, steps } = await playActs(acts, seed, { ...paperOptions, sticky: false })
    const changes = steps.filter(({ record }) => record.type === 'links').map(({ event }) => event)
    const { story, why } = told(first, steps)
    for (const { event, whyEvent = event } of story.filter(
      (step) => step.event > (changes[1] ?? 0),
    ))
      for (const each of await why(whyEvent))
        if (changes.includes(each.event)) named.add(changes.indexOf(each.event))
  }
  expect([...named]).toEqual([0])
})

/** Plants a harmless fault after every second act, and says for each proved link of each chain whether it is one. */
async function blamedWithDecoys(acts: readonly Act[], seed: number) {
  const planted: number[] = []
  const decoy: Act = (world) => {
    planted.push(world.count + 1)
    const running = Object.values(world.servers).filter(({ status }) => status === 'up')
    const { id } = running[planted.length % running.length] ?? expect.unreachable()
    return { type: 'skewClock', server: id, rate: 0.99 }
  }
  const all = acts.flatMap((act, i) => (i % 2 === 0 ? [act, decoy] : [act]))
  const { first, steps } = await playActs(all, seed, { ...paperOptions, sticky: false })
  const { story, why } = told(first, steps)
  const links = []
  for (const { event, whyEvent = event } of story) links.push(...(await why(whyEvent)))
  return links
    .filter(({ proof }) => proof !== undefined)
    .map(({ event }) => (planted.includes(event) ? `decoy at ${event}, seed ${seed}` : 'another'))
}
