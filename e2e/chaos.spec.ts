import { readFileSync } from 'node:fs'

import { expect, test } from '../kit/playwright/index'
import { chaosIn } from './pages/chaos'

test.use({ raft: { patient: true, speed: 0.5 } })

/** `CHAOS_SEEDS=10` runs ten seeds at full length. */
const seeds = Number(process.env['CHAOS_SEEDS'] ?? 1)
const faults = seeds > 1 ? 6 : 2

for (let seed = 1; seed <= seeds; seed++)
  test(`chaos passes with seed ${seed}, and the own cluster goes on`, async ({ cluster, page }) => {
    await cluster.put('a', 'mine')
    await cluster.cut('S1', 'S2')
    const result = await cluster.chaos({ seed, faults })
    expect(result).toMatchObject({ verdict: 'pass', faults: { length: faults } })
    expect(await cluster.get('a')).toBe('mine')
    expect(await page.evaluate(() => window.raft.state())).toMatchObject({
      speed: 0.5,
      links: { cuts: ['S1>S2'] },
    })
  })

test('chaos fails without majorityCommits, and its file and link open', async ({
  cluster,
  page,
}) => {
  const { tab, section, button, commitRate } = chaosIn(page)
  await cluster.setRule('majorityCommits', false)
  // It ends at the first broken invariant.
  await expect(cluster.chaos({ seed: 1, faults: 30 })).rejects.toThrow('seed 1 failed')
  await tab.click()
  await expect(section).toContainText('Failed')
  const [violation = ''] = await page.evaluate(() => window.raft.state().violations)
  await expect(cluster).toBreak(violation.split(':')[0] as never)

  const download = page.waitForEvent('download')
  await button('Download run').click()
  const file = readFileSync(await (await download).path(), 'utf8')
  await page.evaluate((text) => window.raft.open(text), file)
  expect(await page.evaluate(() => window.raft.event('violation'))).not.toBeNull()

  await page.evaluate(() => (location.hash = '#/chaos?servers=3&faults=60&seed=2'))
  await expect(section).toContainText(/[1-9]\d* of 60/)
  await button('Stop chaos').click()
  await expect(section).toContainText('Passed seed 2')
  await expect(commitRate).toBeVisible()
})
