import { expect, test } from './pages/test'

test('a read says how it was answered', async ({ raft, view }) => {
  // In real time a busy machine answers so late that the client tries other servers, and the result says so.
  await raft.open({ speed: 0.1 })
  await raft.untilLeader()
  await view.command('put x 7')
  await expect(view.commandResult).toContainText('committed')
  await raft.untilConverged()

  await view.command('get x')
  await expect(view.commandResult).toHaveText(/^S\d: x=7, by ReadIndex, [\d.]+ ms$/)
  await view.command('get x lease')
  await expect(view.commandResult).toHaveText(/^S\d: x=7, by lease, [\d.]+ ms$/)
  await view.command('get x log')
  await expect(view.commandResult).toHaveText(/^S\d: x=7, committed at index \d+, [\d.]+ ms$/)
  await view.command('get x local @S2')
  await expect(view.commandResult).toHaveText(/^S\d: x=7, which may be old, [\d.]+ ms$/)
  await view.command('get x soon')
  await expect(view.commandResult).toContainText('The read mode is log, readindex, lease')
})

test('cut off from the leader only a local read is answered, and it is old', async ({
  raft,
  view,
}) => {
  const [alone = ''] = await raft.othersThan((await raft.openWithLeader()).id)
  await raft.put('x', 'old')
  await raft.untilConverged()
  await raft.partition([alone], await raft.othersThan(alone))
  expect(await raft.put('x', 'new')).toMatchObject({ type: 'done' })

  await view.command(`get x local @${alone}`)
  await expect(view.commandResult).toHaveText(/^S\d: x=old, which may be old/)
  await view.command(`get x readindex @${alone}`)
  await expect(view.commandResult).toHaveText(/^unknown: no answer in time$|^redirected: /)

  await raft.heal()
  await raft.untilConverged()
  await view.command(`get x readindex @${alone}`)
  await expect(view.commandResult).toHaveText(/^S\d: x=new, by ReadIndex/)
})
