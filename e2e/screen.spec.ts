import { expect, test } from './pages/test'

test('a command is typed, committed on all servers, and answered @journey', async ({
  raft,
  view,
}) => {
  await raft.openWithLeader()
  await view.command('put x 7')
  // Earlier entries: a no-op for each leader so far, and the client's registration.
  await expect(view.commandResult).toContainText(/committed at index \d+, [\d.]+ ms/)
  const [, index] = /index (\d+)/.exec(await view.commandResult.innerText()) ?? []
  await view.expectCommitted(Number(index))
  await view.command('incr x 3')
  await expect(view.commandResult).toContainText('10')
  await view.command('get x')
  await expect(view.commandResult).toContainText('10')
  await view.command('exists x')
  await expect(view.commandResult).toContainText(/^S\d: x exists, committed at index \d+/)
})

test('the database of a server is read back on the screen', async ({ raft, debug, view }) => {
  await raft.open()
  await raft.setOptions({ sticky: false })
  await debug.fire('S1')
  await debug.settle()
  await debug.give('S1', 'x', 'seen')
  await debug.settle()
  const leader = await raft.server('S1')
  await view.server(leader.id).click()
  await expect(view.text('read from IndexedDB')).toBeVisible()
  await expect(view.text(/^entry 2$/)).toBeVisible()
  await expect(view.text('put x=seen').last()).toBeVisible()
  await expect(view.text(/records, .* all correct/)).toBeVisible()
})

test.describe('to a new visitor', () => {
  test.use({ visitor: 'new' })

  for (const viewport of [
    { width: 1440, height: 900 },
    { width: 390, height: 844 },
  ]) {
    test(`the page shows five servers before its app has come, which moves nothing, ${viewport.width} pixels wide`, async ({
      raft,
      view,
    }) => {
      await raft.page.setViewportSize(viewport)
      // The typeface comes later still, and changes the widths of words.
      await raft.page.route('**/*.woff2', () => {})
      const letAppCome = await view.holdBack('start')
      await raft.page.goto('./', { waitUntil: 'commit' })
      await expect(view.firstFrame).toBeVisible()
      const places = await view.places()
      expect(places.filter((place) => /^S[1-5] /.test(place))).toHaveLength(5)
      await letAppCome()
      await expect(view.firstFrame).toHaveCount(0)
      expect(await view.places()).toEqual(places)
    })
  }

  test('the first button crashes the leader, and the page tells what follows', async ({
    raft,
    learn,
    view,
  }) => {
    await raft.visit('./?speed=0.3')
    await expect(view.crashLeader).toBeEnabled()
    const [id = ''] = /S\d/u.exec(await view.heading.innerText()) ?? []
    await view.crashLeader.press('Enter')
    await expect(view.server(id)).toHaveAttribute('data-role', 'down')
    await expect(view.heading).toHaveText(/^The others elected S\d\. It is the new leader\.$/)
    await expect(view.leaders).toHaveCount(1)
    await expect(view.button('Raft in 15 minutes')).toBeFocused()
    await learn.expectFewControls()
    expect(await view.axe()).toEqual([])
    await raft.page.keyboard.press('Enter')
    await expect(raft.page).toHaveURL(/#\/learn\/in-15-minutes/)
  })

  test('a double click on the first button crashes one server', async ({ raft, view }) => {
    await raft.visit('./?speed=0.3')
    await view.crashLeader.dblclick()
    await expect(view.heading).toContainText('the new leader')
    await expect(view.crashed).toHaveCount(1)
    await view.pageLink('Open the sandbox').click()
    await expect(view.commandLine).toBeVisible()
    const { servers } = await raft.untilConverged()
    expect(servers.map(({ values }) => values)).toEqual(Array<unknown>(5).fill({}))
  })

  test('the first page starts no sandbox, leaves no database, and hands its threads on', async ({
    raft,
    view,
  }) => {
    const { page } = raft
    const serverDatabases = async () => {
      const names = await page.evaluate(async () =>
        (await indexedDB.databases()).map(({ name }) => name ?? ''),
      )
      return names.filter((name) => /\/S\d$/u.test(name)).toSorted()
    }
    const ofSandbox = [1, 2, 3, 4, 5].map((number) => `raft/main/S${number}`)
    await raft.visit('./?speed=0.3')
    await expect(view.crashLeader).toBeEnabled()
    const beforeReload = await serverDatabases()
    expect(beforeReload).toHaveLength(5)
    await page.reload()
    await expect(view.crashLeader).toBeEnabled()
    await expect.poll(serverDatabases).toHaveLength(5)
    const others = [...beforeReload, ...ofSandbox]
    expect((await serverDatabases()).filter((name) => others.includes(name))).toEqual([])

    const threads = page.workers().filter((worker) => worker.url().includes('cluster.worker'))
    expect(threads).toHaveLength(6)
    await view.pageLink('Open the sandbox').click()
    await raft.ready()
    await expect.poll(serverDatabases).toEqual(ofSandbox)
    expect(threads.filter((thread) => page.workers().includes(thread))).toHaveLength(6)
  })
})

test('a visitor who comes back never sees the greeting', async ({ raft, view }) => {
  await raft.page.addInitScript(() =>
    localStorage.setItem('raft-view/view', '{"hasStarted":true,"theme":"dark"}'),
  )
  const letAppCome = await view.holdBack('start')
  await raft.page.goto('./', { waitUntil: 'commit' })
  await expect(view.isDark).toHaveCount(1)
  await expect(view.text('Starting your cluster')).toBeVisible()
  await expect(view.text('Crash the leader')).toBeHidden()
  await letAppCome()
  await expect(view.commandLine).toBeVisible()
})

test('a new cluster runs the paper’s Raft, and one of before keeps what it had', async ({
  raft,
  view,
  otherTab,
}) => {
  await raft.open()
  await view.choose('More', 'Settings…')
  await expect(view.inProduction).toHaveAttribute('aria-pressed', 'false')
  await view.inProduction.click()
  await expect(view.inProduction).toHaveAttribute('aria-pressed', 'true')
  await raft.reload()
  await view.choose('More', 'Settings…')
  await expect(view.inProduction).toHaveAttribute('aria-pressed', 'true')

  await raft.page.evaluate(() => localStorage.setItem('raft-used/old', '1'))
  await otherTab.visit('./?speed=0&cluster=old')
  await otherTab.screen.choose('More', 'Settings…')
  await expect(otherTab.screen.inProduction).toHaveAttribute('aria-pressed', 'true')
})
