import { expect, it } from 'vitest'

import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { serverId } from '../../../core/raft/index'
import { defaultLinkRule } from '../../../core/server/links'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import { serverView } from '../../parts/server/server-view'
import { openStores } from '../../parts/stores'
import { electionTimerText, serverWhy } from './server-words'

const S3 = serverId('S3')

/** Three servers after S1 was elected and these lines have run. */
async function played(lines: string) {
  const { cluster, clusterStore } = openStores(openSimulatedCluster(scenarioHeader), {})
  const text = `cluster S1 S2 S3; timeout S1; settle; ${lines}`.replaceAll('; ', '\n')
  const parsed = parseScenario(text)
  if (!('scenario' in parsed)) throw new Error(JSON.stringify(parsed))
  expect((await runScenario(parsed.scenario, cluster)).failures).toEqual([])
  return { cluster, clusterStore }
}

async function panelAfter(lines: string, id = 'S3') {
  const world = (await played(lines)).clusterStore.getState().world!
  const slot = world.servers[serverId(id)]!
  return { why: serverWhy(world, slot), raft: slot.server!.raft }
}

it('a removed follower gets no entries and has no timer', async () => {
  const { why, raft } = await panelAfter(
    'put A x=1 @S1; settle; remove S3; settle; hb S1; settle; hb S1; settle',
  )
  expect(why).toBe('It is not a member, and no leader sends it entries. It waits to be added.')
  expect(electionTimerText(raft, 1e9)).toBe('not running')
})

const replaced =
  'deliver AE S1>S2,S3,S4; freeze S1; timeout S2; deliver RV S2>S3; deliver RVR S3>S2'

it.each([
  ['S1', 'add S4'],
  ['S2', `add S4; ${replaced}`],
])('a new server is sent entries by %s before it has heard from it', async (leader, lines) => {
  const { why } = await panelAfter(`put A x=1 @S1; settle; ${lines}`, 'S4')
  expect(why).toBe(`It is not a member according to its own log, but ${leader} sends it entries.`)
})

it.each([
  { type: 'freeze', server: serverId('S1') },
  { type: 'link', which: { type: 'servers' }, rule: { ...defaultLinkRule, lossPercent: 100 } },
] as const)('a learner is sent nothing after %j', async (fault) => {
  const { cluster, clusterStore } = await played(
    'put A x=1 @S1; settle; demote S3; settle; hb S1; settle',
  )
  await cluster.request(fault)
  const world = clusterStore.getState().world!
  expect(serverWhy(world, world.servers[S3]!)).toBe(
    'It is a learner and has no vote. No leader sends it the log.',
  )
})

it('a learner takes nothing from a leader of an older term', async () => {
  const { why } = await panelAfter(
    'put A x=1 @S1; settle; add S4; settle; hb S1; settle; demote S4; settle; hb S1; settle; ' +
      'part S1|S2,S3,S4; timeout S2; settle; crash S2; heal',
    'S4',
  )
  expect(why).toBe('It is a learner and has no vote. No leader sends it the log.')
})

it('a server that was added while it was cut off does not wait to be added', async () => {
  const { why } = await panelAfter('put A x=1 @S1; settle; add S4; part S1,S2,S3|S4; settle', 'S4')
  expect(why).toBe('It is not a member according to its own log, and no leader sends it entries.')
})

it('a follower that was removed while it was cut off does not know', async () => {
  const { why } = await panelAfter(
    'put A x=1 @S1; settle; part S1,S2|S3; remove S3; settle; hb S1; settle',
  )
  expect(why).toMatch(/^It was removed, but its own log does not say so/)
})

it('a timer that could not fire, as in a frozen server, has run out and no more', async () => {
  const { raft } = await panelAfter('hb S1')
  expect(electionTimerText(raft, 1e9)).toMatch(/^(\d+ ms) of \1$/)
})

it.each([
  [null, 'term 1 on disk', 'Its disk has term 1 and 2 entries.'],
  [{ type: 'erase' }, 'term 0 on disk', 'Its disk is empty.'],
  [{ type: 'loseEntries', count: 1 }, 'term 1 on disk', 'Its disk has term 1 and 1 entry.'],
  [
    { type: 'tearLast' },
    'damaged disk',
    'Its disk is damaged, and only its next start finds out what is left.',
  ],
] as const)('a server that crashed with the fault %j has "%s"', async (fault, note, words) => {
  const { cluster, clusterStore } = await played('put A x=1 @S1; put B x=2 @S1; settle')
  await cluster.request({ type: 'crash', server: S3, fault })
  const world = clusterStore.getState().world!
  expect(serverWhy(world, world.servers[S3]!)).toBe(`The server has crashed. ${words}`)
  expect(serverView(world, S3)?.note).toBe(note)
})

it('a crashed server’s disk has its snapshot', async () => {
  const { clusterStore } = await played(
    'put A x=1 @S1; settle; hb S1; settle; snapshot S3; crash S3',
  )
  const world = clusterStore.getState().world!
  expect(serverWhy(world, world.servers[S3]!)).toMatch(/has term 1, a snapshot and 0 entries\.$/u)
})
