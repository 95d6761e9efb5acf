import { expect, it } from 'vitest'

import { s3 } from '../../../../core/server/testing/servers'
import { linkedRun } from '../../../../playground/testing/linked-run'
import { copiesKnownTo } from './server-counts'

it('the commit of an entry from an earlier term counts the copies of the leader’s own entry', async () => {
  const { steps } = await linkedRun('inherited-commit')
  const world =
    steps
      .map(({ applied }) => applied.world)
      .find(({ servers }) => servers[s3]?.server?.raft.commitIndex === 5) ?? expect.unreachable()
  const leader = world.servers[s3] ?? expect.unreachable()
  expect(copiesKnownTo(leader, 4, world)?.text).toBe('3 of 5 confirm index 5')
})
