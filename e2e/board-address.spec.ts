import type { RaftState } from '../src/playground/api/snapshot'
import { Article } from './pages/article'
import { expect, test } from './pages/test'

function logsOf({ servers }: RaftState): string {
  return servers.map(({ log }) => log.map(({ term }) => term).join()).join(';')
}

test('a typed board runs on real servers, through a reload and the browser’s Back', async ({
  raft,
}) => {
  const shows = (logs: string) => expect.poll(async () => logsOf(await raft.state())).toBe(logs)
  await raft.visit('./?speed=1#/board?logs=1,1,4;1,3;;2')
  await raft.ready()
  await shows('1,1,4;1,3;;2')
  await raft.page.evaluate(() => (location.hash = '#/board?logs=3;3,3,4;3,3,5&first=10'))
  await shows('3;3,3,4;3,3,5')
  await raft.page.goBack()
  await shows('1,1,4;1,3;;2')

  await raft.play()
  await raft.put('x', '1')
  await expect(raft.page).toHaveURL(/&try=/u)
  await raft.untilConverged()
  await raft.pause()
  await raft.reloadToBranch()
  await raft.play()
  expect((await raft.get('x')).reply).toEqual({ type: 'ok', value: '1' })
  const [first] = (await raft.untilConverged()).servers
  expect(first?.log[0]).toMatchObject({ term: 1, type: 'bare' })
})

test('an article shows a board, or why it is refused', async ({ page }) => {
  const article = new Article(page)
  await article.openOwn(`
    <raft-run src="#/board?logs=1,2,4;1,2;1,2;1;1,3"></raft-run>
    <raft-run src="#/board?logs=2,1;1"></raft-run>`)
  const board = article.picture(1)
  await expect(board.entry('S5', 2)).toContainText('3')
  await board.press('Next')
  await board.expectText(/term 5/u)
  await article.picture(2).expectProblem(/Terms never fall/u)
})
