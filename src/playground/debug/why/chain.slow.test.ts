import { describe, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { ruleNames, ruleWords } from '../../../core/raft/rule-table'
import {
  clientHistoryFrom,
  foldClients,
  requestsOf,
} from '../../../judge/linearizability/client-history'
import { flatHistory } from '../../../judge/linearizability/history'
import { findWrongAnswers } from '../../../judge/linearizability/wrong-answers'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { ruleScenarios } from '../../../runtime/scenario/rules/rule-scenarios'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import { shownBranch } from '../../store/debug-store'
import type { Debugger } from '../debugger'
import { openDebugger } from '../open-debugger'
import { chainOf } from './chain'
import { effectOf } from './effect'

async function ran(text: string): Promise<Debugger> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
  await runScenario(parsed.scenario, cluster)
  return cluster
}

/** A broken invariant of the shown branch, if possible this one, or else its first wrong answer. */
async function symptomIn(cluster: Debugger, wanted = '') {
  const { id, earliest, length, violations } = shownBranch(cluster.state())
  const steps = await cluster.events(earliest + 1, length, id)
  const first = clientHistoryFrom(await cluster.worldAt(earliest, id))
  const { initial, requests } = requestsOf(steps.reduce(foldClients, first))
  const violation = violations.find(({ invariant }) => invariant === wanted) ?? violations[0]
  return violation ?? findWrongAnswers(flatHistory({ initial, operations: requests })).wrong[0]
}

async function chainOfSymptom(cluster: Debugger, wanted = '') {
  const symptom = (await symptomIn(cluster, wanted)) ?? expect.unreachable('the run has no symptom')
  return chainOf(cluster, shownBranch(cluster.state()), symptom.event, symptom)
}

// The prepared run of ignoreFormerMembers ends before an invariant breaks.
const rules = ruleNames.filter(
  (rule) => ruleWords[rule].protects !== 'liveness' && rule !== 'ignoreFormerMembers',
)

it.each(rules)('the chain of the prepared run without %s ends at that rule', async (rule) => {
  const links = await chainOfSymptom(await ran(ruleScenarios(rule).off), ruleWords[rule].protects)
  expect(links.at(-1)?.mistake?.rule).toBe(rule)
  expect(links.length).toBeLessThanOrEqual(6)
})

describe('Figure 8 without its rule', () => {
  it('leads from the win through a vote to the commit', async () => {
    const links = await chainOfSymptom(await ran(ruleScenarios('commitOnlyOwnTerm').off))
    expect(links.map(({ sentence }) => sentence)).toEqual([
      expect.stringContaining('S5 leads term 5'),
      expect.stringContaining('votes for S5'),
      expect.stringContaining('S5 times out'),
      expect.stringContaining('S1 crashes'),
      expect.stringMatching(/^S1 commits index 2/u),
    ])
    expect(links.at(-1)?.mistake?.note).toContain('With it, S1 may not commit index 2 yet')
  })

  it('is safe in a replay with the rule on', async () => {
    const cluster = await ran(ruleScenarios('commitOnlyOwnTerm').off)
    const mistake = (await chainOfSymptom(cluster)).at(-1)?.mistake ?? expect.unreachable()
    await cluster.replayWithout(mistake.event, mistake)
    const { id, length, violations, divergence } = shownBranch(cluster.state())
    const { servers, rules: now } = await cluster.worldAt(length, id)
    expect({ violations, divergence }).toEqual({ violations: [], divergence: null })
    expect(now.commitOnlyOwnTerm).toBe(true)
    expect(Object.values(servers).at(-1)?.server?.raft.role.type).toBe('leader')
  })
})

const elected = 'cluster S1 S2 S3\nready\ntimeout S1\n'

it('a rule that is off is no mistake if the symptom does not depend on it', async () => {
  const erased = `${elected}deliver RV S1>S2\ndeliver RVR\nget A x @S1 mode=readindex\ndrop *\ncrash S2 erase\nrestart S2`
  const text = `${erased}\ntimeout S3\ndeliver RV S3>S2\ndeliver RVR`
  const cluster = await ran(
    text.replace('ready', 'opt noop=false confirmReads=false readAfterOwnTermCommit=false\nready'),
  )
  const last = (await chainOfSymptom(cluster)).at(-1)
  expect(last).toMatchObject({
    sentence: expect.stringContaining('S2 crashes'),
    mistake: { rule: null },
  })
})

it('the chain of a win ends at the crash before it, and has no mistake', async () => {
  const cluster = await ran(`${elected}settle\ncrash S1\ntimeout S2\nsettle`)
  const branch = shownBranch(cluster.state())
  const world = await cluster.worldAt(branch.length, branch.id)
  const event = effectOf({ type: 'server', server: serverId('S2') }, branch.timeline, world)
  const links = await chainOf(cluster, branch, event ?? 0, null)
  expect(links.map(({ sentence }) => sentence)).toEqual([
    expect.stringContaining('S2 leads term 2'),
    expect.stringContaining('S3 votes for S2'),
    expect.stringContaining('S2 times out'),
    expect.stringContaining('S1 crashes'),
  ])
  expect(links.some(({ mistake }) => mistake !== undefined)).toBe(false)
})
