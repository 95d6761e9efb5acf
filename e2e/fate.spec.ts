import { FateLane } from './pages/fate'
import { expect, test } from './pages/test'

test('a committed entry survives, and its first moment has a losing future that can be shared', async ({
  raft,
  view,
}) => {
  const fate = new FateLane(raft.page)
  await raft.openWithLeader()
  await raft.put('x', '1')
  await raft.untilConverged()
  await raft.page.evaluate(() => window.raft.pause())
  await fate.ask('S1', 'x=1')
  await fate.expectSurvival('all')
  await fate.pickFirstMoment()
  await fate.expectSurvival('some')
  await fate.press('Show a loss')
  await fate.expectSurvival('none')
  const link = await raft.page.evaluate(() => window.raft.address())
  await fate.press('Leave this future')
  await fate.expectSurvival('some')
  await raft.page.evaluate((text) => window.raft.open(text), link)
  await fate.expectSurvival('none')
  await expect(view.verdicts).toHaveAttribute('data-replay', 'ok')
  await raft.page.setViewportSize({ width: 844, height: 390 })
  await expect.poll(() => fate.ringHeight()).toBeGreaterThan(180)
  await fate.press('Close')
  await expect(fate.lane).toBeHidden()
  await expect(view.tool('Crash')).toBeVisible()
})
