import { expect, test } from './pages/test'

test('an address of the first release opens its cluster, at a speed in thousandths', async ({
  page,
}) => {
  await page.goto('?cluster=old&speed=500&greeting=off')
  await page.waitForFunction(() => 'raft' in window && window.raft.state().speed === 0.5)
  await page.evaluate(() => window.raft.ready())
  expect(await page.evaluate(() => window.raft.clusters())).toMatchObject([{ name: 'old' }])
})
