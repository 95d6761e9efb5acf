import { expect, it } from 'vitest'

import { plainHeader } from '../../../core/world/testing/header'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import type { RecordedStep } from '../../../runtime/cluster/cluster'
import { describeStep } from '../../../core/explain/sentences'
import { serverId } from '../../../core/raft/index'
import { eventsOfCommand } from './command-events'

it('a write is explained from its request to its answer', async () => {
  const cluster = openSimulatedCluster(plainHeader)
  const steps: RecordedStep[] = []
  cluster.subscribe((event) => {
    if (event.type === 'records') steps.push(...event.steps)
  })
  const put = { type: 'put', key: 'x', value: '1', server: null, mode: null, as: null } as const
  await cluster.request({ type: 'timeout', server: serverId('S1'), timer: 'election' })
  for (const key of ['y', 'x']) {
    let isPending = true
    void cluster.request({ ...put, key }).then(() => (isPending = false))
    while (isPending) await cluster.request({ type: 'step' })
  }
  const events = eventsOfCommand(steps, 'x')
  expect(steps.filter(({ event }) => events.has(event)).map(describeStep)).toEqual([
    'C1 asks the cluster: put x=1.',
    'S1 adds index 4 to its log in term 1: put x=1 (§5.3).',
    'S1 has write 5 on its disk.',
    'S1 sends heartbeats to S2, S3 as the leader (§5.2).',
    expect.stringMatching(/^S3 appends 1 entry from S1: its log now ends at index 4/),
    'S3 has write 5 on its disk.',
    expect.stringContaining('S1 commits index 4: stored on 2 of 3'),
    'C1 gets the answer to “put x=1”: x=1.',
  ])
  expect(eventsOfCommand(steps, 'z').size).toBe(0)
})
