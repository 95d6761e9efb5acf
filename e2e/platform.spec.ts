import { Http } from './pages/http'
import {
  hardReload,
  holdDatabase,
  holdLock,
  serverInFrame,
  test,
  visibleServers,
} from './pages/platform'
import { Screen } from './pages/screen'
import { expectStillsToTurn } from './pages/stills'
import { expect } from './pages/test'

test('commands succeed under a fake clock, also after it jumps', async ({ raft, page }) => {
  await page.clock.install({ time: new Date('2020-02-02') })
  await raft.open({ speed: 0.3 })
  expect(await raft.put('x', '1')).toMatchObject({ type: 'done' })

  await page.clock.fastForward('30:00')
  await raft.crash('S1')
  await raft.restart('S1')
  await raft.put('x', '2')
  const { worldTime } = await raft.until(({ servers }) =>
    servers.every(({ values }) => values['x'] === '2'),
  )
  expect(worldTime).toBeLessThan(300_000)
})

test('servers that do not start say why, until they have started', async ({ raft, page }) => {
  await raft.open({ speed: 0.1 })
  await raft.crash('S1', 'S2')
  const releases = [
    await holdLock(page, 'raft/main/S1/alive'),
    await holdDatabase(page, 'raft/main/S2'),
  ]
  const restarts = Promise.all([raft.restart('S1'), raft.restart('S2')])
  await expect
    .poll(async () => (await raft.state()).notices.join())
    .toMatch(/S1 has not started yet.*holds the lock.*S2 has not started yet.*IndexedDB/)

  for (const release of releases) await release()
  await restarts
  await raft.until(
    ({ servers, notices }) => servers.every(({ isUp }) => isUp) && notices.length === 0,
  )
})

test('a returning visitor sees five servers before any script has arrived', async ({
  page,
  hosting,
}) => {
  await hosting.remove('**/*.js')
  await page.goto('./')
  await expect(visibleServers(page)).toHaveCount(5)
  await expect(new Screen(page).text('Starting your cluster')).toBeVisible()
})

test('a browser that is too old gets one sentence', async ({ page }) => {
  await page.addInitScript(() => {
    for (const name of ['toSorted', 'findLast']) Reflect.deleteProperty(Array.prototype, name)
  })
  await page.goto('./')
  await expect(new Screen(page).text('This browser is too old')).toBeVisible()
})

test('the first script is not downloaded again where its copy in the page runs', async ({
  host,
  raft,
}) => {
  await raft.visit(`${host.address}?speed=0`)
  expect(host.requests.filter((path) => path.includes('first-script'))).toEqual([])
})

test("stills turn and servers restart on a host that sends script-src 'self'", async ({
  host,
  raft,
}) => {
  host.policy = "script-src 'self'"
  await raft.page.addInitScript(() =>
    addEventListener('securitypolicyviolation', ({ blockedURI }) => {
      if (blockedURI.startsWith('blob')) Object.assign(window, { isBlobBlocked: true })
    }),
  )
  await expectStillsToTurn(raft.page, `${host.address}?speed=0&cluster=stills`)
  await raft.visit(`${host.address}?speed=0`)
  await raft.ready()
  // By then the page has tried to start a worker from a copy.
  await raft.page.waitForFunction(() => 'isBlobBlocked' in window)
  await raft.crash('S1')
  await raft.restart('S1')
  const { notices } = await raft.until(({ servers }) => servers.every(({ isUp }) => isUp))
  expect(notices.join()).not.toContain('stopped')
})

test.describe('the service worker', () => {
  test.use({ serviceWorkers: 'allow' })

  test.beforeEach(async ({ host, page }) => {
    // As Cloudflare Pages does.
    host.redirects['/article.html'] = '/article'
    await page.goto(`${host.address}?speed=0`)
    await new Http(page).untilServed()
  })

  test('stands in for the host only where it must', async ({ page, host }) => {
    await test.step('serves api/v1 after a hard reload', async () => {
      await hardReload(page)
      await new Http(page).untilServed()
    })

    await test.step('shows the article and its frames offline', async () => {
      host.isOffline = true
      for (const path of ['article', 'article.html']) {
        await page.goto(host.address + path)
        await expect(serverInFrame(page)).toBeVisible()
      }
    })

    await test.step('lets visitors follow a site that has moved', async () => {
      host.isOffline = false
      host.redirects['/'] = '/elsewhere'
      await page.goto(host.address)
      await expect(page).toHaveURL(/elsewhere$/)
    })
  })
})
