import { readFileSync } from 'node:fs'

import type { RaftPage } from './pages/raft-page'
import { expect, test } from './pages/test'

test.describe('a new visitor', () => {
  test.use({ visitor: 'new' })

  test('goes back and forward through all places', async ({ raft, view, scenario }) => {
    const { page } = raft
    await raft.visit('./?speed=0.3')
    await view.pageLink('Learn').click()
    await expect(page).toHaveURL(/#\/learn$/)
    await view.pageLink('Sandbox').click()
    await expect(page).toHaveURL(/#\/sandbox$/)
    await view.showPanel('Step')
    await scenario.show()
    await expect(page).toHaveURL(/#\/debug\/scenario$/)
    // A dialog that was closed leaves no step behind.
    await view.button('Menu').click()
    await view.button('Help and keys').click()
    await view.button('Close').click()
    await raft.reload()
    await expect(scenario.text).toBeVisible()
    for (const before of [/#\/debug$/, /#\/sandbox$/, /#\/learn$/, /speed=0.3$/]) {
      await page.goBack()
      await expect(page).toHaveURL(before)
    }
    await view.crashLeader.click()
    await expect(view.crashed).toHaveCount(1)
    await view.pageLink('Open the sandbox').click()
    await expect(page).toHaveURL(/#\/sandbox$/)
    await page.goBack()
    await expect(view.crashLeader).toBeEnabled()
  })
})

test('a reload reopens the scene, also after more reloads and a lesson', async ({
  raft,
  view,
  learn,
}) => {
  await raft.openWithLeader()
  await raft.partition(['S1', 'S2'], ['S3', 'S4', 'S5'])
  await raft.pause()
  await raft.crash('S5')
  for (let reloads = 0; reloads < 2; reloads++) {
    await raft.reloadToBranch()
    await expectScene(raft)
  }
  await raft.page.evaluate(() => (location.hash = '#/learn/first-leader'))
  await expect(learn.text).toBeVisible()
  await raft.reloadToBranch()
  await view.pageLink('Sandbox').click()
  await expectScene(raft)
  await raft.reloadToBranch()
  await expectScene(raft)
})

/** Expects a paused cluster with a partition, in which S5 is down. */
async function expectScene(raft: RaftPage): Promise<void> {
  await expect(raft.screen.server('S5')).toHaveAttribute('data-role', 'down')
  await expect(raft.screen.playback).toHaveText(/^Paused/u)
  const { mode, links } = await raft.state()
  expect(mode).toBe('paused')
  expect(links.cuts).not.toEqual([])
}

for (const run of ['own run', 'branch'])
  test(`a new tab continues the ${run} of a closed one`, async ({ raft, otherTab, opened }) => {
    await otherTab.openWithLeader()
    await otherTab.pause()
    if (run === 'branch') await otherTab.page.evaluate(() => window.raft.fork())
    await otherTab.partition(['S1', 'S2'], ['S3', 'S4', 'S5'])
    await otherTab.crash('S5')
    await otherTab.audit()
    opened.splice(opened.indexOf(otherTab), 1)
    await otherTab.page.close()

    // An address with a speed would let time run.
    await raft.page.goto('./')
    await raft.untilApi()
    await expectScene(raft)
    expect(await raft.screen.axe()).toEqual([])
  })

test('a reload shows the branch that was open', async ({ raft, debug, view }) => {
  await raft.openWithLeader()
  await raft.put('x', 'before the fork')
  await raft.untilConverged()
  const past = (await debug.where()).event
  await raft.put('x', 'of my cluster')
  await raft.untilConverged()
  await raft.pause()
  await debug.goTo(past)
  await debug.branchHere()
  await debug.untilPresent()
  await raft.crash('S2')
  await debug.openBranches()
  await debug.rename('fork 1', 'mine')
  await raft.disks.untilKept('main')
  await raft.reloadToBranch()
  await expect(view.server('S2')).toHaveAttribute('data-role', 'down')
  await expect(debug.branch('mine')).toBeVisible()
  expect((await raft.server('S1')).values).toEqual({ x: 'before the fork' })
  await debug.goTo(1)
  expect((await debug.where()).event).toBe(1)
  await debug.showEnd('main')
  await raft.until(({ servers }) => servers.every(({ values }) => values['x'] === 'of my cluster'))
})

test('a reload shows the fork of a linked run, and Back leads to the link', async ({
  raft,
  debug,
  view,
}) => {
  const link = readFileSync('src/playground/testing/stale-read.link.txt', 'utf8').trim()
  await raft.visit(`./${link.slice(link.indexOf('#'))}`)
  await raft.untilApi()
  await debug.branchHere()
  await expect(raft.page).toHaveURL(/#\/run\?.*try=/)
  await debug.untilPresent()
  await raft.crash('S2')
  await debug.openBranches()
  await debug.rename('fork 1', 'mine')
  await raft.reloadToBranch()
  await expect(view.server('S2')).toHaveAttribute('data-role', 'down')
  await debug.openBranches()
  await expect(debug.branch('mine')).toBeVisible()
  await raft.page.goBack()
  await expect(raft.page).toHaveURL(/#\/run\?(?!.*try=)/)
  await expect(raft.share.review).toBeVisible()
  await expect(view.server('S2')).not.toHaveAttribute('data-role', 'down')
})
