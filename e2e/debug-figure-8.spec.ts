import { Figure8 } from './pages/figure-8'
import { expect, test } from './pages/test'

test('Figure 8 by hand: (d) and (e) from one fork point, side by side, and in one link', async ({
  raft,
  elsewhere,
  share,
  debug,
  view,
}) => {
  const figure8 = new Figure8(raft)
  await figure8.begin()
  await test.step('(a) S1 leads term 2, and its entry reaches S2 alone', () => figure8.a())
  await test.step('(b) S5 leads term 3, and keeps its entry to itself', () => figure8.b())
  await test.step('(c) S1 leads term 4, and its old entry is on a majority', () => figure8.c())
  const parting = await debug.where()
  await test.step('(d) S5 leads term 5, and overwrites it', () => figure8.d())
  const d = await debug.where()
  await test.step('back at (c) it is as it was', async () => {
    await debug.goTo(parting.event)
    expect(await debug.where()).toMatchObject({ event: parting.event, hash: parting.hash })
    await figure8.backTo(parting.event)
  })
  await test.step('(e) S1 gets its own entry to a majority first, and S5 cannot win', () =>
    figure8.e())
  const e = await debug.where()
  expect(e.branch).not.toBe(d.branch)

  await test.step('the list says that the one has split off from the other', async () => {
    await debug.openBranches()
    await expect(debug.branch('fork 1')).toContainText('Split off from “main”')
    await expect(debug.branch('fork 1')).toContainText('your run')
    await debug.branch('main').click()
    await debug.action('Compare with fork 1').click()
  })

  await test.step('side by side: the states, and where they part', async () => {
    await expect(debug.compare).toContainText(`They split after event ${parting.event}.`)
    await expect(debug.endOf('S1', 'left')).toHaveAttribute('data-log', '1,2,4')
    await expect(debug.endOf('S5', 'left')).toHaveAttribute('data-log', '1,2,4')
    await expect(debug.endOf('S1', 'right')).toHaveAttribute('data-log', '1,3')
    await expect(debug.endOf('S5', 'right')).toHaveAttribute('data-log', '1,3')
    await expect(debug.endOf('S5', 'right')).toContainText('leader')
    await expect(debug.endOf('S5', 'left')).toContainText('S5, index 2: term 2')
    await debug.differencesOnly.click()
    await expect(debug.rows('both')).toHaveCount(0)
    await expect(debug.rows('differs').filter({ hasText: 'S2 refuses S5' })).toContainText(
      'S2 votes for S5',
    )
  })

  await debug.rename('main', '(d) S5 overwrites')
  await debug.rename('fork 1', '(e) S1 commits')
  await expect(debug.compare).toContainText(`They split after event ${parting.event}.`)

  const link = await share.copyLink()
  await expect(share.both).toBeChecked()
  await expect(share.both).toHaveAccessibleName(
    'Both branches, (e) S1 commits and (d) S5 overwrites, side by side',
  )
  expect(await view.axe()).toEqual([])
  expect(link.length).toBeLessThan(2000)
  const file = await share.download('Download run')
  await share.close()

  await test.step('opened elsewhere: both, one from the other, the same hashes', async () => {
    await elsewhere.share.openAt(link)
    await expect(elsewhere.share.review).toBeVisible()
    await sameComparison()
    await expect(elsewhere.screen.notices).toHaveCount(0)
    await elsewhere.debug.openBranches()
    await expect(elsewhere.debug.branch('(e) S1 commits')).toContainText(
      'Split off from “(d) S5 overwrites”',
    )
  })

  await test.step('and so is the file', async () => {
    await elsewhere.open()
    await elsewhere.share.drop(file)
    await expect(elsewhere.share.review).toBeVisible()
    await sameComparison()
  })

  await test.step('a phone opens it at its verdict, and gives it the room of the logs', async () => {
    const { page } = elsewhere
    await page.goto('about:blank')
    await page.setViewportSize({ width: 390, height: 844 })
    await elsewhere.share.openAt(link)
    await expect(elsewhere.debug.verdictOfCompare()).toBeInViewport({ ratio: 1 })
    await page.setViewportSize({ width: 844, height: 390 })
    await expect
      .poll(async () => (await elsewhere.debug.compare.boundingBox())?.width)
      .toBeGreaterThan(550)
  })

  await test.step('an event leads to its moment, in its branch', async () => {
    const leads = debug.eventOf('S5 leads term 5')
    await leads.click()
    await expect.poll(async () => (await debug.where()).branch).toBe(d.branch)
    expect((await debug.where()).event).toBeGreaterThan(parting.event)
    await expect(leads).toHaveAttribute('aria-current', 'step')
  })

  expect(await view.axe()).toEqual([])

  await test.step('(d) becomes the user’s run again, and goes on from its end', async () => {
    await debug.branch('(d) S5 overwrites').click()
    await debug.action('Continue here').click()
    await expect(debug.branch('(d) S5 overwrites')).toContainText('your run')
    await debug.fire('S5', 'heartbeat')
    await debug.settle()
    expect(await raft.server('S5')).toMatchObject({ role: 'leader', term: 5 })
    expect(await debug.logs()).toEqual({ S1: '1,3', S2: '1,3', S3: '1,3', S4: '1,3', S5: '1,3' })
  })

  async function sameComparison(): Promise<void> {
    const there = elsewhere.debug
    await expect(there.compare).toContainText(`They split after event ${parting.event}.`)
    await expect(there.firstName).toHaveText('(e) S1 commits')
    await expect(there.secondName).toHaveText('(d) S5 overwrites')
    await expect(there.endOf('S5', 'left')).toHaveAttribute('data-log', '1,2,4')
    await expect(there.endOf('S5', 'right')).toHaveAttribute('data-log', '1,3')
    const found = await there.where()
    expect(found).toMatchObject({ event: e.event, hash: e.hash, isPast: true })
    const other = found.branches.find(({ name }) => name === '(d) S5 overwrites')
    await there.goTo(d.event, other?.id)
    expect(await there.where()).toMatchObject({ event: d.event, hash: d.hash })
    await there.goTo(parting.event, other?.id)
    expect(await there.where()).toMatchObject({ event: parting.event, hash: parting.hash })
  }
})
