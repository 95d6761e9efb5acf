import { chaosIn } from './pages/chaos'
import { expect, test } from './pages/test'

test.use({ viewport: { width: 1280, height: 720 } })

test('the four main actions are in view among at most 28 controls', async ({ raft, view }) => {
  await raft.openWithLeader()
  for (const control of [
    view.commandLine,
    ...['Crash', 'Partition', 'Drop'].map((name) => view.tool(name)),
  ])
    await expect(control).toBeInViewport({ ratio: 1 })
  const controls = await view.controls()
  expect(controls).toContain('Send')
  expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(28)

  await view.button('Send').click()
  await expect(view.button(/^Client C1, put x=1 at S\d, done, index \d+$/)).toBeVisible()
  await expect(view.values).toHaveText(Array<string>(5).fill('x=1'))
  await expect(view.entriesWith('S3', 'x=1').first()).toBeVisible()

  await view.choose('Drop', 'Drop 10 % of messages')
  await expect(view.button('10 % dropped between servers: heal')).toBeVisible()
})

test('the main actions are on the server, the link and the message', async ({ raft, view }) => {
  await raft.open({ speed: 0 })
  await view.server('S1').click()
  await view.button('Time out: S1').click()
  await view.message('S1 to S2').click()
  await view.button('Drop this message').click()
  await expect(view.message('S1 to S2')).toHaveCount(0)

  await view.link('S3', 'S4').press('Enter')
  await view.button('Drop half: this link').click()
  await view.link('S3', 'S4').press('Enter')
  await expect(view.button('Drop none: this link')).toBeVisible()
  await expect(view.linkLabel('S3', 'S4')).toHaveText('S3–S4: 50 % dropped')
  await view.choose('Partition', 'Heal all')
  await expect(view.link('S3', 'S4')).toHaveText('Link S3–S4')
  await expect(view.linkLabel('S3', 'S4')).toHaveCount(0)
  await view.button('Cut: this link').click()
  await expect(view.headline).toContainText('S3–S4 cut')

  await view.server('S2').click()
  await view.button('Isolate: S2').click()
  await expect(view.headline).toContainText('5 links are cut')
  await view.server('S2').click()
  await view.button('Reconnect: S2').click()
  await expect(view.headline).toContainText('S3–S4 cut')
  await view.server('S2').click()
  await view.button('Put here: S2').click()
  await expect(view.button(/^Client C1, put x=1 at S2, waits/)).toBeVisible()
  await view.server('S2').click()
  await view.button('Crash: S2').click()
  await expect(view.button('S2 crashed: restart')).toBeVisible()
  await view.server('S2').click()
  await view.button('Restart: S2').click()
  await expect(view.server('S2')).toHaveAttribute('data-role', 'follower')
})

test('by mouse: put on both sides of a partition, heal, go back to the replacement, reload and continue', async ({
  raft,
  view,
}) => {
  const { commands, commandTarget: picker } = view
  // Slow enough that the client waits a minute for its answer.
  await raft.open({ speed: 0.1 })
  await raft.untilLeader()
  await raft.setOptions({ checkQuorum: false })
  await view.choose('More', 'Commands and their results')
  await view.button('Send').click()
  await expect(commands).toHaveText([/^put x=1 to any server S\d: committed at index \d+/])
  const old = await raft.untilLeader()
  await view.choose('Partition', 'Cut off the leader with a minority')
  const rival = await raft.untilLeader({ after: old.term })

  await view.server(old.id).click()
  await view.button(`Put here: ${old.id}`).click()
  await view.showPanel('Commands')
  await expect(commands.first()).toHaveText(
    `put x=2 to ${old.id} waiting: ${old.id} reaches 2 of 5 and needs 3`,
  )
  await view.sendTo(rival.id)
  await view.button('Send').click()
  await expect(commands.first()).toContainText(`put x=3 to ${rival.id} ${rival.id}: committed`)
  await expect(commands.nth(1)).toHaveAttribute('data-state', /waiting|unknown/)
  await commands.first().click()
  await expect(view.entriesWith(rival.id, 'x=3').first()).toHaveAttribute('aria-selected', 'true')
  const lost = view.entriesWith(old.id, 'x=2').first()
  await expect(lost).toBeInViewport()
  await view.showPanel('Commands')

  await view.button(/^partition .*: heal$/).click()
  await expect(commands.nth(1)).toContainText(/S\d replaced its entry at index/)
  await expect(view.headline).not.toContainText('partitioned')
  await expect(lost).toHaveCount(0)

  await view.clickBackground()
  const replacement = view.eventRows(new RegExp(`${old.id}.* replaces? `))
  await replacement.click()
  await raft.until(({ mode }) => mode === 'review')
  await view.button('Previous step').click()
  await expect(lost).toBeInViewport()
  await expect(replacement).toBeVisible()

  await raft.reload()
  await view.button('Continue where I was').click()
  await expect(replacement).toBeVisible()
  await expect(commands).toHaveCount(3)

  await view.sendTo(rival.id)
  await view.command('explode')
  await raft.page.evaluate(() => window.raft.newCluster(5))
  await expect(view.commandResult).toContainText('End with @S1')
  await expect(view.commandResult).not.toContainText('explode')
  await expect(commands).toHaveCount(0)
  await expect(picker).toHaveText('to any')
})

test('by mouse in Present: partition, a write on each side, heal, the replaced entry, and back', async ({
  raft,
  view,
}) => {
  // Slow enough that the client waits a minute for its answer.
  await raft.open({ speed: 0.1 })
  await raft.untilLeader()
  await raft.setOptions({ checkQuorum: false })
  await view.button('Present').click()
  await expect(view.button('Stop presenting')).toBeVisible()
  await view.button('Send').click()
  await expect(view.card('put x=1')).toContainText('done')

  const old = await raft.untilLeader()
  await view.choose('Partition', 'Cut off the leader with a minority')
  const rival = await raft.untilLeader({ after: old.term })
  await view.server(old.id).click()
  await view.button(`Put here: ${old.id}`).click()
  const lost = view.entriesWith(old.id, 'x=2').first()
  await expect(lost).toBeInViewport({ ratio: 1 })
  await view.sendTo(rival.id)
  await view.button('Send').click()
  await expect(view.card(`put x=3 at ${rival.id}`)).toContainText('done')
  await expect(view.card(`put x=2 at ${old.id}`)).toHaveAttribute('data-state', 'waiting')

  await view.button(/^partition .*: heal$/).click()
  await expect(view.entriesWith(old.id, 'x=3').first()).toBeInViewport({ ratio: 1 })
  await expect(lost).toHaveCount(0)
  await expect(view.card('put x=2')).toContainText('replaced')
  await view.expectNoScroll()

  await raft.pause()
  let steps = await view.backTo(new RegExp(`${old.id}.* replaces? x=2 `))
  await expect(view.struckOut(old.id).filter({ hasText: 'x=2' })).toBeInViewport({ ratio: 1 })
  steps += await view.backTo(new RegExp(`${rival.id} stores x=3 .* committed`))
  await expect(lost).toBeInViewport({ ratio: 1 })
  steps += await view.backTo(/^A partition splits the network/)
  await expect(lost).toHaveCount(0)
  expect(steps).toBeLessThanOrEqual(10)
})

test('a stale answer is marked on the card of its client', async ({ raft, view }) => {
  const lines = [
    'cluster S1 S2 S3',
    'timeout S1',
    'settle',
    'part S1,S2|S3',
    'put A x=1 @S1',
    'settle',
  ]
  const text = [...lines, 'get B x @S3 mode=local', 'get C x @S1 mode=local'].join('\n')
  await raft.visit(`./#/scenario?${new URLSearchParams({ text })}`)
  await expect(view.button('Client B, get x (local) at S3, no x, stale')).toBeVisible()
  await expect(view.button('Client C, get x (local) at S1, x=1')).toBeVisible()
  await expect(view.button(/^Client C1/)).toHaveCount(0)
})

test('by mouse in Present: a crash in the past runs on in a new branch, and Live leads back', async ({
  raft,
  debug,
  view,
}) => {
  await raft.open({ speed: 0.2 })
  const old = await raft.untilLeader()
  await view.button('Present').click()
  for (const value of [1, 2]) {
    await view.button('Send').click()
    await expect(view.values).toHaveText(Array<string>(5).fill(`x=${value}`))
  }
  await view.backTo(/x=1/)
  await view.choose('Crash', 'Crash leader')
  await expect(view.infos).toHaveText([
    'This is a new branch, fork 1. Your run is kept, and Live leads back to it.',
  ])
  await raft.untilLeader({ after: old.term })

  await debug.liveToOwn.click()
  await expect(view.values).toHaveText(Array<string>(5).fill('x=2'))
  await expect(view.infos).toHaveCount(0)
})

test('on a phone, no menu covers its server', async ({ raft, view, page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await raft.open({ speed: 0 })
  for (const id of ['S1', 'S2', 'S3', 'S4', 'S5']) {
    await view.server(id).click()
    await expect(view.button(`More: ${id}`)).toBeVisible()
    // A trial fails if another element would get the click.
    await view.server(id).click({ trial: true })
    await view.button(`More: ${id}`).click()
    await expect(view.button(`Freeze: ${id}`)).toBeVisible()
    await view.server(id).click()
    await expect(view.button(`Freeze: ${id}`)).toHaveCount(0)
  }
})

test('the search leads from another page to the command line', async ({ raft, view, page }) => {
  await raft.open({ speed: 0 })
  await page.evaluate(() => (location.hash = '#/learn'))
  await expect(view.commandLine).toHaveCount(0)
  await page.keyboard.press('Control+k')
  await view.wanted.fill('enter a client command')
  await page.keyboard.press('Enter')
  await expect(view.commandLine).toBeFocused()
})

test('chaos that was started by a link shows the moment of its violation', async ({
  raft,
  view,
  page,
}) => {
  await raft.visit('./#/chaos?servers=3&faults=30&majorityCommits=false&seed=1')
  await raft.untilApi()
  await expect(chaosIn(page).section).toContainText('Failed')
  await expect(view.sentence).toContainText('is broken')
  // The audit at the end allows no violation.
  await page.evaluate(() => window.raft.newCluster(3))
})

test('a follower that is timed out by its key wins', async ({ raft, view }) => {
  await raft.openWithLeader()
  await raft.untilConverged()
  await raft.setSpeed(0.05)
  await raft.setOptions({ preVote: false })
  const [follower = ''] = await raft.othersThan((await raft.untilLeader()).id)
  await view.server(follower).click()
  await view.press('t')
  await raft.until(
    ({ servers }, id) => servers.some((each) => each.id === id && each.role === 'leader'),
    follower,
  )
})
