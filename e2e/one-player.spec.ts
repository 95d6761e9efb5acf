import type { Page } from '@playwright/test'

import type { Learn } from './pages/learn'
import type { Screen } from './pages/screen'
import { expect, test } from './pages/test'

interface Prepared {
  readonly kind: string
  /** The address of a step that has a step before it, and one after it that asks nothing. */
  readonly address: string
  /** Acts on the servers of the slide. Null if it can't be taken over. */
  readonly takeOver: ((view: Screen, learn: Learn) => Promise<void>) | null
}

const whatIf = (view: Screen) => view.whatIfCrashes('S2')

const prepared: readonly Prepared[] = [
  { kind: 'a demo', address: './#/demo/write/2', takeOver: whatIf },
  { kind: 'a lesson', address: './#/learn/in-15-minutes/why-copies', takeOver: whatIf },
  {
    kind: 'a puzzle',
    address: './#/learn/elect-s2/2',
    async takeOver(view, learn) {
      await view.press('Home')
      await learn.move('Time out', 'S2')
    },
  },
  { kind: 'Figure 2', address: './#/learn/figure-2/voted-for/run/2', takeOver: null },
  { kind: 'a frame', address: './?embed#/learn/in-15-minutes/why-copies', takeOver: null },
]

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const serverThreads = (page: Page) =>
  page.workers().filter((worker) => worker.url().includes('raft-server')).length

for (const { kind, address, takeOver } of prepared) {
  test(`${kind} has the same keys, and keeps its step through a reload and the browser’s Back`, async ({
    page,
    learn,
  }) => {
    await page.goto(address)
    const first = await learn.restingSentence.innerText()
    await expect(learn.earlyText).toHaveCount(0)
    const [entries, firstAddress] = [await page.evaluate(() => history.length), page.url()]

    const next = await learn.turn('ArrowRight')
    expect(await learn.turn('ArrowLeft')).toBe(first)
    expect(await learn.turn('PageDown')).toBe(next)
    await expect(page).not.toHaveURL(firstAddress)
    expect(await page.evaluate(() => history.length)).toBe(entries)

    await page.reload()
    await expect(learn.restingSentence).toHaveText(next, { useInnerText: true })
    await page.goto('./#/demos')
    await expect(learn.card('A write')).toBeVisible()
    await page.goBack()
    await expect(learn.restingSentence).toHaveText(next, { useInnerText: true })

    await expect(learn.earlyText).toHaveCount(0)
    expect(await learn.turn('PageUp')).toBe(first)
    expect([first, next]).not.toContain(await learn.turn('End'))
    expect([first, next]).not.toContain(await learn.turn('Home'))
    expect(serverThreads(page)).toBe(0)
  })

  if (takeOver !== null)
    test(`${kind} starts its servers at the first act, and scripts read it before`, async ({
      raft,
      view,
      learn,
    }) => {
      await raft.visit(address)
      await expect(learn.restingSentence).toBeVisible()
      const { servers } = await raft.state()
      expect(servers.length).toBeGreaterThanOrEqual(3)
      expect(serverThreads(raft.page)).toBe(0)
      await takeOver(view, learn)
      await expect.poll(() => serverThreads(raft.page)).toBeGreaterThanOrEqual(servers.length - 2)
    })
}
