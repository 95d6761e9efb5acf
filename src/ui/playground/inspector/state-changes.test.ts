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
