import { fileURLToPath } from 'node:url'

import { expect, test, type Cluster } from 'raft-playground/playwright'

test.use({ raft: { servers: 3, patient: true, speed: 0.2 } })

/** Opens the counter with the cluster as its store, clicks once, and loses the write's reply. Returns the count. */
async function clickOnce(cluster: Cluster, address: string) {
  const app = await cluster.page.context().newPage()
  // Your own page would come from your own server.
  const path = fileURLToPath(new URL('counter.html', import.meta.url))
  await app.route('https://counter.test/**', (route) => route.fulfill({ path }))
  await app.goto(address)
  await cluster.route(app, 'https://store.test/api/v1/**')
  await cluster.loseNextReply({ method: 'PUT' })
  await app.getByRole('button', { name: 'Add one' }).click()
  return app.locator('output:not(:empty)').textContent()
}

test('the bug: a retry after a lost reply counts twice', async ({ cluster }) => {
  // Expect '1' here to see the report of a failed test.
  expect(await clickOnce(cluster, 'https://counter.test/')).toBe('2')
})

test('the mended page counts once', async ({ cluster }) => {
  expect(await clickOnce(cluster, 'https://counter.test/?mended')).toBe('1')
})
