import { expect, test } from './pages/test'

test('edited logs run on real servers, and a reload loses neither them nor the old run', async ({
  page,
  raft,
  view,
  debug,
}) => {
  await raft.openWithLeader()
  await raft.put('x', '1')
  const lastIndex = (await raft.untilConverged()).committed
  await view.button('Edit logs').click()
  await view.endOfLog('S2').click()
  await page.keyboard.type('70')
  await expect(view.text(/term 70 can be lost/u)).toBeVisible()
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 720 })
    expect(await view.axeInLightAndDark()).toEqual([])
  }

  await page.reload()
  await view.button('Run from here').click()
  await expect(view.entry('S2', lastIndex + 1)).toHaveText('70')
  await raft.play()
  await raft.put('y', '2')
  await raft.reload()
  await raft.play()
  expect((await raft.get('x')).reply).toEqual({ type: 'ok', value: '1' })
  expect((await raft.untilLeader()).term).toBeGreaterThan(70)
  await view.showPanel('Branches')
  await expect(debug.list).toContainText(/edited logs/u)
  await expect(debug.list).toContainText(/main/u)
})
