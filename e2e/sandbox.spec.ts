import { chaosIn } from './pages/chaos'
import { expect, test } from './pages/test'

test.use({ viewport: { width: 1280, height: 720 } })

test('by mouse: put on both sides of a partition, heal, go back to the replacement, and reload', async ({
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
  await view.showPanel('Story')
  const replacement = view.eventRows(new RegExp(`${old.id}.* replaces? `))
  await replacement.click()
  await raft.until(({ mode }) => mode === 'review')
  await view.button('Previous step').click()
  await expect(lost).toBeInViewport()
  await expect(replacement).toBeVisible()

  const sentence = await view.sentence.innerText()
  await raft.reload()
  await expect(view.sentence).toHaveText(sentence)
  await expect(lost).toBeInViewport()
  await expect(replacement).toBeVisible()
  await view.choose('More', 'Commands and their results')
  await expect(commands).toHaveCount(3)

  await view.sendTo(rival.id)
  await view.command('explode')
  await raft.page.evaluate(() => window.raft.newCluster(5))
  await expect(view.commandResult).toContainText('End with @S1')
  await expect(view.commandResult).not.toContainText('explode')
  await expect(commands).toHaveCount(0)
  await expect(picker).toHaveText('to any')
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
