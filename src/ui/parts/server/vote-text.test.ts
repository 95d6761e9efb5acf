import { describe, expect, it } from 'vitest'

import { assert } from '../../../core/lib/assert'
import { serverId } from '../../../core/raft/index'
import { s1, s2, s3 } from '../../../core/server/testing/servers'
import type { World } from '../../../core/world/world'
import { openDebugger } from '../../../playground/debug/open-debugger'
import { shownBranch } from '../../../playground/store/debug-store'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import { serverView, spokenServer } from './server-view'
import { voteText } from './vote-text'

async function worldAfter(lines: string, servers = 'S1 S2 S3'): Promise<World> {
  const parsed = parseScenario(`cluster ${servers}\n${lines.replaceAll('; ', '\n')}`)
  assert(parsed.type !== 'bad', 'the scenario can be read')
  const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
  expect((await runScenario(parsed.scenario, cluster)).failures).toEqual([])
  const { id, length } = shownBranch(cluster.state())
  return cluster.worldAt(length, id)
}

describe('the votes below the servers', () => {
  it.each([
    ['timeout S1; deliver RV S1>S2', false, '1 of 3 votes | voted for S1 | '],
    ['timeout S1; settle', false, ' |  | '],
    ['timeout S1; settle', true, '3 of 3 votes | voted for S1 | voted for S1'],
    ['timeout S1; drop RV S1>S3; settle', true, '2 of 3 votes | voted for S1 | '],
    ['timeout S1; settle; timeout S3', false, ' |  | 1 of 3 votes'],
    ['timeout S1; settle; timeout S3', true, '2 of 3 votes |  | 1 of 3 votes'],
    ['timeout S1; settle; crash S1; timeout S3', false, ' |  | 1 of 3 votes'],
    ['timeout S1; deliver RV S1>S2; timeout S1', false, '1 of 3 votes |  | '],
    [
      'timeout S1 S3; deliver RV S1>S2; timeout S1',
      true,
      '1 of 3 votes | voted for S1 | 1 of 3 votes',
    ],
    ['timeout S1; timeout S3; settle', false, ' |  | '],
    ['timeout S1; timeout S3; settle; crash S1', false, ' |  | '],
    ['timeout S1; settle; part S1,S2|S3; timeout S3', false, ' |  | 1 of 3 votes'],
    ['node S1 term=1 vote=S1; node S2 role=leader term=2 vote=S2; ready', false, ' |  | '],
    ['node S1 term=1 vote=S1; ready', false, 'voted for itself |  | '],
    ['node S1 role=leader term=1 vote=S1; ready', true, ' |  | '],
  ])('after “%s”, with the tally %s: %s', async (lines, hasTally, texts) => {
    const world = await worldAfter(lines)
    const found = [s1, s2, s3].map((id) => voteText(world, id, hasTally))
    expect(found.join(' | ').replaceAll('\u00a0', ' ')).toBe(texts)
  })
})

describe('the name of a server’s button', () => {
  it.each([
    ['timeout S1', 'S1, candidate, term 1, 1 of 3 votes, log ends at 0, commit 0'],
    [
      'node S1 term=2 log=1,2 commit=1; ready; freeze S1',
      'S1, frozen, follower, term 2, log ends at 2, commit 1',
    ],
    ['timeout S1; crash S1', 'S1, crashed, term 1, log ends at 0, commit 0'],
    [
      'timeout S2; settle; put c1.a x=1 @S2; settle; demote S1; settle; crash S1',
      'S1, crashed, learner, term 1, log ends at 2, commit 0',
    ],
  ])('after “%s” is “%s”', async (lines, name) => {
    const view = serverView(await worldAfter(lines), s1)
    expect(view && spokenServer('S1', view)).toBe(name)
  })
})

describe('a server’s role follows its own log', () => {
  const led = 'timeout S1; settle; put A x=1 @S1; settle'
  const parted = `${led}; part S1,S2|S3,S4,S5`
  const withLearner = `${led}; demote S5; settle; hb S1; settle`
  it.each([
    [`${parted}; remove S5; settle`, 'follower', 'not a member in S1’s log'],
    [`${parted}; demote S5; settle`, 'follower', 'learner in S1’s log'],
    [`${parted}; remove S5; settle; timeout S3; settle`, 'follower', ''],
    [
      `${led}; part S1,S2,S3,S4|S5; remove S5; settle`,
      'follower',
      'not a member, but does not know it',
    ],
    [withLearner, 'learner', ''],
    [
      `${led}; part S1|S2,S3,S4,S5; timeout S2; settle; put B x=2 @S2; settle; demote S5; settle; crash S2`,
      'learner',
      '',
    ],
    [`${withLearner}; part S1,S2|S3,S4,S5; promote S5; settle`, 'learner', 'voter in S1’s log'],
    [
      `${withLearner}; part S1,S5|S2,S3,S4; promote S5; settle; timeout S2; settle`,
      'follower',
      'learner in S2’s log',
    ],
  ])('after “%s”, S5 is a %s: “%s”', async (lines, role, otherStanding) => {
    const world = await worldAfter(lines, 'S1 S2 S3 S4 S5')
    expect(serverView(world, serverId('S5'))).toMatchObject({ role, otherStanding })
  })
})
