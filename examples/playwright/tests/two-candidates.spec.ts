import { expect, test } from 'raft-playground/playwright'

// Time is paused, so each step leads to the same state in every browser.
test.use({ raft: { run: 'two-candidates.raft' } })

test('whoever gets a third vote wins', async ({ cluster }) => {
  await cluster.deliver('RequestVote', { from: 'S1', to: 'S2' })
  await cluster.deliver('RequestVote', { from: 'S1', to: 'S3' })
  await cluster.stepUntil('count(S.role == leader) > 0')
  await expect(cluster).toHaveLeader('S1')
})
