import { describe, expect, it } from 'vitest'

import { searchSize } from '../../../core/lib/testing/search-size'
import { micros, paperOptions, serverId } from '../../../core/raft/index'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { replay } from '../../../core/world/replay'
import type { World } from '../../../core/world/world'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { recordingOf } from '../../../runtime/cluster/testing/told-cluster'
import { withoutQuiet } from '../../../runtime/recording/quiet-stretches'
import { finish } from '../../../runtime/recording/shared-run'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { ruleScenarios } from '../../../runtime/scenario/rules/rule-scenarios'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import { shownBranch } from '../../store/debug-store'
import { storyOf } from '../../story/story'
import type { StoryStep } from '../../story/story-step'
import { lastFact } from '../../story/timeline/plot-versions'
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
import { simulateChaos } from '../../testing/simulated-chaos'
import type { Debugger } from '../debugger'
import { runWithout } from '../moves/counterfactual'
import { replayWithoutFault } from '../moves/replay-without-fault'
import { openDebugger } from '../open-debugger'
import { chainOf, type Link } from './chain'

async function ran(lines: string) {
  const parsed = parseScenario(lines.replaceAll('; ', '\n'))
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
  await runScenario(parsed.scenario, cluster)
  return { cluster, branch: shownBranch(cluster.state()) }
}

function eventOf(story: readonly StoryStep[], title: RegExp): number {
  const step = story.findLast((each) => title.test(each.title)) ?? expect.unreachable()
  return step.whyEvent ?? step.event
}

/** Each link that a replay has something to say about, with its record's type. An event that it names must be a later link. */
async function proofsOf(source: Pick<Debugger, 'events'>, links: readonly Link[]) {
  const proved = []
  for (const link of links) {
    const [{ record } = expect.unreachable()] = await source.events(link.event, link.event)
    const server = 'server' in record ? ` ${record.server}` : ''
    const later = links.filter(({ event }) => event > link.event).map(({ event }) => event)
    const proof = link.proof?.replace(/(?<=like )event ([\d,]+)/u, (named, digits) =>
      later.includes(Number(digits.replaceAll(',', ''))) ? 'that link' : named,
    )
    if (proof !== undefined) proved.push(`${record.type}${server}: ${proof}`)
  }
  return proved
}

/** The proofs in the chain of the last step with this title. */
async function provedIn(lines: string, title: RegExp) {
  const { cluster, branch } = await ran(lines)
  const event = eventOf(storyOf(branch.timeline), title)
  return proofsOf(cluster, await chainOf(cluster, branch, event, null))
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
  return { story: storyOf(timeline), source, why }
}

const three = 'cluster S1 S2 S3; seed 1; opt noop=true; timeout S1; settle'
const five = 'cluster S1 S2 S3 S4 S5; seed 1; opt noop=true; timeout S1; settle'
const started = 'Without it, a replay has nothing like that link at that time.'
const decided = 'Without it, a replay has no new leader.'

describe('a chain names', () => {
  it.each([
    ['a fast clock', `${three}; run 0.2s; clock S2 rate=10; run 0.1s`, /wins/u, 'clock S2'],
    ['a leader’s slow clock', `${three}; clock S1 rate=0.1; run 0.5s`, /wins/u, 'clock S1'],
    ['a leader’s freeze', `${three}; freeze S1; run 0.5s`, /wins/u, 'freeze S1'],
    [
      'held disks',
      `${three}; opt checkQuorum=true; opt disk=hand; put A x=1 @S1; complete S1; run 0.7s`,
      /steps down/u,
      'setDisk',
    ],
    ['a handover', `${three}; transfer S1>S2; crash S1; run 0.2s`, /wins/u, 'step S1'],
    [
      'a cut, and not a handover beside it',
      `${three}; cut S1>S2; transfer S1>S2; run 0.6s`,
      /wins/u,
      'links',
    ],
    ['a leader’s removal', `${three}; remove S1; run 0.8s`, /wins/u, 'step S1'],
    [
      'a snapshot by hand',
      `${three}; crash S3; put A x=1 @S1; settle; snapshot S1; restart S3; run 0.3s`,
      /installs/u,
      'step S1',
    ],
  ])('%s', async (_, lines, title, cause) => {
    expect(await provedIn(lines, title)).toEqual([`${cause}: ${started}`])
  })

  it.each([
    [`${three}; part S1|S2,S3; remove S3; settle`, 'links', 'the change'],
    [`${three}; crash S3; remove S2; put A x=1 @S1; run 0.1s`, 'crash S3', 'x=1'],
    [`${five}; part S1,S2|S3,S4,S5; put A x=1 @S1; run 0.1s`, 'links', 'x=1'],
    [`${three}; part S1|S2,S3; get A x @S1; run 0.1s`, 'links', '“get x”'],
  ])('the cause of a wait, and not of the append: %s', async (lines, cause, name) => {
    expect(await provedIn(lines, /waits/u)).toEqual([
      `${cause}: Without it, ${name} does not wait like this in a replay.`,
    ])
  })

  it('the request behind a change of members, whose event may tell of something else', async () => {
    const lines = `${five.replace('seed 1', 'seed 2')}; put A x=1 @S1; remove S2; run 0.3s`
    expect(await provedIn(lines, /removed/u)).toEqual([
      'step S1: Without it, the change of members does not get this far in a replay.',
    ])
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
      'crash S1: Without it, S3’s timer, which was fired by hand, would not run out by itself.',
      'links: Without it, the candidate gets that vote in a replay.',
    ])
  })

  it('the drop that has left a candidate’s log too old, in a paused run', async () => {
    const lines = `${three}; put A x=1 @S1; drop AE S1>S3; settle; crash S1; timeout S3; settle`
    expect(await provedIn(lines, /too few/u)).toContain(
      'discard: Without it, the candidate gets that vote in a replay.',
    )
  })

  it.each([/steps down/u, /replaces? x=1/u])('the heal behind %s', async (title) => {
    const lines = `${five}; part S1,S2|S3,S4,S5; put A x=1 @S1; run 0.8s; heal; run 0.3s`
    expect(await provedIn(lines, title)).toEqual([`links: ${started}`, `links: ${started}`])
  })

  it('the handover that is given up, and the crash that has made it fail', async () => {
    const lines = `${three}; crash S2; transfer S1>S2; run 0.6s`
    expect(await provedIn(lines, /gives up/u)).toEqual([
      `step S1: ${started}`,
      `crash S2: ${started}`,
    ])
  })

  it('the effect that a replay lacks, which is not the commit that comes anyway', async () => {
    const { cluster, branch } = await ran(`${three}; put A x=1 @S1; crash S1; run 0.8s`)
    const event = eventOf(storyOf(branch.timeline), /x=1 is committed/u)
    const [timeout, crash] = (await chainOf(cluster, branch, event, null)).slice(-2)
    expect(timeout?.sentence).toContain('times out')
    expect(crash?.proof).toBe(
      `Without it, a replay has nothing like event ${timeout?.event} at that time.`,
    )
  })

  it('a timeout by hand', async () => {
    expect(await provedIn(`${three}; timeout S2; run 0.2s`, /wins/u)).toEqual([
      'step S2: This timer was fired by hand. Without that, a replay has no such election.',
    ])
  })

  it('a timeout by hand as needless, if a timer would have run out', async () => {
    expect(await provedIn(three, /wins/u)).toEqual([
      'step S1: This timer was fired by hand. Without that, a timer runs out all the same.',
    ])
  })

  it('restarts together, if either is enough', async () => {
    const waiting = `${five}; crash S2; crash S3; crash S4; crash S5; restart S5; put A x=1 @S1`
    expect(await provedIn(`${waiting}; restart S2; restart S3; run 0.2s`, /committed/u)).toEqual([
      expect.stringMatching(/^boot S\d: “S\d restarts.* too\. Without both, /u),
    ])
  })

  it.each([
    ['crash S1; cut S1 <-> S3', 'The link S1–S3 is cut'],
    ['part S1|S2,S3; crash S1', 'The network is partitioned: S1 | S2 S3'],
    ['freeze S1; crash S1', 'S1 is frozen'],
    ['crash S1; clock S2 rate=10', 'S2’s clock'],
    ['opt prevote=true; cut S1>S2; run 0.7s; crash S1', 'The link S1 → S2 is cut'],
    ['cut S1>S2; clock S3 rate=0.99; crash S1; cut S3>S1', 'The link S1 → S2 is cut'],
  ])('a leader’s crash, and the fault that has the same effect: %s', async (faults, other) => {
    const [proof, ...more] = await provedIn(`${three}; ${faults}; run 0.9s`, /wins/u)
    expect([proof, more]).toEqual([expect.stringMatching(/^crash S1: .* Without both, /u), []])
    expect(proof).toContain(`: “${other}`)
  })

  it('a leader’s crash, and not the older crash that has made it the leader', async () => {
    const { cluster, branch } = await ran(
      `${five}; crash S1; timeout S2; settle; crash S2; cut S2 <-> *; run 0.9s`,
    )
    const links = await chainOf(cluster, branch, eventOf(storyOf(branch.timeline), /wins/u), null)
    expect(links.at(-1)?.sentence).toBe('The leader S2 crashes.')
  })

  it('a leader’s crash as unproved, if the other fault is older than the stored events', async () => {
    const { cluster, branch } = await ran(`${three}; part S1|S2,S3; crash S1; run 0.6s`)
    const story = storyOf(branch.timeline)
    const later = { ...branch, earliest: eventOf(story, /partition/u) }
    const links = await chainOf(cluster, later, eventOf(story, /wins/u), null)
    expect(await proofsOf(cluster, links)).toEqual([
      expect.stringMatching(/^crash S1: No replay has proved this/u),
    ])
  })

  it('no cause, and which events were not tried, if the fault is older than the stored ones', async () => {
    const { cluster, branch } = await ran(`${three}; part S1|S2,S3; run 0.6s`)
    const story = storyOf(branch.timeline)
    const earliest = eventOf(story, /partition/u)
    const links = await chainOf(cluster, { ...branch, earliest }, eventOf(story, /wins/u), null)
    expect(links.at(-1)?.proof).toMatch(
      new RegExp(
        `^Replays have found no cause.* Events before ${earliest + 1} were not tried`,
        'u',
      ),
    )
  })

  it('a leader’s crash as unproved, beside the loss that has let a timer run down before', async () => {
    const { first, steps } = await playActs(mixedActs(5), 5, paperOptions)
    const { story, source, why } = told(first, steps)
    expect(await proofsOf(source, await why(eventOf(story, /wins term 3/u)))).toEqual([
      expect.stringMatching(/^crash S\d: No replay has proved this/u),
      `links: ${started}`,
    ])
  })

  it('two fast clocks together', async () => {
    const lines = `${three}; clock S2 rate=10; clock S3 rate=10; run 0.06s`
    expect(await provedIn(lines, /term/u)).toEqual([
      expect.stringMatching(/^clock S\d: “S\d’s clock.* Without both, /u),
    ])
  })

  it.each([
    ['S2', 'S3'],
    ['S3', 'S2'],
  ])('%s, whose message deposes a leader, and not the later candidate', async (first, second) => {
    const { cluster, branch } = await ran(`${five}; timeout ${first} ${second}; settle`)
    const stepDown = lastFact(branch.timeline.plot, Infinity, ({ type }) => type === 'stepDown')
    const links = await chainOf(cluster, branch, stepDown?.event ?? NaN, null)
    const sender = /(S\d) is in term 2/u.exec(links[0]?.sentence ?? '')?.[1]
    expect(links[1]?.sentence).toContain(`${sender} times out`)
  })

  it.each(['S2', 'S3'])(
    '%s, whose reply deposes a leader that got no request for a vote',
    async (sender) => {
      const unasked = 'timeout S2 S3; drop RV S2>S1; drop RV S3>S1'
      const { cluster, branch } = await ran(
        `${five}; ${unasked}; hb S1; deliver AE S1>${sender}; deliver AER`,
      )
      const stepDown = lastFact(branch.timeline.plot, Infinity, ({ type }) => type === 'stepDown')
      const links = await chainOf(cluster, branch, stepDown?.event ?? NaN, null)
      expect(links[1]?.sentence).toContain(`${sender} times out`)
    },
  )

  it('a leader’s step-down before another leader of its term as that', async () => {
    const { cluster, branch } = await ran(
      'cluster S1 S2 S3; opt noop=true oneVotePerTerm=false; timeout S1 S2; settle',
    )
    const stepDown = lastFact(branch.timeline.plot, Infinity, ({ type }) => type === 'stepDown')
    const [first, cause] = await chainOf(cluster, branch, stepDown?.event ?? NaN, null)
    const other = /steps down as leader: (S\d) leads term 1 too/u.exec(first?.sentence ?? '')?.[1]
    expect(cause?.sentence).toContain(`${other} times out`)
  })

  it('nothing about faults in a cluster’s first election', async () => {
    expect(await provedIn('cluster S1 S2 S3; seed 1; run 0.6s', /wins/u)).toEqual([])
  })
})

describe('across a stretch that the recording leaves out', () => {
  const crash =
    (server: string): Act =>
    () => ({ type: 'crash', server: serverId(server), fault: null })
  const idle: Act = () => ({ type: 'advance', ms: 1 })

  /** The leader S4 loses its majority, and gets a write much later. `fromCrash` are the events from the last crash on. */
  async function shortenedRun() {
    const acts = [put('1'), crash('S1'), crash('S2'), crash('S3'), idle, idle, idle, put('2')]
    const { first, steps } = await playActs(acts, 1, paperOptions)
    const shortened = [...replay(finish(withoutQuiet(recordingOf(first, steps))))]
    const fromCrash = shortened.slice(
      shortened.findLastIndex(({ record }) => record.type === 'crash'),
    )
    expect(fromCrash.map(({ record }) => record.type)).toContain('skip')
    return { ...told(first, shortened), fromCrash }
  }

  it('a fault is proved', async () => {
    const { story, source, why } = await shortenedRun()
    const links = await why(eventOf(story, /waits/u))
    expect(await proofsOf(source, links)).toEqual([
      'crash S3: Without it, x=2 does not wait like this in a replay.',
    ])
  })

  it('a replay ends within an hour that is left out, and says so', async () => {
    const { fromCrash } = await shortenedRun()
    const gap = fromCrash.findIndex(({ record }) => record.type === 'skip')
    const [left = expect.unreachable(), ...later] = fromCrash.slice(0, gap + 1).map((step) => {
      const { record } = step
      return record.type === 'skip'
        ? { ...step, record: { ...record, at: micros(3_600_000_000) } }
        : step
    })
    const orders = { left, later, before: left.before, isStopped: () => false }
    const act = { events: [left.event], title: null }
    const { report } = finish(replayWithoutFault(orders, act, newTimeline(left.before)))
    expect(report.skipped).toEqual([expect.stringMatching(/^Stopped after 50,000 new events/u)])
  })

  it('a server whose crash is left out gets its heartbeats', async () => {
    const { fromCrash } = await shortenedRun()
    const [{ before, event } = expect.unreachable()] = fromCrash
    const { at } = fromCrash.at(-1)?.applied.world ?? before
    const steps = [...runWithout(before, fromCrash, [event], at)]
    const decisions = steps.flatMap(({ applied }) => applied.decisions.map(({ type }) => type))
    expect(decisions).toContain('committed')
    expect(decisions).not.toContain('timedOut')
  })
})

describe('if a replay fails', () => {
  const failed = 'A replay has failed, so this is not proved.'
  const fail = () => Promise.reject(new Error('That event is no longer kept.'))

  it('the chain keeps its links, and calls its cause unproved', async () => {
    const { cluster, branch } = await ran(`${three}; crash S1; run 0.6s`)
    const event = eventOf(storyOf(branch.timeline), /wins/u)
    const links = await chainOf({ ...cluster, worldAt: fail }, branch, event, null)
    expect(links).toHaveLength(4)
    expect(await proofsOf(cluster, links)).toEqual([`crash S1: ${failed}`])
  })

  it('the chain keeps its mistake', async () => {
    const { cluster, branch } = await ran(
      ruleScenarios('commitOnlyOwnTerm').off.replace(/^say.*$/gmu, ''),
    )
    const [symptom = expect.unreachable()] = branch.violations
    const mistake =
      (await chainOf(cluster, branch, symptom.event, symptom)).at(-1) ?? expect.unreachable()
    const worldAt = (at: number) => (at > mistake.event ? fail() : cluster.worldAt(at, branch.id))
    const links = await chainOf({ ...cluster, worldAt }, branch, symptom.event, symptom)
    expect(links.slice(-2)).toMatchObject([{ proof: failed }, mistake])
  })

  it('because the caller has ended the search, there is no chain', async () => {
    const { cluster, branch } = await ran(`${three}; crash S1; run 0.6s`)
    const event = eventOf(storyOf(branch.timeline), /wins/u)
    const onSlice = () => expect.unreachable('ended')
    await expect(chainOf(cluster, branch, event, null, { onSlice })).rejects.toThrow('ended')
  })
})

describe('in chaos, an election goes back to the harmful fault, and nothing to a harmless one', () => {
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
    isolation: (world) => ({ type: 'partition', groups: [[leader(world)]] }),
    loss: link(90, 0),
  }
  const slightlySlow: Act = ({ servers }) => {
    const { id } =
      Object.values(servers).find(
        ({ status, clock }) => status === 'up' && clock.ratePerMille === 1000,
      ) ?? expect.unreachable()
    return { type: 'skewClock', server: id, rate: 0.99 }
  }
  const harms = Object.entries(harmful)
  // Each harmful fault meets each harmless one in 25 runs.
  const runs = Array.from({ length: searchSize({ usual: 10, nightly: 25 }) }, (_, i) => {
    const [name, harm] = harms[i % harms.length] ?? expect.unreachable()
    const decoy =
      harmless[(i + Math.floor(i / harms.length)) % harmless.length] ?? expect.unreachable()
    return { name, harm, decoy, seed: i + 1 }
  })

  it.each(runs)('$name, seed $seed', async ({ harm, decoy, seed }) => {
    const { cluster, branch, planted } = await chaosWith([decoy, harm, slightlySlow], seed)
    const [decoyAt, harmAt = 0, slowAt] = planted
    const why = async (event: number) =>
      (await chainOf(cluster, branch, event, null)).map((link) => link.event)
    const timeout =
      (await cluster.events(harmAt, branch.length)).find(({ applied }) =>
        applied.decisions.some(({ type }) => type === 'timedOut'),
      ) ?? expect.unreachable()
    expect(await why(timeout.event)).toEqual([timeout.event, harmAt])
    for (const { event, whyEvent = event, title } of storyOf(branch.timeline))
      expect(
        (await why(whyEvent)).slice(1).filter((at) => at === decoyAt || at === slowAt),
        title,
      ).toEqual([])
  })
})

/** Chaos with one fault of its own. Once the cluster has recovered from that, one act is planted, and 100 ms later the others. */
async function chaosWith(acts: readonly Act[], seed: number) {
  const planted: number[] = []
  const { cluster } = await simulateChaos(
    { seed, faults: 1 },
    async (progress, debug, _, world) => {
      const { phase, faults } = progress
      const act = acts[planted.length]
      const dueMs = (faults[0]?.toMs ?? 0) + (planted.length === 0 ? 400 : 500)
      if (phase === 'calm' && act !== undefined && world.at >= dueMs * 1000) {
        planted.push(world.count + 1)
        await debug.requestLive(act(world))
      }
      // Chaos repairs everything but clocks.
      for (const { id, clock } of phase === 'healing' ? Object.values(world.servers) : [])
        if (clock.ratePerMille !== 1000)
          await debug.requestLive({ type: 'skewClock', server: id, rate: 1 })
    },
  )
  return { cluster, branch: shownBranch(cluster.state()), planted }
}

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
    const { first, steps } = await playActs(acts, seed, paperOptions)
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
  const { first, steps } = await playActs(all, seed, paperOptions)
  const { story, why } = told(first, steps)
  const links = []
  for (const { event, whyEvent = event } of story) links.push(...(await why(whyEvent)))
  return links
    .filter(({ proof }) => proof !== undefined)
    .map(({ event }) => (planted.includes(event) ? `decoy at ${event}, seed ${seed}` : 'another'))
}

describe('a majority that has crashed', () => {
  it('explains that a candidate cannot win, and its link says so', async () => {
    const { cluster, branch } = await ran(`${five}; crash S1; crash S2; crash S3; run 1s`)
    const { event } = lastFact(branch.timeline.plot, branch.length, ({ type }) => type === 'stuck')!
    const [first] = await chainOf(cluster, branch, event, null)
    expect(first?.sentence).toMatch(/times out.* too few voters to win/u)
  })

  it('is not said to have kept a leader from being heard', async () => {
    const lines = `${five}; crash S1; crash S2; crash S3; timeout S4; settle`
    expect(await provedIn(lines, /cannot win/u)).toEqual([
      'crash S3: Without it, a replay has no such lack of voters.',
    ])
  })

  it('is not ruled out if the search ends before it has tried all crashes together', async () => {
    const wait = 'run 10s; '.repeat(5)
    const lines = `${five}; crash S2; crash S3; crash S4; crash S5; ${wait}put A x=1 @S1; settle`
    expect(await provedIn(lines, /x=1/u)).toEqual([expect.stringMatching(/too many events/u)])
  })
})

describe('Replay without this event', () => {
  async function titlesWithout(lines: string, title: RegExp) {
    const { cluster, branch } = await ran(lines)
    const links = await chainOf(cluster, branch, eventOf(storyOf(branch.timeline), title), null)
    const cause = links.find(({ proof }) => proof !== undefined) ?? expect.unreachable()
    await cluster.replayWithout(cause.event)
    await cluster.move('next')
    expect((await cluster.verify()).divergence).toBeNull()
    const titles = storyOf(shownBranch(cluster.state()).timeline).map((step) => step.title)
    return { wins: titles.filter((each) => each.includes('wins')), ...cluster.state().report }
  }
  const crash = `${five}; run 0.2s; crash S1; run 0.8s; restart S1; put A x=1 @S1; settle`

  it.each([
    crash,
    `${five}; run 0.2s; freeze S1; run 0.8s`,
    `${five}; opt sticky=false; part S5|S1,S2,S3,S4; put A x=1 @S1; run 0.7s; heal; run 1s`,
  ])('shows the run that has proved a cause: %s', async (lines) => {
    expect((await titlesWithout(lines, /wins/u)).wins).toEqual([
      expect.stringContaining('S1 wins term 1'),
    ])
  })

  it('reports the acts that it has done and skipped', async () => {
    expect(await titlesWithout(crash, /wins/u)).toMatchObject({
      replayed: 1,
      skipped: [expect.stringMatching(/restart S1: S1 is running/iu)],
    })
  })

  it.each([
    ['timeout S3', 'S3 still hears a leader'],
    ['restart S1; timeout S1', 'S1 still leads'],
  ])('reports a timeout by hand as skipped: %s', async (acts, reason) => {
    const lines = `${five}; crash S1; ${acts}; settle`
    expect(await titlesWithout(lines, /wins/u)).toMatchObject({
      replayed: 0,
      skipped: expect.arrayContaining([expect.stringContaining(reason)]),
    })
  })

  it('lets another timer run out instead of one that was fired by hand', async () => {
    const lines = 'cluster S1 S2 S3; seed 1; timeout S1; run 0.8s'
    expect((await titlesWithout(lines, /wins/u)).wins).toEqual([
      expect.stringMatching(/^S[23] wins term 1/u),
    ])
  })

  it('lets a message arrive whose drop is left out, as Why has', async () => {
    const { cluster, branch } = await ran(
      `${three}; put A x=1 @S1; drop AE S1>S3; settle; crash S1; timeout S3; settle`,
    )
    await cluster.replayWithout(eventOf(storyOf(branch.timeline), /dropped/u))
    expect(storyOf(shownBranch(cluster.state()).timeline).at(-1)?.title).toContain('S3 wins')
  })

  it('does not bring back a loss with a later change of the delay', async () => {
    const rule = { delayMinMs: 10, delayMaxMs: 30, lossPercent: 35, duplicatePercent: 0 }
    const acts: Act[] = [link(35, 0), () => ({ type: 'link', which: { type: 'servers' }, rule })]
    const { first, steps } = await playActs(acts, 1, paperOptions)
    const loss = steps.find(({ record }) => record.type === 'links')?.event ?? NaN
    const end = steps.at(-1)?.applied.world.at ?? first.at
    const last = [...runWithout(first, steps, [loss], end)].at(-1)
    expect(last?.applied.world.links.servers).toEqual({ ...rule, lossPercent: 0 })
  })

  it.each(['dropNext', 'drop'])(
    'drops nothing without the %s of “Drop the next message”',
    async (left) => {
      const { cluster } = await ran(three)
      const order = shownBranch(cluster.state()).length + 1
      await cluster.request({ type: 'dropNext', server: serverId('S3'), isOn: true })
      const write = {
        type: 'put',
        key: 'x',
        value: '1',
        server: null,
        mode: null,
        as: null,
      } as const
      const answer = cluster.request(write)
      for (let i = 0; i < 30; i++) await cluster.request({ type: 'step' })
      await answer
      const drops = async () =>
        (await cluster.events(order, shownBranch(cluster.state()).length)).filter(
          ({ record }) => record.type === 'discard',
        )
      const [drop = expect.unreachable()] = await drops()
      await cluster.replayWithout(left === 'drop' ? drop.event : order)
      expect(await drops()).toEqual([])
      expect((await cluster.verify()).divergence).toBeNull()
    },
  )
})

describe('one act is one cause, and one replay leaves out all of it', () => {
  const waiting = 'put A x=1 @S1; run 0.1s'

  it.each([
    [`crash S3; cut S1 <-> S2; ${waiting}`, /waits/u, 'The link S1–S2 is cut.'],
    [
      `cut S1 <-> S2; cut S1 <-> S3; ${waiting}`,
      /waits/u,
      'A partition splits the network: S1 | S2 S3.',
    ],
    ['cut S1>S2; cut S1>S3; run 0.6s', /wins term 2/u, 'The links S1 → S2, S1 → S3 are cut.'],
    [
      `crash S3; cut S1 <-> S2; ${waiting}; heal S1 <-> S2; run 0.1s`,
      /committed/u,
      'The network heals.',
    ],
    [
      `crash S2; crash S3; ${waiting}; restart S2; restart S3; run 0.1s`,
      /committed/u,
      'S2 and S3 restart.',
    ],
    [
      'crash S2; crash S1; crash S3; restart S1; restart S2; restart S3; run 0.6s',
      /wins term 2/u,
      'S1, S2 and S3 crash.',
    ],
  ])('%s', async (acts, title, sentence) => {
    const { cluster, branch } = await ran(`${three}; ${acts}`)
    const links = await chainOf(cluster, branch, eventOf(storyOf(branch.timeline), title), null)
    const cause = links.at(-1) ?? expect.unreachable()
    expect(cause).toMatchObject({ sentence, proof: expect.stringMatching(/^Without it, /u) })
    await cluster.replayWithout(cause.event)
    const titles = storyOf(shownBranch(cluster.state()).timeline).map((step) => step.title)
    expect(titles.filter((each) => title.test(each))).toEqual([])
    expect(cluster.state().report).toMatchObject({ without: sentence })
  })

  it.each([
    ['cut S4 <-> S5; cut S1 <-> S2', 'The link S1–S2 is cut.', 'S4>S5 S5>S4'],
    ['cut S1 <-> S3; cut S1 <-> S2', 'The link S1–S2 is cut.', 'S1>S3 S3>S1'],
    ['cut S4 <-> S5; cut S1 <-> *', 'The links S1–S2, S1–S3, S1–S4, S1–S5 are cut.', 'S4>S5 S5>S4'],
    ['cut S4 <-> S5; cut S1,S2 <-> S3; heal; cut S1,S2 <-> S3,S4,S5', /^A partition/u, ''],
    [
      'cut S1 <-> S3; cut S2 <-> S3; heal S1 <-> S3; heal S2 <-> S3',
      'The network heals.',
      'S2>S3 S3>S2',
    ],
    [
      'cut S4 <-> S5; cut S1 <-> *; heal S4 <-> S5; heal S1 <-> *',
      'The network heals.',
      'S1>S2 S1>S3 S1>S4 S1>S5 S2>S1 S3>S1 S4>S1 S5>S1',
    ],
  ])('and not the act before it: %s', async (acts, without, cuts) => {
    const { cluster, branch } = await ran(`${five}; ${acts}; run 0.1s`)
    const last = lastFact(branch.timeline.plot, Infinity, ({ type }) => type === 'links')
    await cluster.replayWithout(last?.event ?? NaN)
    const { length, id } = shownBranch(cluster.state())
    expect((await cluster.worldAt(length, id)).links.cuts.toSorted().join(' ')).toBe(cuts)
    expect(cluster.state().report?.without).toMatch(without)
  })

  it('so a chain names only the one of two cuts that has the effect', async () => {
    const { cluster, branch } = await ran(`${five}; cut S4 <-> S5; cut S1 <-> S2; run 0.4s`)
    const timeout = lastFact(
      branch.timeline.plot,
      Infinity,
      (fact) => fact.type === 'vote' && fact.news.type === 'candidacy' && fact.news.term === 2,
    )
    const links = await chainOf(cluster, branch, timeout?.event ?? NaN, null)
    expect(links.at(-1)?.sentence).toBe('The link S1–S2 is cut.')
  })

  it('from its first event too', async () => {
    const { cluster, branch } = await ran(`${three}; cut S1 <-> S2; ${waiting}`)
    const cut = storyOf(branch.timeline).find(({ kind }) => kind === 'fault')
    await cluster.replayWithout(cut?.from ?? NaN)
    const { length, id } = shownBranch(cluster.state())
    expect((await cluster.worldAt(length, id)).links.cuts).toEqual([])
  })
})
