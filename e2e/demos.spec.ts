import type { RaftPage } from './pages/raft-page'
import { expect, test } from './pages/test'

const whatIf = /#\/demo\/split-vote(?:\/2)?\?try=/u
const question = /^A server asks for votes when its timer runs out/u
const second = /^No leader sends heartbeats/u

test('a clicker goes through a demo, and one button returns from a “what if”', async ({
  raft,
  view,
}) => {
  await raft.visit('./#/demos')
  await view.text('A split vote').click()
  await view.expectSlide(question)
  await expect(view.sections).toHaveCount(0)
  expect(await view.axe()).toEqual([])
  await view.press('PageDown', 'PageDown')
  await view.expectSlide(/^Both run out/u)
  await expect(view.arrows).toHaveCount(6)

  await view.whatIfCrashes('S3')
  await expect(view.sentence).toHaveText(/^S3 crashes/u)
  expect(await view.axe()).toEqual([])
  await view.button('Back to the demo').click()
  await view.expectSlide(/^Both run out/u)
  await expect(raft.page).toHaveURL(/#\/demo\/split-vote\/3$/u)
  await view.press('PageDown')
  await view.expectSlide(/^Each server has one vote in a term/u)
})

test('the way back from a “what if” survives reloads, also while it is being reopened', async ({
  raft,
  view,
}) => {
  await raft.visit('./?speed=1#/demo/split-vote')
  await view.expectSlide(question)
  await view.press('PageDown')
  await view.expectSlide(second)
  await view.whatIfCrashes('S3')
  await expect(raft.page).toHaveURL(whatIf)
  const address = raft.page.url()
  for (let reloads = 0; reloads < 2; reloads++) {
    if (reloads === 0) {
      // Reopening needs this file, which never arrives.
      const asked = raft.page.waitForRequest('**/open-saved-page*.js')
      await view.holdBack('open-saved-page')
      await raft.page.reload({ waitUntil: 'commit' })
      await asked
    }
    await raft.page.reload({ waitUntil: 'commit' })
    await expect(view.server('S3')).toHaveAttribute('data-role', 'down')
    await expect(raft.page).toHaveURL(address)
  }
  await view.button('Back to the demo').click()
  await view.expectSlide(second)
  await expect(raft.page).toHaveURL(/#\/demo\/split-vote\/2$/u)
})

test('a second tab opens a copy of a “what if” by its address', async ({
  raft,
  view,
  otherTab,
}) => {
  await raft.visit('./?speed=1#/demo/split-vote')
  await view.expectSlide(question)
  await view.whatIfCrashes('S3')
  await expect(raft.page).toHaveURL(whatIf)

  // The first tab may still be writing it.
  await expect(async () => {
    await otherTab.page.goto(raft.page.url())
    await expect(otherTab.screen.sentence).toBeVisible()
    expect(await otherTab.screen.server('S3').getAttribute('data-role')).toBe('down')
  }).toPass()
  await expect(otherTab.page).toHaveURL(whatIf)
})

test('each “what if” has an address, and Back and a reload show the one that it names', async ({
  raft,
  view,
}) => {
  async function expectOnlyDown(server: string): Promise<void> {
    await expect(view.server(server)).toHaveAttribute('data-role', 'down')
    await expect(view.crashedServers).toHaveCount(1)
    await expect(raft.page).toHaveURL(whatIf)
  }
  await raft.visit('./?speed=1#/demo/split-vote')
  await view.whatIfCrashes('S3')
  await expectOnlyDown('S3')
  const first = raft.page.url()
  await raft.page.reload()
  await expectOnlyDown('S3')
  await view.button('Back to the demo').click()
  await view.expectSlide(question)
  await view.whatIfCrashes('S2')
  await expectOnlyDown('S2')
  expect(raft.page.url()).not.toBe(first)
  await raft.page.reload()
  await expectOnlyDown('S2')

  await raft.page.evaluate(() => history.go(-2))
  await expect(raft.page).toHaveURL(first)
  await expectOnlyDown('S3')
})

test('a fork that is reopened by reloads runs on after a demo, by Sandbox and by Back', async ({
  raft,
  view,
}) => {
  await raft.openWithLeader()
  const fork = await forkByScript(raft)
  for (const value of ['first', 'second']) {
    await raft.put('x', value)
    await raft.reload()
    await expectRunning(raft, fork, value)
  }
  await raft.put('x', 'third')

  for (const way of ['Sandbox', 'Back'])
    await test.step(way, async () => {
      await raft.page.evaluate(() => (location.hash = '#/demo/split-vote'))
      await view.expectSlide(question)
      await view.press('p')
      if (way === 'Back') await raft.page.goBack()
      else await view.pageLink(way).click()

      await expectRunning(raft, fork, 'third')
    })
})

test('a fork that is made after a reload runs on after a demo', async ({ raft, view }) => {
  await raft.openWithLeader()
  await raft.put('x', 'main')
  await forkByScript(raft)
  await raft.put('x', 'fork')
  await raft.reload()
  const second = await forkByScript(raft)
  await raft.put('x', 'after')

  await raft.page.evaluate(() => (location.hash = '#/demo/split-vote'))
  await view.expectSlide(question)
  await view.press('p')
  await view.pageLink('Sandbox').click()
  await expectRunning(raft, second, 'after')
})

test('Back from a lesson that is still starting finds the fork as it was, and so does Back from a “what if”', async ({
  raft,
  view,
}) => {
  const branches = async () => (await raft.debug.where()).branches.map(({ id }) => id)
  await raft.openWithLeader()
  const fork = await forkByScript(raft)
  await raft.put('x', 'fork')
  const before = await branches()

  await raft.page.evaluate(async (id) => {
    const { debug } = window.raft
    location.hash = '#/learn/in-15-minutes/catch-up'
    await new Promise<void>((resolve) => debug.watch(({ live }) => live !== id && resolve()))
    history.back()
  }, fork)

  await expectRunning(raft, fork, 'fork')
  expect(await branches()).toEqual(before)

  await raft.page.evaluate(() => (location.hash = '#/demo/split-vote'))
  await expect(view.servers).toHaveCount(4)
  await view.whatIfCrashes('S3')
  await expect(view.sentence).toHaveText(/^S3 crashes/u)
  await view.press('p')
  await raft.page.evaluate(() => history.go(-2))
  await expectRunning(raft, fork, 'fork')
  expect(await branches()).toEqual(before)
})

/** Begins a branch, lets its time run, and returns its id. */
async function forkByScript(raft: RaftPage): Promise<string> {
  await raft.page.evaluate(() => window.raft.fork())
  await raft.play()
  return (await raft.debug.where()).branch
}

/** Expects that this branch is shown, that its time runs, and that it has this value of x. */
async function expectRunning(raft: RaftPage, branch: string, x: string): Promise<void> {
  await expect.poll(() => raft.debug.where()).toMatchObject({ branch, isPast: false })
  await expect(raft.screen.playback).toHaveAttribute('data-state', 'playing')
  expect(await raft.get('x')).toMatchObject({ reply: { value: x } })
}
