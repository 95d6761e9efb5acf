import { expect, it } from 'vitest'

import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { serverId } from '../../../core/raft/index'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import { openStores } from '../../parts/stores'
import { electionTimerText, serverWhy } from './server-words'

/** S3 after S1 was elected and these lines have run. */
async function third(lines: string) {
  const { cluster, clusterStore } = openStores(openSimulatedCluster(scenarioHeader), {})
  const text = `cluster S1 S2 S3; timeout S1; settle; ${lines}`.replaceAll('; ', '\n')
  const parsed = parseScenario(text)
  if (!('scenario' in parsed)) throw new Error(JSON.stringify(parsed))
  expect((await runScenario(parsed.scenario, cluster)).failures).toEqual([])
  const world = clusterStore.getState().world!
  const slot = world.servers[serverId('S3')]!
  return { why: serverWhy(world, slot), raft: slot.server!.raft }
}

it('a removed follower gets no entries and has no timer', async () => {
  const { why, raft } = await third(
    'put A x=1 @S1; settle; remove S3; settle; hb S1; settle; hb S1; settle',
  )
  expect(why).toBe('It is not a member, and no leader sends it entries. It waits to be added.')
  expect(electionTimerText(raft, 1e9)).toBe('not running')
})

it('a follower that was removed while it was cut off does not know', async () => {
  const { why } = await third(
    'put A x=1 @S1; settle; part S1,S2|S3; remove S3; settle; hb S1; settle',
  )
  expect(why).toMatch(/^It was removed, but its own log does not say so/)
})

it('a timer that could not fire, as in a frozen server, has run out and no more', async () => {
  const { raft } = await third('hb S1')
  expect(electionTimerText(raft, 1e9)).toMatch(/^(\d+ ms) of \1$/)
})
