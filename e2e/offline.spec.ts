import { lessonFile } from './pages/lesson-file'
import { expect, test } from './pages/test'

test.use({ serviceWorkers: 'allow' })

test('after the first visit, the cluster and the lessons need no network', async ({
  raft,
  learn,
  hosting,
}) => {
  await raft.openWithLeader()
  await raft.put('x', 'from before')
  await hosting.goOffline(raft.page)
  await raft.reload()
  await raft.untilLeader()
  expect(await raft.get('x')).toMatchObject({ reply: { value: 'from before' } })

  await learn.show()
  await learn.card('Electing a leader').click()
  await expect(learn.text).toContainText(lessonFile('first-leader').say(1))
  await learn.press('ArrowRight', lessonFile('first-leader').say(2))
})
