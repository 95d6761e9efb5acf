import { expect, it } from 'vitest'

import { s3 } from '../../../../core/server/testing/servers'
import { linkedRun } from '../../../../playground/testing/linked-run'
import { copiesKnownTo } from './server-counts'

it('the commit of an entry from an earlier term counts the copies of the leader’s own entry', async () => {
  const { steps } = await linkedRun('inherited-commit')
  const leader = steps
    .map(({ applied }) => applied.world.servers[s3])
    .find((slot) => slot?.server?.raft.commitIndex === 5)
  expect(copiesKnownTo(leader ?? expect.unreachable(), 4)?.text).toBe('3 of 5 confirm index 5')
})
