import * as fc from 'fast-check'
import { expect, it } from 'vitest'

import { searchSize } from '../../core/lib/testing/search-size'
import { sentencesOf } from '../../core/explain/sentences'
import { createCheckedFold } from '../../core/invariants/checked-fold'
import { RequestError } from '../../core/lib/request-error'
import { defaultRaftOptions, paperOptions } from '../../core/raft/index'
import { ruleNames, type RuleName } from '../../core/raft/rule-table'
import { newWorld } from '../../core/world/new-world'
import { recordedStep, type RecordedStep } from '../../core/world/recorded-step'
import type { Request } from '../../core/world/request'
import { plainHeader } from '../../core/world/testing/header'
import type { World } from '../../core/world/world'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { finish } from '../../runtime/recording/shared-run'
import { parseScenario } from '../../runtime/scenario/language/parse'
import { ruleScenarios } from '../../runtime/scenario/rules/rule-scenarios'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { runScenario } from '../../runtime/scenario/run/run'
import { newCoverage } from '../../runtime/sim/coverage'
import { drawPlan } from '../../runtime/sim/draw-plan'
import { runPlan } from '../../runtime/sim/run-plan'
import { headerOf } from '../../runtime/sim/simulation'
import type { Debugger } from '../debug/debugger'
import { openDebugger } from '../debug/open-debugger'
import { findMistake } from '../debug/why/mistake'
import { handOverActs, memberActs, minorityActs, mixedActs, playActs } from '../testing/acted-run'
import { checkStory } from '../testing/false-claims'
import { linkedRun } from '../testing/linked-run'

/** `STORY_SEEDS=10` runs ten times as many. */
const rounds = Number(process.env['STORY_SEEDS'] ?? 1)
/** With more commands than this, the story would only count them. */
const commands = 7

/** A fuzzed run with few commands. Its options, members and faults depend on the seed. */
function checkRun(seed: number, ruleOff: RuleName | undefined) {
  const drawn = drawPlan(seed, ruleOff === undefined ? {} : { [ruleOff]: false })
  const sent = drawn.actions.filter(({ action }) => action.type === 'submit')
  const stride = Math.ceil(sent.length / commands)
  const actions = drawn.actions.filter((each) => Math.max(0, sent.indexOf(each)) % stride === 0)
  const first = newWorld(headerOf(drawn))
  let world = first
  const steps = runPlan({ ...drawn, actions }, newCoverage()).records.map((record) => {
    const step = recordedStep(world, record)
    world = step.applied.world
    return step
  })
  return checkStory(first, steps)
}

it('answers to a later leader are not told as confirming the one that first had a read', () => {
  expect(checkRun(1027, 'giveUpTransfer').falseOnes).toEqual([])
})

it('a handover that was given up is late also when the successor’s term ends the leadership', () => {
  expect(checkRun(468, undefined).falseOnes).toEqual([])
})

it('a candidate’s requests do not repeat what was true before an earlier term was won', () => {
  expect(checkRun(99, 'oneChangeAtATime').falseOnes).toEqual([])
})

const cases = [
  ...ruleNames,
  ...Array.from({ length: searchSize({ usual: 5, nightly: 15 }) }, () => undefined),
]

it.each(
  Array.from(
    { length: cases.length * rounds },
    (_, i) => [i + 1, cases[i % cases.length]] as const,
  ),
)('the story of fuzzed run %i says nothing false (rule off: %s)', (seed, rule) => {
  const { sentences, falseOnes } = checkRun(seed, rule)
  expect(sentences).not.toEqual([])
  expect(falseOnes).toEqual([])
})

it('the story of an old entry that is committed and put into a snapshot in one step says nothing false', () => {
  expect(checkRun(173, undefined).falseOnes).toEqual([])
})

async function checkScenario(text: string) {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
  await runScenario(parsed.scenario, cluster)
  return checkBranch(cluster)
}

async function checkBranch(cluster: Debugger) {
  const { id, earliest, length } = cluster.state().branches.at(-1) ?? expect.unreachable()
  const steps = await cluster.events(earliest + 1, length, id)
  const first = await cluster.worldAt(earliest, id)
  return { first, steps, ...checkStory(first, steps) }
}

/** For each broken invariant, the rule of the mistake that the story marks for it. */
function blamedRules(first: World, steps: readonly RecordedStep[]) {
  const fold = createCheckedFold(first)
  for (const step of steps) fold.check(step)
  return new Map(
    fold.violations().map((symptom) => {
      const until = steps.filter(({ event }) => event <= symptom.event)
      return [symptom.invariant, finish(findMistake({ first, steps: until, symptom }))?.rule]
    }),
  )
}

it.each(ruleNames)('the story of what breaks without %s says nothing false', async (rule) => {
  const { sentences, falseOnes } = await checkScenario(ruleScenarios(rule).off)
  expect(sentences).not.toEqual([])
  expect(falseOnes).toEqual([])
})

it('the story of a commit beside a damaged disk says nothing false', async () => {
  const elected = ['cluster S1 S2 S3', 'timeout S1', 'settle']
  const torn = ['put A x=2 @S1', 'deliver AE S1>S2', 'deliver AE S1>S3', 'crash S2 tear', 'settle']
  const { sentences, falseOnes } = await checkScenario([...elected, ...torn].join('\n'))
  expect(falseOnes).toEqual([])
  expect(sentences).toMatchSnapshot()
})

it.each([
  'overtaken-election',
  'refusal-after-win',
  'late-give-up',
  'late-replies',
  'refusal-without-leader',
  'reply-before-crash',
  'two-stuck-candidates',
])('the story of the run %s says nothing false', async (name) => {
  const { first, steps } = await linkedRun(name)
  const { sentences, falseOnes } = checkStory(first, steps)
  expect(sentences).not.toEqual([])
  expect(falseOnes).toEqual([])
})

it('tells a commit by the old members before the promotion that it allows', async () => {
  const { first, steps, story } = await linkedRun('commit-before-promotion')
  expect(checkStory(first, steps).falseOnes).toEqual([])
  const afterRestart = story.findIndex((step) => step.sentence.startsWith('S2 restarts')) + 1
  const said = story.slice(afterRestart, afterRestart + 3).map((step) => step.sentence)
  expect(said).toHaveLength(3)
  expect(said).toMatchInlineSnapshot(`
    [
      "S2 catches up: S1 sends it x=2, which it lacked.",
      "S1 stores x=2 on 3 of 5 voters, so it is committed. It is in the log more than once, but is executed only once.",
      "S6 becomes a voter, because it has caught up. A majority is now 4 of 6.",
    ]
  `)
})

it('names the server whose reply the client took, if two have answered a read', async () => {
  const { first, steps, story } = await linkedRun('two-replies')
  expect(checkStory(first, steps).falseOnes).toEqual([])
  expect(story.map((step) => step.sentence)).toMatchInlineSnapshot(`
    [
      "S5 times out, asks for votes and wins term 1 with 3 of 5 votes. S1 and S4 also tried.",
      "S5 stores x=old on all 5 servers. A majority is enough, so it is committed.",
      "A client sends get x to S5.",
      "S5’s answer to C1 is held back. It waits until it is released.",
      "S5 stores x=new on all 5 servers. A majority is enough, so it is committed.",
      "S5’s answer to C1 is released. It is on its way again.",
      "S5 has replied with x=old, after a majority has confirmed the leader. The read was sent before x=new was committed.",
    ]
  `)
})

it('calls a refusal only a part of the cause, if that vote would not have been enough', async () => {
  const { story } = await linkedRun('removed-candidate')
  expect(story.map((step) => step.sentence)).toMatchSnapshot()
})

it('tells of an entry that a thawed leader appends and replaces in one step', async () => {
  const { first, steps, story } = await linkedRun('thawed-leader')
  expect(checkStory(first, steps).falseOnes).toEqual([])
  const step = story.find((each) => each.kind === 'replacement') ?? expect.unreachable()
  expect(step.sentence).toMatchInlineSnapshot(
    `"S3 still acts as leader and appends an entry at index 4. It then reads the new leader’s messages, steps down, and replaces that entry, which was never committed."`,
  )
  const event = steps.find((each) => each.event === step.event) ?? expect.unreachable()
  expect(sentencesOf(event)[0]?.text).toMatchInlineSnapshot(`"adds index 4 to its log in term 1"`)
})

it.each([2, 4, 6, 8])(
  'the story of run %i with lost elections says nothing false',
  async (seed) => {
    const { first, steps } = await playActs(mixedActs(seed), seed, {
      ...paperOptions,
      sticky: true,
    })
    const { sentences, falseOnes } = checkStory(first, steps)
    expect(sentences).toContainEqual(expect.stringMatching(/^S\d gets only/u))
    expect(falseOnes).toEqual([])
  },
)

const servers = ['S1', 'S2', 'S3', 'S4', 'S5']
const directions = servers.flatMap((a) => servers.filter((b) => b !== a).map((b) => `${a}>${b}`))
const drawnCuts = await fc.sample(
  fc.shuffledSubarray(directions, { minLength: 2, maxLength: 14 }),
  {
    seed: 1,
    numRuns: 30 * rounds,
  },
)

it.each(drawnCuts.map((cuts) => [cuts.join(' '), cuts] as const))(
  'the story of the one-way cuts %s says nothing false',
  async (_, cuts) => {
    const elected = [`cluster ${servers.join(' ')}`, 'opt noop=true', 'timeout S1', 'settle']
    const acts = ['put A x=1 @S1', 'remove S5', 'crash S4', 'timeout S2', 'timeout S3']
    const { sentences, falseOnes } = await checkScenario(
      [
        ...elected,
        ...cuts.map((cut) => `cut ${cut}`),
        ...acts.flatMap((act) => [act, 'settle']),
      ].join('\n'),
    )
    expect(sentences).toContainEqual(expect.stringMatching(/^S4 crashes/u))
    expect(falseOnes).toEqual([])
  },
)

it.each(Array.from({ length: searchSize({ usual: 4, nightly: 12 }) * rounds }, (_, i) => i + 1))(
  'the story of run %i with a replaced leader, new members and crashes says nothing false',
  async (seed) => {
    const options = seed % 2 === 0 ? defaultRaftOptions : paperOptions
    const { first, steps } = await playActs(memberActs(seed), seed, options)
    const { sentences, falseOnes } = checkStory(first, steps)
    expect(sentences).toContainEqual(expect.stringMatching(/^A partition splits/u))
    expect(falseOnes).toEqual([])
  },
)

const fewSeeds = Array.from(
  { length: searchSize({ usual: 3, nightly: 6 }) * rounds },
  (_, i) => i + 1,
)

it.each(fewSeeds)('the story of run %i with handovers says nothing false', async (seed) => {
  const { first, steps } = await playActs(handOverActs(seed), seed, defaultRaftOptions)
  const { sentences, falseOnes } = checkStory(first, steps)
  expect(sentences).toContainEqual(expect.stringContaining('begins to hand over'))
  expect(falseOnes).toEqual([])
})

it.each(fewSeeds)(
  'the story of run %i blames a commit on a minority for what it breaks',
  async (seed) => {
    const { first, steps } = await playActs(minorityActs(seed), seed, paperOptions)
    const blamed = blamedRules(first, steps)
    const broken = (['Durability', 'Leader Completeness', 'State Machine Safety'] as const).filter(
      (name) => blamed.has(name),
    )
    expect(broken).not.toEqual([])
    expect(broken.filter((name) => blamed.get(name) !== 'majorityCommits')).toEqual([])
    expect(checkStory(first, steps).falseOnes).toEqual([])
  },
)

const anyServer = fc.constantFrom(...plainHeader.servers)
const diskRequests: readonly Request[] = plainHeader.servers.flatMap((server): Request[] => [
  { type: 'disk', server, delayMs: 0, isFull: true },
  { type: 'disk', server, delayMs: 200, isFull: false },
  { type: 'disk', server, delayMs: 0, isFull: false },
  { type: 'crash', server, fault: null },
  { type: 'transfer', server: null, to: server },
])
const anyRequest: fc.Arbitrary<Request> = fc.oneof(
  { weight: 20, arbitrary: fc.constant({ type: 'step' } as const) },
  { weight: 4, arbitrary: fc.constantFrom(...diskRequests) },
  {
    weight: 4,
    arbitrary: fc.record({
      type: fc.constantFrom('restart', 'restart', 'thaw', 'thaw', 'freeze', 'complete'),
      server: anyServer,
    }),
  },
  fc.record({ type: fc.constant('setDisk'), disk: fc.constantFrom('hand', 'auto', 'auto') }),
)

it('the stories of runs with slow, full and held disks say nothing false', async () => {
  const anyRun = fc.array(anyRequest, { minLength: 200, maxLength: 200 })
  const said: string[] = []
  for (const requests of await fc.sample(anyRun, { seed: 1, numRuns: 20 * rounds })) {
    const cluster = openDebugger(openSimulatedCluster(plainHeader))
    for (const request of requests)
      await cluster.request(request).catch((error: unknown) => {
        if (!(error instanceof RequestError)) throw error
      })
    const { sentences, falseOnes } = await checkBranch(cluster)
    expect(falseOnes).toEqual([])
    said.push(...sentences)
  }
  for (const words of [
    '’s disk is full',
    'is slow',
    'works normally',
    'are held',
    'no longer held',
  ])
    expect(said).toContainEqual(expect.stringContaining(words))
})

it.each([
  { sides: 'S1,S2|S3,S4,S5', voters: 'S1,S2,S3', isBlamed: true },
  { sides: 'S1,S2,S3|S4,S5', voters: 'S1,S4,S5', isBlamed: true },
  { sides: 'S1,S2,S3|S4,S5', voters: 'S1,S2,S3,S4', isBlamed: false },
])(
  'a joint change to $voters across $sides is blamed only if a half has no majority',
  async ({ sides, voters, isBlamed }) => {
    const elected = [`cluster ${servers.join(' ')}`, 'opt noop=true', 'timeout S1', 'settle']
    const changed = [`part ${sides}`, 'opt majorityCommits=false', `joint S1 ${voters}`]
    const lost = [
      'crash S1',
      'crash S2 erase',
      'crash S3 erase',
      'restart S2',
      'restart S3',
      'heal',
    ]
    const { first, steps, sentences, falseOnes } = await checkScenario(
      [
        ...elected,
        ...changed,
        'settle',
        'opt majorityCommits=true',
        ...lost,
        'timeout S5',
        'settle',
      ].join('\n'),
    )
    expect(falseOnes).toEqual([])
    expect(sentences).toContainEqual(expect.stringContaining('Leader Completeness'))
    expect([...blamedRules(first, steps).values()].includes('majorityCommits')).toBe(isBlamed)
  },
)
