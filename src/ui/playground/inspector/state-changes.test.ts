import { expect, it } from 'vitest'

import { queueOf } from '../../../runtime/cluster/paused'
import { toldCluster } from '../../../runtime/cluster/testing/told-cluster'
import { stateChanges } from '../../../core/explain/state-changes'
import { s1 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'

it('a log of which a snapshot keeps all is no change', async () => {
  const { ask, world, steps } = toldCluster(plainHeader)
  await ask({ type: 'timeout', server: s1, timer: 'election' })
  for (let [next] = queueOf(world()); next !== undefined; [next] = queueOf(world()))
    await ask({ type: 'deliver', message: next.id })
  const { length } = steps
  await ask({ type: 'snapshot', server: s1 })
  const changes = steps.slice(length).flatMap(({ step, before }) => stateChanges(step, before))
  expect(changes.map(({ name }) => name)).toContain('snapshot')
  expect(changes.filter(({ before, after }) => before === after)).toEqual([])
})

it('a crash takes away what was only in memory, and nothing that is on the disk', async () => {
  const { ask, world, steps } = toldCluster(plainHeader)
  await ask({ type: 'timeout', server: s1, timer: 'election' })
  for (let [next] = queueOf(world()); next !== undefined; [next] = queueOf(world()))
    await ask({ type: 'deliver', message: next.id })
  const { length } = steps
  await ask({ type: 'crash', server: s1, fault: null })
  const changes = steps.slice(length).flatMap(({ step, before }) => stateChanges(step, before))
  const names = changes.map(({ name }) => name)
  expect(names).toEqual(expect.arrayContaining(['role', 'nextIndex[S2]']))
  for (const name of ['currentTerm', 'votedFor', 'log', 'snapshot', 'members'])
    expect(names).not.toContain(name)
})

it('a timer has the time left, also after a restart has reset its server’s clock', async () => {
  const { ask, world, steps } = toldCluster(plainHeader)
  await ask({ type: 'crash', server: s1, fault: null }, { type: 'advance', ms: 2000 })
  await ask({ type: 'restart', server: s1 }, { type: 'advance', ms: 100 })
  const { length } = steps
  await ask({ type: 'timeout', server: s1, timer: 'election' })
  const role = world().servers[s1]?.server?.raft.role
  if (role?.type !== 'candidate') expect.unreachable()
  const changes = steps.slice(length).flatMap(({ step, before }) => stateChanges(step, before))
  expect(changes.find(({ name }) => name === 'timer ends')?.after).toBe(
    `in ${Math.round(role.electionTimeout / 100) / 10} ms`,
  )
})
