import { readFileSync } from 'node:fs'

import { describe, expect, it } from 'vitest'

import { drawInteger, randomFrom } from '../../../core/lib/random'
import { defaultRaftOptions, paperOptions, serverId } from '../../../core/raft/index'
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
import { narrate } from './narrate'
import { lessonOf, tellsStory } from './run-lesson'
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

async function demo(): Promise<ToldRun> {
  const link = readFileSync('src/playground/debug/testing/partition-demo.link.txt', 'utf8').trim()
  const opened = await openLink(link)
  if (opened?.type !== 'opened') throw new Error('the demo opens')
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

describe('a lesson that is made from a run', () => {
  it('tells the partition demo in a page of text', async () => {
    const run = await demo()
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

  it.each([
    ['a snapshot', [put('1'), put('2'), snapshot], /^snapshot S\d$/mu],
    ['a torn write', [put('1'), tear, restart], /^crash S\d tear$/mu],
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

  it('runs, and is mostly short, for random runs', async () => {
    const kinds = [put('1'), put('2'), crashLeader, restart, isolateLeader, heal, snapshot, tear]
    const forms: string[] = []
    for (let seed = 1; seed <= 8; seed++) {
      let random = randomFrom(seed)
      const acts = Array.from({ length: 6 }, () => {
        const { integer, state } = drawInteger(random, 0, kinds.length - 1)
        random = state
        return kinds[integer] ?? heal
      })
      const run = await runOf(acts, seed, seed % 2 === 0 ? paperOptions : defaultRaftOptions)
      const { text, form, notes } = await lessonOf(run)
      forms.push(form)
      await expectToRun(text)
      expect(form === 'short' ? sentencesIn(text) : notes[0]).toEqual(
        form === 'short'
          ? run.scenes.length + 1
          : expect.stringContaining('a line for each message'),
      )
    }
    expect(forms.filter((form) => form === 'short').length).toBeGreaterThanOrEqual(6)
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
  expect(lines.filter((line) => !/^(say|about|show) /u.test(line))).toEqual(text.split('\n'))
  expect(lines.join('\n')).toMatch(
    /S3\nsay "The run begins with 3 servers."\n[^]*settle\nsay "S1 .*\nfork m\n[^]*settle\nsay "S2 /u,
  )
})
