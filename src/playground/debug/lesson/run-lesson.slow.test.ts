import { readFileSync } from 'node:fs'

import { describe, expect, it } from 'vitest'

import { drawInteger, randomFrom } from '../../../core/lib/random'
import { defaultRaftOptions, paperOptions, serverId } from '../../../core/raft/index'
import type { Operation } from '../../../core/kv/operation'
import { leaderOf } from '../../../core/world/queries'
import type { Request } from '../../../core/world/request'
import { plainHeader } from '../../../core/world/testing/header'
import type { World } from '../../../core/world/world'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { toldCluster } from '../../../runtime/cluster/testing/told-cluster'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import { openDebugger } from '../open-debugger'
import { openLink } from '../sharing/share-run'
import { shownRun } from '../sharing/written-run'
import { sayLine } from './lesson-lines'
import { narrate } from './narrate'
import { startRehearsal } from './rehearsal'
import { lessonOf, tellsStory } from './run-lesson'
import { serverStates } from './server-state'
import { tellRun, type ToldRun } from './told-run'

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)
type Act = (world: World) => Request

/** A cluster of five whose time runs for 0.8 s after each act. */
async function runOf(acts: readonly Act[], seed = 1, options = paperOptions): Promise<ToldRun> {
  const told = toldCluster({ ...plainHeader, servers, seed, options })
  async function run(): Promise<void> {
    const end = told.world().at + 800_000
    while (told.world().at < end) await told.cluster.request({ type: 'step' })
  }
  await run()
  for (const act of acts) {
    // A command resolves only when it is answered.
    told.ask(act(told.world())).catch(() => {})
    await run()
  }
  return tellRun(
    told.first,
    told.steps.map(({ step }) => step),
    [],
  )
}

const leader = (world: World) => leaderOf(world) ?? serverId('S1')
const follower = (world: World) => servers.find((id) => id !== leader(world)) ?? serverId('S1')
const put =
  (value: string): Act =>
  () => ({ type: 'put', key: 'x', value, server: null, mode: null, as: null })
const read: Act = () => ({ type: 'get', key: 'x', server: null, mode: null, as: null })
const restart: Act = (world) => ({
  type: 'restart',
  server: servers.find((id) => world.servers[id]?.server === null) ?? serverId('S1'),
})
const crashLeader: Act = (world) => ({ type: 'crash', server: leader(world), fault: null })
const isolateLeader: Act = (world) => ({
  type: 'partition',
  groups: [[leader(world)], servers.filter((id) => id !== leader(world))],
})
const heal: Act = () => ({ type: 'heal', from: null, to: null })
const snapshot: Act = (world) => ({ type: 'snapshot', server: leader(world) })
const tear: Act = (world) => ({
  type: 'crash',
  server: follower(world),
  fault: { type: 'tearLast' },
})
const add: Act = () => ({ type: 'addServer', as: 'voter' })
const remove: Act = (world) => ({ type: 'removeServer', server: follower(world) })
const crashFollower: Act = (world) => ({ type: 'crash', server: follower(world), fault: null })
const cutOffTwo: Act = (world) => {
  const two = [leader(world), follower(world)]
  return { type: 'partition', groups: [two, servers.filter((id) => !two.includes(id))] }
}
const oldestLeader = ({ servers: slots }: World) =>
  Object.values(slots)
    .flatMap(({ server }) => (server?.raft.role.type === 'leader' ? [server.raft] : []))
    .toSorted((a, b) => a.currentTerm - b.currentTerm)[0]?.id ?? null
const operations: readonly Operation[] = [
  { type: 'put', key: 'x', value: '1' },
  { type: 'get', key: 'x' },
  { type: 'increment', key: 'x', by: 1 },
  { type: 'cas', key: 'x', expected: '1', value: '9' },
]
const commands = operations.flatMap((operation) =>
  [() => null, oldestLeader].map((serverIn): Act => (world) => ({
    ...operation,
    server: serverIn(world),
    mode: null,
    as: null,
  })),
)
const faults = [crashLeader, crashFollower, isolateLeader, cutOffTwo, tear]
const repairs = [heal, heal, restart, restart, snapshot, add, remove]

/** What a person does: two rounds of a fault and a repair, with commands between them. */
function randomActs(seed: number): readonly Act[] {
  let random = randomFrom(seed)
  const round = [commands, faults, commands, commands, repairs]
  return [...round, ...round].map((acts) => {
    const { integer, state } = drawInteger(random, 0, acts.length - 1)
    random = state
    return acts[integer] ?? heal
  })
}

async function linkedRun(name: string): Promise<ToldRun> {
  const link = readFileSync(`src/playground/debug/testing/${name}.link.txt`, 'utf8').trim()
  const opened = await openLink(link)
  if (opened?.type !== 'opened') throw new Error('the link opens')
  const cluster = openDebugger(openSimulatedCluster(emptyHeader))
  await cluster.open(opened.run)
  const { first, steps, violations } = await shownRun(cluster, async () => {}, 'end')
  return tellRun(first, steps, violations)
}

function scenarioIn(text: string) {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  return parsed.scenario
}

async function expectToRun(text: string): Promise<void> {
  const { failures } = await runScenario(scenarioIn(text), openSimulatedCluster(emptyHeader))
  expect(failures).toEqual([])
}

const sentencesIn = (text: string) => text.match(/^say /gmu)?.length

/** Plays a lesson. Returns its sentences after the first, and the numbers of the steps whose servers aren't the run's. */
async function played(text: string, { scenes }: ToldRun) {
  const statements = scenarioIn(text).lines.flatMap(({ statement }) => statement ?? [])
  const stage = startRehearsal(statements)
  const steps: { line: string; states: readonly string[] }[] = []
  for (const statement of statements) {
    expect(await stage.play(statement)).toBe(true)
    if (statement.type === 'say')
      steps.push({ line: sayLine(statement.text), states: serverStates(stage.world()) })
  }
  await stage.close()
  const told = steps.slice(1)
  const differing = told.flatMap(({ states }, i) =>
    states.every((state) => scenes[i]?.states.has(state)) ? [] : [i + 2],
  )
  return { lines: told.map(({ line }) => line), differing }
}

describe('a lesson that is made from a run', () => {
  it('tells the partition demo in a page of text', async () => {
    const run = await linkedRun('partition-demo')
    const { text, form } = await lessonOf(run)
    expect(form).toBe('short')
    expect(text.split('\n').length).toBeLessThan(100)
    expect(text).toMatch(/^part [^]*^put [^]*^put [^]*^heal$[^]*^say ".*replace/mu)
    expect(sentencesIn(text)).toBe(run.scenes.length + 1)
    await expectToRun(text)
    // The proof notices a missing line and a false sentence.
    expect(await tellsStory(text, run)).toBe(true)
    expect(await tellsStory(text.replace(/^heal\n/mu, ''), run)).toBe(false)
    expect(await tellsStory(text.replace(/^(say ".*)replace/mu, '$1keep'), run)).toBe(false)
  })

  it('tells each step once where a read waits at an old leader until the network heals', async () => {
    const run = await linkedRun('waiting-read')
    const { text, form, notes } = await lessonOf(run)
    expect(form).toBe('short')
    expect(notes).toEqual([expect.stringContaining('retries are left out')])
    expect(text).toMatch(/^pace 2$/mu)
    expect(await played(text, run)).toEqual({
      lines: run.scenes.map(({ step }) => sayLine(step.sentence)),
      differing: [],
    })
  })

  it.each([
    ['a snapshot', [put('1'), put('2'), snapshot], /^snapshot S\d$/mu],
    ['a torn write', [put('1'), tear, restart], /^crash S\d tear$/mu],
    [
      'a write between a torn write and the restart',
      [put('1'), tear, put('2'), restart],
      /^restart S\d$/mu,
    ],
    ['a read at any server', [read], /^get C1 x @S\d/mu],
    ['a new member', [put('1'), add, put('2')], /^add S6$/mu],
    ['a new leader', [put('1'), crashLeader, put('2'), restart], /^restart S\d$/mu],
  ])('is short for %s', async (_, acts, line) => {
    for (const options of [paperOptions, defaultRaftOptions]) {
      const run = await runOf(acts, 1, options)
      const { text, form, notes } = await lessonOf(run)
      expect([form, notes]).toEqual(['short', []])
      expect(text).toMatch(line)
      expect(text.split('\n').length).toBeLessThan(80)
      expect(sentencesIn(text)).toBe(run.scenes.length + 1)
    }
  })

  it('has a line for each message, and says so, where short lines tell another story', async () => {
    const { text, form, notes } = await lessonOf(await runOf([put('two "words" {S1.term}')]))
    expect(form).toBe('exact')
    expect(notes[0]).toMatch(
      /^Short lines could not repeat the step “put x.*has a line for each message\.$/u,
    )
    expect(text).toMatch(/^# Note: Short lines[^]*^say ".*two_/mu)
    await expectToRun(text)
  })

  it('has the steps and the servers of a random run, or says where it differs', async () => {
    const seeds = Array.from({ length: 10 }, (_, i) => i + 1)
    let faithful = 0
    for (const seed of seeds) {
      const options = seed % 3 === 0 ? paperOptions : defaultRaftOptions
      const run = await runOf(randomActs(seed), seed, options)
      const { text, form, notes } = await lessonOf(run)
      const { lines, differing } = await played(text, run)
      const notice = notes.join(' ')
      if (form === 'exact') {
        expect(notice).toContain('a line for each message')
        if (lines.length !== run.scenes.length) expect(notice).toMatch(/steps (differ|that)/u)
        continue
      }
      expect([seed, lines.length]).toEqual([seed, run.scenes.length])
      const named = /In steps? ([\d, ]+), a role/u.exec(notice)?.[1] ?? ''
      expect([seed, named]).toEqual([seed, differing.join(', ')])
      if (differing.length === 0) faithful++
    }
    expect(faithful).toBeGreaterThanOrEqual(8)
  })

  it('is refused while nothing has happened', async () => {
    const { first } = toldCluster(plainHeader)
    await expect(lessonOf(tellRun(first, [], []))).rejects.toThrow('Nothing has happened')
  })
})

it('a scenario gets the sentences of its story in each branch, and keeps its own lines', async () => {
  const text =
    'title "Mine"\ncluster S1 S2 S3\nmark m\ntimeout S1 # first\nsettle\nfork m\ntimeout S2\nsettle'
  const { lines } = await narrate(scenarioIn(text))
  expect(lines.filter((line) => !/^(say|about|show|pace) /u.test(line))).toEqual(text.split('\n'))
  expect(lines.join('\n')).toMatch(
    /S3\nsay "The run begins with 3 servers."\n[^]*settle\nsay "S1 .*\nfork m\n[^]*settle\nsay "S2 /u,
  )
})
