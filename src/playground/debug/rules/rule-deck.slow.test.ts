import { readdirSync } from 'node:fs'

import { expect, it } from 'vitest'

import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { allRules, type Rules } from '../../../core/raft/index'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { ruleScenarios } from '../../../runtime/scenario/rules/rule-scenarios'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import { plainHeader } from '../../../core/world/testing/header'
import { openDebugger } from '../open-debugger'
import { makeRuleDeck } from './rule-deck'

const rules = Object.keys(allRules) as (keyof Rules)[]

async function failingLines(text: string): Promise<readonly (string | undefined)[]> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const { failures } = await runScenario(parsed.scenario, openSimulatedCluster(scenarioHeader))
  return [...new Set(failures.map(({ line }) => text.split('\n')[line - 1]))]
}

it('every rule has a scenario, and every scenario a rule', () => {
  const files = readdirSync('src/runtime/scenario/rules').filter((name) => name.endsWith('.raft'))
  expect(files.toSorted()).toEqual(rules.map((rule) => `${rule}.raft`).toSorted())
})

it.each(rules)('%s: the damage happens without the rule, and not with it', async (rule) => {
  const { off, on, mutant } = ruleScenarios(rule)
  const damage = /^expect .*$/mu.exec(off)?.[0]
  const safe = 'expect violation=none broken=none lin=true'
  expect(await failingLines(off)).toEqual([])
  expect(await failingLines(`${on}${safe}\n${damage}`)).toEqual([damage])
  expect(await failingLines(mutant)).toEqual([mutant.split('\n').at(-1)])
})

it.each(rules)('%s: the run opens at its damage, beside the run with the rule', async (rule) => {
  const { run, deck } = await makeRuleDeck(rule)
  const off = deck.slides[0]?.point ?? expect.unreachable()
  const debug = openDebugger(openSimulatedCluster(plainHeader))
  const { beside } = await debug.open(run)
  const { branches, moment, live, own } = debug.state()
  const [, withRule, withoutRule] = branches
  expect(live).toBe(own)
  expect(moment).toMatchObject({ branch: beside, event: off.event })
  expect(moment?.world.rules).toEqual({ ...allRules, [rule]: false })
  expect(withRule).toMatchObject({ violations: [], divergence: null, isCompared: true })
  expect(withoutRule).toMatchObject({ divergence: null, isCompared: true })
  expect(withoutRule?.violations.filter(({ event }) => event > off.event)).toEqual([])
  expect(withoutRule?.length).toBeLessThan(120)
  for (const { sentence } of deck.slides) expect(sentence).toMatch(/^.{20,150}\.$/u)
})

it.each([
  ['matchOnlyGrows', 'Monotonic Indexes'],
  ['ignoreStaleSnapshots', 'Monotonic Indexes'],
  ['commitOnlyMatched', 'State Machine Safety'],
] as const)('%s: people and programs are told of %s', async (rule, name) => {
  const debug = openDebugger(openSimulatedCluster(plainHeader))
  await debug.open((await makeRuleDeck(rule)).run)
  const withoutRule = debug.state().branches[2]
  expect(withoutRule?.timeline.violations.map(({ invariant }) => invariant)).toContain(name)
  expect(withoutRule?.violations.map(({ invariant }) => invariant)).toContain(name)
})

it.each([
  ['majorityElects', 'becameLeader'],
  ['readWhenApplied', 'readAnswered'],
  ['ignoreStaleSnapshots', 'snapshotInstalled'],
] as const)('%s: the deciding event is %s, although more follow', async (rule, decision) => {
  const debug = openDebugger(openSimulatedCluster(plainHeader))
  await debug.open((await makeRuleDeck(rule)).run)
  const { moment } = debug.state()
  expect(moment?.isEnd).toBe(false)
  expect(moment?.recent.at(-1)?.applied.decisions.map(({ type }) => type)).toContain(decision)
})
