import { FateLane } from './pages/fate'
import { expect, test } from './pages/test'

// The futures are a sample, and some live runs have no loss among a hundred. A scenario is the same every time.
const write = `cluster S1 S2 S3 S4 S5
timeout S1
settle
put c1.a x=1 @S1
settle`

test('a committed entry survives, and its first moment has a losing future that can be shared', async ({
  raft,
  view,
}) => {
  const fate = new FateLane(raft.page)
  await raft.open({ speed: 0 })
  await raft.page.evaluate((lines) => window.raft.scenario(lines), write)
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
