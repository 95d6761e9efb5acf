import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

import type { Page } from '@playwright/test'

import { startHost } from '../scripts/tour/host.mjs'
import {
  keptVersions,
  missingAssets,
  shownVersion,
  untilActive,
  untilRegistered,
  untilTakenOver,
  writeVersion,
} from './pages/deploys'
import { untilKept } from './pages/platform'
import type { Screen } from './pages/screen'
import { expect, test } from './pages/test'
import { Workshop } from './pages/workshop'

test.use({ serviceWorkers: 'allow' })

// By default a page lists only 250 of the files that it has loaded, and `untilActive` reads that list.
test.beforeEach(({ context }) =>
  context.addInitScript(() => performance.setResourceTimingBufferSize(2000)),
)

test('a tab left open keeps its parts through several deploys, and its copy is deleted once it is closed', async ({
  page,
  view,
  context,
}, { outputDir }) => {
  const first = writeVersion('first', outputDir)
  const host = await startHost(first.folder)
  await page.goto(`${host.address}?speed=0`)
  await untilActive(page, first)
  await untilRegistered(page)
  await view.pageLink('Lab').click()
  await untilKept(page, 'lab')

  const otherTab = await context.newPage()
  async function deploy(name: string): Promise<void> {
    const version = writeVersion(name, outputDir)
    host.deploy(version.folder)
    await otherTab.goto(`${host.address}elsewhere`)
    await untilActive(otherTab, version)
  }
  for (const name of ['second', 'third', 'fourth']) await deploy(name)

  expect(await missingAssets(page, first)).toEqual([])
  await page.goto(`${host.address}?speed=0#/debug/scenario`)
  await expect(view.text('This panel could not be loaded.')).toBeVisible()
  await page.goto(`${host.address}?speed=0#/learn/workshop`)
  await expect(new Workshop(page).main).toContainText('Here Raft is your code')
  expect(await shownVersion(page)).toBe('first')
  expect(await keptVersions(page)).toEqual(['first', 'third', 'fourth'])

  await page.close()
  await deploy('fifth')
  expect(await keptVersions(otherTab)).toEqual(['fourth', 'fifth'])
  host.close()
})

test('a new service worker keeps the lab that was opened under one that kept no tools', async ({
  page,
}, { outputDir }) => {
  const first = writeVersion('first', outputDir)
  const script = join(first.folder, 'service-worker.js')
  writeFileSync(script, readFileSync(script, 'utf8').replace('event.data?.keep in tools', 'false'))
  const host = await startHost(first.folder)
  await page.goto(`${host.address}?speed=0#/lab`)
  await untilActive(page, first)
  await untilRegistered(page)
  const isLabKept = () =>
    page.evaluate(async () => (await caches.match('opened/lab')) !== undefined)
  expect(await isLabKept()).toBe(false)

  const second = writeVersion('second', outputDir)
  host.deploy(second.folder)
  await untilActive(page, second)
  await expect.poll(isLabKept).toBe(true)
  host.close()
})

test('a deploy arrives at once on a host that sends max-age=600 for every file', async ({ page }, {
  outputDir,
}) => {
  const first = writeVersion('first', outputDir)
  const host = await startHost(first.folder)
  host.cacheControl = 'max-age=600'
  await page.goto(`${host.address}?speed=0`)
  await untilActive(page, first)

  const second = writeVersion('second', outputDir)
  host.deploy(second.folder)
  // A reload would ask the host in any case. A link or a bookmark doesn't.
  await page.goto(`${host.address}elsewhere`)
  await page.goto(`${host.address}?speed=0`)
  expect(await shownVersion(page)).toBe('second')
  host.close()
})

const occasions: Readonly<Record<string, (page: Page, view: Screen) => Promise<unknown>>> = {
  'goes to another page': (_, view) => view.pageLink('Demos').click(),
  // Playwright's tabs are always visible.
  'returns to the tab': (page) =>
    page.evaluate(() => document.dispatchEvent(new Event('visibilitychange'))),
}

for (const [occasion, bringAbout] of Object.entries(occasions))
  test(`an open tab offers a new version when the visitor ${occasion}`, async ({ page, view }, {
    outputDir,
  }) => {
    const first = writeVersion('first', outputDir)
    const host = await startHost(first.folder)
    host.cacheControl = 'max-age=600'
    await page.goto(`${host.address}?speed=0#/sandbox`)
    await untilActive(page, first)
    await untilRegistered(page)
    const offer = view.text('There is a new version of this page.').first()
    await expect(offer).toBeHidden()

    const second = writeVersion('second', outputDir)
    host.deploy(second.folder)
    await bringAbout(page, view)
    await untilTakenOver(page, second)
    await expect(offer).toBeVisible()
    await view.pageLink('Learn').click()
    await view.button('Reload').click()
    await expect.poll(() => shownVersion(page)).toBe('second')
    host.close()
  })
