import { fileURLToPath } from 'node:url'

import { expect, test } from 'raft-playground/playwright'

test.use({ raft: { simulated: true } })

test.beforeEach(async ({ backend, page }) => {
  // Your own page would come from your own server.
  const path = fileURLToPath(new URL('counter.html', import.meta.url))
  await page.route('https://counter.test/**', (route) => route.fulfill({ path }))
  await backend.route(page, 'https://store.test/api/v1/**')
  await backend.loseNextReply({ method: 'PUT' })
})

test('the bug: a retry after a lost reply counts twice', async ({ page }) => {
  await page.goto('https://counter.test/')
  await page.getByRole('button', { name: 'Add one' }).click()
  // Expect '1' here to see the report of a failed test.
  await expect(page.getByRole('status')).toHaveText('2')
})

test('the mended page counts once', async ({ page }) => {
  await page.goto('https://counter.test/?mended')
  await page.getByRole('button', { name: 'Add one' }).click()
  await expect(page.getByRole('status')).toHaveText('1')
})
