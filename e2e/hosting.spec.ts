import { Screen } from './pages/screen'
import { expect, test } from './pages/test'

test('over plain http from another machine, a second tab leaves the cluster alone', async ({
  raft,
  otherTab,
  hosting,
}) => {
  const address = 'http://classroom.test/'
  await hosting.copyTo(address)
  await raft.visit(address)
  await raft.openedWithLeader()
  await raft.put('x', 'of the first tab')
  // Time still runs, but the servers leave the processor to the second tab.
  await raft.setSpeed(0.1)

  await otherTab.visit(address)
  await expect(otherTab.screen.text('This cluster runs in another tab.')).toBeVisible()

  await raft.audit()
  await raft.close()
  await otherTab.visit(address)
  await otherTab.openedWithLeader()
  expect(await otherTab.get('x')).toMatchObject({ reply: { value: 'of the first tab' } })
})

test('two copies of the site on one host have a cluster each', async ({
  raft,
  otherTab,
  hosting,
  baseURL,
}) => {
  const preview = `${baseURL}preview/`
  await hosting.copyTo(preview)
  await raft.openWithLeader()
  await raft.put('title', 'of the site')

  // Two clusters in real time can starve each other on a busy machine.
  await raft.setSpeed(0.1)
  await otherTab.visit(`${preview.slice(0, -1)}?speed=0.25`)
  await otherTab.openedWithLeader()
  expect(await otherTab.get('title')).toMatchObject({ reply: { value: null } })
  await otherTab.put('title', 'of the preview')
  await otherTab.reload()
  await otherTab.untilLeader()
  expect(await otherTab.get('title')).toMatchObject({ reply: { value: 'of the preview' } })
  expect(await raft.get('title')).toMatchObject({ reply: { value: 'of the site' } })
})

test('an open page takes no code from elsewhere', async ({ raft, hosting }) => {
  await test.step('a new version of the site, or no network, takes nothing away from an open page', async () => {
    await raft.open()
    await hosting.untilAllIsLoaded(raft.page)
    await hosting.remove('**')

    await hosting.openHelp(raft.page)
    await expect(raft.screen.text('each server is a real Raft server')).toBeVisible()
    await raft.crash('S1')
    await raft.restart('S1')
    await raft.until(({ servers }) => servers.every(({ isUp }) => isUp))
  })

  await test.step('the site ships a policy that lets no foreign code run', async () => {
    expect(await hosting.runText(raft.page)).toBe(false)
  })
})

test('a part that does not arrive says so and can be tried again, while the rest goes on', async ({
  raft,
  hosting,
}) => {
  const bringBack = await hosting.remove('**/HelpDialog-*.js')
  await raft.openWithLeader()
  await hosting.openHelp(raft.page)
  await expect(raft.screen.text('This dialog could not be loaded.')).toBeVisible()
  await raft.put('x', 'while a part was missing')

  await bringBack()
  await hosting.tryAgain(raft.page, 'Help')
})

test('a frame that may store nothing runs the cluster, and says that nothing is kept', async ({
  page,
  hosting,
}) => {
  await hosting.openInFrame(page)
})

test('where scripts do not arrive, the page says so itself', async ({ page, hosting }) => {
  await hosting.remove('**/*.js')
  await page.goto('./')
  await expect(new Screen(page).text('The Raft playground is loading.')).toBeVisible()
})

test('clusters of this computer are listed, and deleted unless a tab runs them', async ({
  raft,
  otherTab,
  hosting,
}) => {
  await otherTab.page.goto('./?speed=0&cluster=other')
  await otherTab.ready()
  await raft.open({ speed: 0 })
  await hosting.openClusters(raft.page)
  await hosting.deleteCluster(raft.page, 'other')
  await expect(raft.screen.text('other is open in another tab').first()).toBeVisible()

  await otherTab.audit()
  await otherTab.close()
  await raft.untilFree('other')
  await hosting.deleteCluster(raft.page, 'other')
  await expect(raft.screen.text('other was deleted').first()).toBeVisible()
})
