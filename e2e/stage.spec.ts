import { expect, test } from './pages/test'

test('a server stays where it is dragged, until all are arranged as a ring, and the stage zooms', async ({
  raft,
  view,
  stage,
}) => {
  await raft.open()
  await expect(view.button('Arrange as a ring')).toHaveCount(0)
  const inRing = await stage.placeOf('S2')
  const place = { x: inRing.x - 60, y: inRing.y + 40 }
  await stage.drag('S2', place)
  await expect(view.server('S2')).toHaveAttribute('aria-pressed', 'false')

  await raft.reload()
  await stage.expectAt('S2', place)
  await view.server('S2').focus()
  await view.press('a', 'w')
  await stage.expectAt('S2', { x: place.x - 12, y: place.y - 12 })

  await view.button('Arrange as a ring').click()
  await stage.expectAt('S2', inRing)
  await expect(view.button('Arrange as a ring')).toHaveCount(0)

  await test.step('the stage zooms at the pointer, and fits again', async () => {
    const width = await stage.widthOf('S3')
    await stage.zoomAt('S3')
    await expect.poll(() => stage.widthOf('S3')).toBeGreaterThan(width * 1.2)
    await view.button('Fit').click()
    await expect.poll(() => stage.widthOf('S3')).toBe(width)
  })

  await test.step('a server changes sides of a partition by dragging it there, and by a key', async () => {
    await raft.partition(['S1', 'S2'], ['S3', 'S4', 'S5'])
    await expect(view.headline).toContainText('partitioned: S1 S2 | S3 S4 S5')
    const { x, y } = await stage.placeOf('S1')
    await stage.drag('S5', { x: x - 80, y: y + 10 })
    await expect(view.headline).toContainText('partitioned: S1 S2 S5 | S3 S4')
    await expect(view.link('S1', 'S5')).toHaveText('Link S1–S5')
    await expect(view.link('S4', 'S5')).toHaveText('Link S4–S5, cut')

    await view.server('S5').click()
    await view.press('m')
    await expect(view.headline).toContainText('partitioned: S1 S2 | S3 S4 S5')
  })
})

test('a line across the ring is a partition, and one beside it is nothing', async ({
  raft,
  view,
  stage,
}) => {
  await raft.open()
  const hint = view.text('Draw a line across the ring')
  await expect(hint).toBeVisible()
  const { x, y } = await stage.placeOf('S5')
  await stage.drawLine({ x, y: y - 80 }, { x: x + 30, y: y - 120 }, 'mouse')
  await expect(hint).toBeVisible()

  await stage.drawLine(await stage.between('S1', 'S5'), await stage.between('S2', 'S3'), 'mouse')
  await expect(view.headline).toContainText('partitioned: S1 S2 | S3 S4 S5')
  await expect(view.text('S1 S2 can’t commit')).toBeVisible()
  await raft.heal()
  await expect(view.headline).not.toContainText('partitioned')
  await expect(hint).toHaveCount(0)
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true })

  test('a finger draws a line in any direction, and a tap still selects', async ({
    raft,
    view,
    stage,
  }) => {
    await raft.open()
    await expect(view.text('Draw a line across the ring')).toBeVisible()
    const { x, y } = await stage.between('S3', 'S4')
    await raft.page.touchscreen.tap(x, y)
    await expect(view.button('Cut: this link')).toBeVisible()
    await view.press('Escape')
    await expect(view.button('Cut: this link')).toHaveCount(0)
    await stage.drawLine(await stage.between('S4', 'S5'), await stage.between('S2', 'S3'), 'finger')
    await expect(view.headline).toContainText('partitioned: S1 S2 S5 | S3 S4')
    await stage.drawLine(await stage.between('S1', 'S2'), await stage.between('S3', 'S4'), 'finger')
    await expect(view.headline).toContainText('partitioned: S1 S4 S5 | S2 S3')
  })
})

test('beside Why, a log scrolls steadily, keeps its commands’ texts, and passes axe', async ({
  raft,
  stage,
  view,
}) => {
  await raft.page.setViewportSize({ width: 1280, height: 720 })
  await raft.open()
  const commands = Array.from({ length: 8 }, (_, i) => `x=${i}`)
  const lines = [
    'cluster S1 S2 S3 S4 S5',
    'opt noop=true',
    'ready',
    'timeout S1\nsettle',
    ...commands.map((command, i) => `put A${i} ${command} @S1\nsettle`),
    ...[2, 3, 4, 5, 2, 1].map((server) => `timeout S${server}\nsettle`),
    'put B y=1 @S1\nsettle',
  ]
  await raft.page.evaluate((text) => window.raft.scenario(text), lines.join('\n'))
  await view.button('Why').first().click()
  const strip = stage.logStrip()
  for (const [i, key] of ['Home', 'ArrowRight'].entries()) {
    await strip.press(key)
    await expect(strip).toHaveAttribute('aria-valuenow', `${i + 1}`)
    await expect(stage.commandsInLogOf('S1')).toHaveText(commands)
  }
  const firstIndexes = await stage.dragAlongLogStrip()
  expect(firstIndexes).toEqual(firstIndexes.toSorted((a, b) => a - b))
  expect(new Set(firstIndexes).size).toBeGreaterThan(2)
  expect(await view.axe()).toEqual([])
  await view.showPanel('Step')
  await expect(view.rules).toBeVisible()
  expect(await view.axe()).toEqual([])
})

test('under the pointer, one click drops a message, cuts a link, and crashes or restarts a server', async ({
  raft,
  view,
  stage,
}) => {
  await raft.open()
  await raft.page.evaluate(
    (text) => window.raft.scenario(text),
    'cluster S1 S2 S3\nready\ntimeout S1',
  )
  await view.message('S1 to S2').hover()
  await view.button('Drop S1 → S2').click()
  await expect(view.message('S1 to S2')).toHaveCount(0)
  await expect(view.button('Drop S1 → S2')).toHaveCount(0)

  const { x, y } = await stage.between('S2', 'S3')
  await raft.page.mouse.move(x, y)
  await view.button('Cut S2–S3').click()
  await expect(view.link('S2', 'S3')).toHaveText('Link S2–S3, cut')

  await view.server('S2').hover()
  await view.button('Crash S2').click()
  await expect(view.server('S2')).toHaveAttribute('data-role', 'down')
  await view.button('Restart S2').click()
  await expect(view.server('S2')).toHaveAttribute('data-role', 'follower')

  await raft.page.mouse.move(0, 0)
  await expect(view.button('Crash S2')).toHaveCount(0)
})
