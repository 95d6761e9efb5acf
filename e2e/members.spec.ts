import { expect, test } from './pages/test'

test('a server that was added is there after a reload', async ({ raft, view }) => {
  await raft.openWithLeader()
  await view.choose('More', 'Members…')
  await view.button('Add learner').click()
  await raft.until(({ servers }) => servers[5]?.membership === 'learner')
  await expect(view.server('S6')).toHaveAttribute('data-role', 'learner')

  for (const reload of ['reload', 'reloadFromDisks'] as const) {
    await raft[reload]()
    await raft.untilLeader()
    await expect(view.servers).toHaveCount(6)
    await expect(view.server('S6')).toHaveAttribute('data-role', 'learner')
  }
})
