import { readFileSync } from 'node:fs'

import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import { searchSize } from '../../../core/lib/testing/search-size'
import { defaultClientOptions } from '../../../core/client/client'
import type { RecordedStep } from '../../cluster/cluster'
import { openSimulatedCluster } from '../../cluster/simulated/simulated-cluster'
import { queueOf } from '../../cluster/paused'
import { recordingOf } from '../../cluster/testing/told-cluster'
import {
  allRules,
  defaultRaftOptions,
  fromMs,
  optionList,
  serverId,
  type ServerId,
} from '../../../core/raft/index'
import { defaultLinks } from '../../../core/server/links'
import { clientId } from '../../../core/server/messages'
import { drawPlan } from '../../sim/draw-plan'
import { createSimulation, headerOf } from '../../sim/simulation'
import { simulatedSteps } from '../../sim/testing/simulated-steps'
import { worldHash } from '../../../core/world/hash'
import { newWorld } from '../../../core/world/new-world'
import type { Request } from '../../../core/world/request'
import { plainHeader } from '../../../core/world/testing/header'
import type { World } from '../../../core/world/world'
import { parseScenario } from '../language/parse'
import { scenarioHeader } from '../run/first-world'
import { runScenario } from '../run/run'
import { startScenario } from '../run/start-scenario'
import { lessons } from '../testing/scenario-files'
import { looksOf } from './from-run-expect'
import { scenarioOf } from './run-from'

/** A branch: a run from its first input up to an event. */
interface Lived {
  readonly first: World
  readonly steps: readonly RecordedStep[]
}

const endOf = ({ first, steps }: Lived) => steps.at(-1)?.applied.world ?? first
const looks = (world: World) => looksOf(world).map((look) => Object.fromEntries(look))

/** Runs a scenario and returns all its branches. Each fork continues from a moment of another branch. */
async function branchesOf(text: string): Promise<readonly Lived[]> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const branches: { first: World; steps: RecordedStep[] }[] = []
  const cluster = openSimulatedCluster(scenarioHeader)
  cluster.subscribe((event) => {
    if (event.type === 'world') branches.push(begin(event.world))
    if (event.type === 'records') branches.at(-1)?.steps.push(...event.steps)
  })
  function begin(world: World) {
    for (const { first, steps } of branches) {
      const at = steps.findIndex(
        ({ event, applied }) =>
          event === world.count && worldHash(applied.world) === worldHash(world),
      )
      if (at >= 0 && first.count < world.count) return { first, steps: steps.slice(0, at + 1) }
    }
    return { first: world, steps: [] }
  }
  const { failures } = await runScenario(parsed.scenario, cluster)
  expect(failures).toEqual([])
  return branches.slice(1)
}

/** Runs the text. It must be valid, and all its expectations must hold. */
async function rerun(text: string): Promise<World> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(`${JSON.stringify(parsed.errors)}\n${text}`)
  const cluster = openSimulatedCluster(scenarioHeader)
  const running = startScenario(parsed.scenario, cluster)
  for (const line of parsed.scenario.lines) expect((await running.take(line)).failures).toEqual([])
  return running.world()
}

describe('a run of a scenario, written down and run', () => {
  const expired = {
    name: 'expired.raft',
    text: readFileSync('src/runtime/scenario/testing/stories/expired.raft', 'utf8'),
  }

  it.each([...lessons, expired])('$name', async ({ text }) => {
    const branches = await branchesOf(text)
    expect(branches.length).toBeGreaterThan(0)
    for (const branch of branches) {
      const written = await scenarioOf(recordingOf(branch.first, branch.steps))
      expect(written.notes).toEqual([])
      expect(looks(await rerun(written.text))).toEqual(looks(endOf(branch)))
    }
  })
})

describe('any run with any options, written down and run', () => {
  const anyOptions = fc.record(
    Object.fromEntries(
      optionList.map(([name, option]) => {
        if (option.type === 'switch') return [name, fc.boolean()]
        if (option.type === 'choice') return [name, fc.constantFrom<string>(...option.choices)]
        if (option.type === 'number') return [name, fc.constantFrom(2, 3, 500, option.usual)]
        return [name, fc.constantFrom(option.usual, fromMs(option.usual / 2500))]
      }),
    ) as Record<string, fc.Arbitrary<unknown>>,
  )
  const anyServer = fc.constantFrom(...plainHeader.servers)
  /** A number delivers that message in flight. */
  const anyMove = fc.oneof(
    { weight: 12, arbitrary: fc.nat(2) },
    fc.record({ type: fc.constant('advance'), ms: fc.constantFrom(20, 70, 200) }),
    fc.record({ type: fc.constantFrom('crash', 'restart', 'restart'), server: anyServer }),
    fc.record({
      type: fc.constant('timeout'),
      server: anyServer,
      timer: fc.constantFrom('election', 'heartbeat'),
    }),
    { weight: 2, arbitrary: fc.record({ type: fc.constantFrom('put', 'get'), server: anyServer }) },
    fc.record({ type: fc.constant('setOptions'), options: anyOptions }),
  )

  it('ends as the run did', async () => {
    const anyMoves = fc.array(anyMove, { minLength: 60, maxLength: 120 })
    const property = fc.property(anyOptions, anyMoves, async (options, moves) => {
      const cluster = openSimulatedCluster(plainHeader)
      const run = { first: newWorld(plainHeader), steps: [] as RecordedStep[] }
      cluster.subscribe((event) => {
        if (event.type === 'world') run.first = event.world
        if (event.type === 'records') run.steps.push(...event.steps)
      })
      const start = [
        { type: 'setOptions', options },
        { type: 'timeout', server: 'S1', timer: 'election' },
      ]
      for (const [i, move] of [...start, ...moves].entries()) {
        const request =
          typeof move === 'number'
            ? { type: 'deliver', message: queueOf(endOf(run))[move]?.id }
            : move.type === 'put' || move.type === 'get'
              ? {
                  ...move,
                  key: 'x',
                  ...(move.type === 'put' && { value: `v${i}` }),
                  mode: null,
                  as: { client: 'A', serial: i },
                }
              : move
        // A move that is not possible at its turn is refused, and leaves no record.
        await cluster.request(request as Request).catch(() => {})
      }
      const { text, notes } = await scenarioOf(recordingOf(run.first, run.steps))
      const [again, end] = [await rerun(text), endOf(run)]
      expect(notes).toEqual([])
      expect(looks(again)).toEqual(looks(end))
      expect(again.options).toEqual(end.options)
    })
    await fc.assert(property, { numRuns: searchSize({ usual: 15, nightly: 40 }) })
  })

  it('keeps a shorter election timeout', async () => {
    const [branch = expect.fail('one branch')] = await branchesOf(`cluster S1 S2 S3
      opt sticky=true electionTimeoutMin=60
      ready
      timeout S1
      settle
      crash S1
      wait 70
      timeout S2
      settle`)
    const { text, notes } = await scenarioOf(recordingOf(branch.first, branch.steps))
    expect(notes).toEqual([])
    expect(text).toContain('opt electionTimeoutMin=60 sticky=true')
    expect(text).toContain('leader=S2')
  })
})

describe('a run by hand, written down', () => {
  const [s1, s2, s3] = ['S1', 'S2', 'S3'].map(serverId) as [ServerId, ServerId, ServerId]
  const campaign = (server: ServerId): Request => ({ type: 'timeout', server, timer: 'election' })
  const put = (key: string, value: string, serial: number): Request => {
    return { type: 'put', key, value, server: s1, mode: null, as: { client: 'A', serial } }
  }

  /** Carries out requests, each created from the world at that time. */
  async function lived(...requests: readonly ((world: World) => Request)[]): Promise<Lived> {
    const cluster = openSimulatedCluster(plainHeader)
    const steps: RecordedStep[] = []
    let first = newWorld(plainHeader)
    cluster.subscribe((event) => {
      if (event.type === 'world') first = event.world
      if (event.type === 'records') steps.push(...event.steps)
    })
    for (const request of requests)
      await cluster.request(request(steps.at(-1)?.applied.world ?? first))
    return { first, steps }
  }

  async function written(...requests: readonly ((world: World) => Request)[]) {
    const run = await lived(...requests)
    const { text, notes } = await scenarioOf(recordingOf(run.first, run.steps))
    const lines = text.split('\n').map((line) => line.replace(/ *#.*/, ''))
    return { run, text, notes, lines }
  }

  const nth = (type: 'deliver' | 'drop' | 'hold' | 'duplicate', n: number) => (world: World) => {
    const message = queueOf(world)[n - 1]?.id ?? expect.fail('so many are in flight')
    return { type, message } as const
  }

  it('names the one message of several that was meant', async () => {
    const { run, text, lines, notes } = await written(
      () => campaign(s1),
      () => campaign(s1),
      nth('deliver', 3),
      nth('duplicate', 1),
      nth('drop', 5),
      nth('hold', 2),
    )
    expect(notes).toEqual([])
    expect(lines.slice(4, 10)).toEqual([
      'timeout S1',
      'timeout S1',
      'deliver RV S1>S2 nth=2',
      'dup RV S1>S2',
      'drop RV S1>S2 nth=2',
      'hold RV S1>S3 nth=1',
    ])
    expect(looks(await rerun(text))).toEqual(looks(endOf(run)))
  })

  it('keeps time, disks by hand, clocks, and what is held', async () => {
    const { run, text, lines } = await written(
      () => ({ type: 'advance', ms: 12.5 }),
      () => ({ type: 'setDisk', disk: 'hand' }),
      () => ({ type: 'skewClock', server: s2, rate: 0.9 }),
      () => campaign(s1),
      () => ({ type: 'complete', server: s1 }),
      nth('hold', 1),
      () => ({ type: 'crash', server: s3, fault: { type: 'loseVote' } }),
      () => ({ type: 'setOptions', options: { noop: false } }),
    )
    expect(lines).toEqual(
      expect.arrayContaining(['wait 12.5', 'opt disk=hand', 'clock S2 rate=0.9', 'complete S1']),
    )
    expect(lines).toEqual(
      expect.arrayContaining(['hold RV S1>S2', 'crash S3 losevote', 'opt noop=false']),
    )
    expect(looks(await rerun(text))).toEqual(looks(endOf(run)))
  })

  it('states a serial number where it is not the next, and writes what can be written', async () => {
    const { lines } = await written(
      () => put('x', 'a b', 1),
      () => put('a=b', '#1', 2),
      () => put('x', '2', 2),
      () => ({ type: 'get', key: 'x', server: s1, mode: 'lease', as: { client: 'A', serial: 3 } }),
    )
    expect(lines.filter((line) => line.includes('@'))).toEqual([
      'put A x=a_b @S1',
      'put A.2 a_b=_1 @S1',
      'put A.3 x=2 @S1 seq=2',
      'get A.4 x @S1 mode=lease',
    ])
  })

  it('notes each key and value that it changes, and keeps different ones apart', async () => {
    const { lines, notes, text } = await written(
      () => put('a b', 'nil', 1),
      () => put('a=b', '1', 2),
      () => put('a_b', '2', 3),
      () => put('a b', '3', 4),
    )
    expect(lines.filter((line) => line.includes('@')).map((line) => line.split(' ')[2])).toEqual([
      'a_b=nil_',
      'a_b_2=1',
      'a_b_3=2',
      'a_b=3',
    ])
    expect(notes).toEqual([
      'The value "nil" is written as nil_.',
      'The key "a b" is written as a_b.',
      'The key "a=b" is written as a_b_2.',
      'The key "a_b" is written as a_b_3.',
    ])
    await rerun(text)
  })

  it('keeps rules that are switched off, and on again, and limits that are set and lifted', async () => {
    const { run, text, lines, notes } = await written(
      () => ({ type: 'setRule', rule: 'oneVotePerTerm', isOn: false }),
      () => ({ type: 'setOptions', options: { maxEntries: 3 } }),
      () => campaign(s1),
      () => ({ type: 'setRule', rule: 'commitOnlyOwnTerm', isOn: false }),
      () => ({ type: 'setRule', rule: 'oneVotePerTerm', isOn: true }),
      () => ({ type: 'setOptions', options: { maxEntries: 1_000_000 } }),
    )
    expect(notes).toEqual([])
    expect(lines.filter((line) => line.startsWith('opt ')).slice(-5)).toEqual([
      'opt oneVotePerTerm=false',
      'opt maxEntries=3',
      'opt commitRule=naive',
      'opt oneVotePerTerm=true',
      'opt maxEntries=none',
    ])
    const again = await rerun(text)
    expect(looks(again)).toEqual(looks(endOf(run)))
    expect(again.rules).toEqual(endOf(run).rules)
    expect(again.options.maxEntries).toBe(1_000_000)
  })

  it('keeps a read in the log where the option sends reads another way', async () => {
    const { lines } = await written(
      () => ({ type: 'setOptions', options: { reads: 'readIndex' } }),
      () => ({ type: 'get', key: 'x', server: s1, mode: 'log', as: { client: 'A', serial: 1 } }),
    )
    expect(lines).toContain('get A x @S1 mode=log')
  })

  it('says what cannot be said, and carries the recording from there', async () => {
    const { run, text, notes } = await written(
      () => campaign(s1),
      () => ({ type: 'crash', server: s2, fault: { type: 'flipBit', record: 0, bit: 1 } }),
    )
    expect(notes).toEqual([
      expect.stringMatching(/^The commands repeat the run up to event \d+\. Its recording has/u),
      'The disk of S2 is damaged in a way that a scenario cannot say.',
    ])
    expect(text).toMatch(/^timeout S1.*\n\nevent \d+\nevent \d+\n\nrecording /mu)
    for (const note of notes) expect(text).toContain(`# Note: ${note}`)
    expect(worldHash(await rerun(text))).toBe(worldHash(endOf(run)))
  })
})

describe('a run of servers that ran by themselves', () => {
  it('comes to the same', async () => {
    const options = {
      seed: 7,
      servers: ['S1', 'S2', 'S3'].map(serverId),
      clients: [clientId('C1.sim')],
      options: defaultRaftOptions,
      rules: allRules,
      links: defaultLinks,
      clientOptions: defaultClientOptions,
      diskMinMs: 0.2,
      diskMaxMs: 1,
    }
    const first = newWorld(headerOf(options))
    const steps: RecordedStep[] = []
    const simulation = createSimulation({
      ...options,
      watch: ({ record, applied }) => steps.push({ record, applied, event: applied.world.count }),
    })
    const submit = (value: string) =>
      simulation.submit(clientId('C1.sim'), { type: 'put', key: 'x', value }, null, () => {})
    for (let i = 0; i < 5; i++) simulation.later(400 + 100 * i, () => submit(String(i)))
    simulation.run(1000)
    const { text, notes } = await scenarioOf(recordingOf(first, steps))
    expect(notes).toEqual([])
    expect(text).toMatch(/^register C1 @S\d/m)
    expect(text).toMatch(/S1\.log=1,1,1,1/)
    expect(looks(await rerun(text))).toEqual(looks(endOf({ first, steps })))
  })

  it('keeps a write that reached the disk just before a crash', async () => {
    const steps = simulatedSteps(15, 1500)
    const first = newWorld(headerOf(drawPlan(15)))
    const { text } = await scenarioOf(recordingOf(first, steps))
    expect(looks(await rerun(text))).toEqual(looks(endOf({ first, steps })))
  })

  /** Commands can't repeat a batch, or every disk fault. The recording goes on from there. */
  it.each(Array.from({ length: 6 }, (_, i) => ({ seed: i + 5 })))(
    'under faults comes to the same: seed $seed',
    async ({ seed }) => {
      const steps = simulatedSteps(seed, 800)
      const first = newWorld(headerOf(drawPlan(seed)))
      const { text } = await scenarioOf(recordingOf(first, steps))
      expect(looks(await rerun(text))).toEqual(looks(endOf({ first, steps })))
    },
  )
})
