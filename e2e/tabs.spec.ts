import { Learn } from './pages/learn'
import type { RaftPage } from './pages/raft-page'
import { expect, test } from './pages/test'

test('one tab at a time runs the cluster', async ({ raft, otherTab, view }) => {
  await test.step('a second tab leaves the cluster alone, says so, and offers its own', async () => {
    await raft.openWithLeader()
    // With ten servers on few cores, a busy machine alone could cause an election.
    await raft.pause()
    const before = await raft.stateOnceSettled()

    await otherTab.visit()
    await expect(otherTab.screen.text('This cluster runs in another tab.')).toBeVisible()
    await otherTab.screen.openOwnCluster()
    await otherTab.openedWithLeader()
    await otherTab.put('x', 'of the other cluster')

    const after = await raft.stateOnceSettled()
    expect(after.servers.map(({ id, incarnation, term }) => ({ id, incarnation, term }))).toEqual(
      before.servers.map(({ id, incarnation, term }) => ({ id, incarnation, term })),
    )
    await raft.play()
    expect(await raft.get('x')).toMatchObject({ reply: { value: null } })
    await view.expectOneLeader()
  })

  await test.step('the cluster moves to the second tab once the first is closed', async () => {
    await raft.put('x', 'of the first tab')
    await raft.audit()
    await otherTab.visit()
    await expect(otherTab.screen.text('This cluster runs in another tab.')).toBeVisible()
    await raft.close()
    await otherTab.untilFree()

    await otherTab.openWithLeader()

    expect(await otherTab.get('x')).toMatchObject({ reply: { value: 'of the first tab' } })
  })
})

test('a second tab opens lessons and links', async ({ raft, otherTab }) => {
  await raft.open()

  await test.step('a tab that was refused the cluster has the site’s navigation', async () => {
    const { page, screen } = otherTab
    const links = (tab: RaftPage) => tab.screen.sections
    for (const [section, card] of [
      ['Learn', 'One server'],
      ['Demos', 'A split vote'],
    ] as const) {
      await page.goto('about:blank')
      await otherTab.visit('./?speed=0#/sandbox')
      await expect(screen.text('This cluster runs in another tab.')).toBeVisible()
      await expect(links(otherTab)).toHaveText(await links(raft).allTextContents())

      await screen.pageLink(section).click()

      await expect(screen.text(card).first()).toBeVisible()
    }
    await screen.text('A split vote').click()
    await screen.expectSlide(/^A server asks for votes/u)
    await page.goto('about:blank')
  })

  await test.step('a tab that was refused the cluster opens a lesson', async () => {
    await otherTab.visit('./?speed=0#/sandbox')
    await expect(otherTab.screen.text('This cluster runs in another tab.')).toBeVisible()

    await otherTab.visit('./?speed=0#/learn/figure-8')

    await expect(new Learn(otherTab.page).text).toBeVisible()
    await otherTab.ready()
  })

  await test.step('a link in a second tab leads to a new cluster, and says why', async () => {
    await otherTab.audit()
    // Otherwise only the hash would change, and the page would not start again.
    await otherTab.page.goto('about:blank')
    await otherTab.visit('./?speed=0#/run?rule=oneVotePerTerm')
    await expect(otherTab.share.review).toBeVisible()
    await expect(otherTab.screen.infos).toHaveCount(0)

    await otherTab.screen.pageLink('Sandbox').click()

    await expect(otherTab.screen.infos).toHaveText(
      'Your cluster was in use in another tab, so this tab has a new one. The menu lists both under Saved clusters.',
    )
  })
})
