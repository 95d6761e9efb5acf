import { Article } from './pages/article'
import { expect, test } from './pages/test'

test('a clicker goes through a demo, and one button returns from a “what if”', async ({
  raft,
  view,
}) => {
  await raft.visit('./#/demos')
  await view.text('A split vote').click()
  await expect(view.sentence).toHaveText(/^S1 and S3 time out/u)
  await expect(view.button('Stop presenting')).toBeVisible()
  await view.press('PageDown')
  await expect(view.sentence).toHaveText('S1 and S3 ask the other servers for their votes.')

  await view.actOn('S3', 'Crash')
  await expect(view.sentence).toHaveText(/^S3 crashes/u)
  await view.button('Back to the demo').click()
  await expect(view.sentence).toHaveText('S1 and S3 ask the other servers for their votes.')
  await expect(raft.page).toHaveURL(/#\/demo\/split-vote$/u)
  await view.press('PageDown')
  await expect(view.sentence).toHaveText(/^S2 votes for S1\. S4 votes for S3\./u)

  // A quick click in the same place would count as the second of a double click.
  await view.button('All demos').press('Enter')
  await view.pageLink('Sandbox').click()
  await expect(view.button('Present')).toBeVisible()
  await expect(view.servers).toHaveCount(5)
})

test('the link Sandbox leads from a demo and from its “what if” to the user’s cluster', async ({
  raft,
  view,
}) => {
  await raft.visit('./#/learn/in-15-minutes/catch-up')
  await view.button('Try it').click()
  await expect(view.button('Back to the lesson')).toBeVisible()
  await view.pageLink('Demos').click()
  await view.text('A split vote').click()
  await view.button('Stop presenting').click()
  await expect(view.servers).toHaveCount(4)
  await view.pageLink('Sandbox').click()
  await expect(view.servers).toHaveCount(5)

  await raft.page.goBack()
  await expect(view.sentence).toHaveText(/^S1 and S3 time out/u)
  await view.actOn('S3', 'Crash')
  await expect(view.sentence).toHaveText(/^S3 crashes/u)
  await view.button('Stop presenting').click()
  await view.pageLink('Sandbox').click()
  await expect(view.servers).toHaveCount(5)
})

test('the votes of an election in detail open in view on a small laptop', async ({
  raft,
  view,
}) => {
  await raft.page.setViewportSize({ width: 1280, height: 720 })
  await raft.visit('./#/demo/election')
  await view.button('Stop presenting').click()
  await view.button('Votes').first().click()
  await expect(view.voteTable).toBeInViewport({ ratio: 1 })
})

test('the way back from a “what if” shares one row with the time controls on a phone', async ({
  raft,
  view,
}) => {
  await raft.page.setViewportSize({ width: 390, height: 844 })
  await raft.visit('./#/demo/split-vote')
  await view.actOn('S3', 'Crash')
  const wayBack = await view.button('Back to the demo').boundingBox()
  expect(await view.button('More time controls').boundingBox()).toMatchObject({ y: wayBack?.y })
})

test('a demo keeps its step through a reload and the browser’s Back', async ({ raft, view }) => {
  const second = 'S1 and S3 ask the other servers for their votes.'
  await raft.open()
  await raft.page.evaluate(() => (location.hash = '#/demo/split-vote'))
  await expect(view.sentence).toHaveText(/^S1 and S3 time out/u)
  await view.press('PageDown')
  await raft.page.waitForFunction(() => history.state.branch?.event === 8)
  await raft.page.reload()
  await expect(view.sentence).toHaveText(second)
  await view.actOn('S3', 'Crash')
  await expect(raft.page).toHaveURL(/#\/sandbox$/u)
  await raft.page.goBack()
  await expect(view.sentence).toHaveText(second)
  await raft.page.goBack()
  await expect(view.button('Present')).toBeVisible()
})

test('the way back from a “what if” survives reloads', async ({ raft, view }) => {
  await raft.visit('./#/demo/split-vote')
  await expect(view.sentence).toHaveText(/^S1 and S3 time out/u)
  await view.press('PageDown')
  await raft.page.waitForFunction(() => history.state.branch?.event === 8)
  await view.actOn('S3', 'Crash')
  await expect(raft.page).toHaveURL(/#\/sandbox$/u)
  for (let reloads = 0; reloads < 2; reloads++) {
    await expect(view.button('Back to the demo')).toBeVisible()
    await expect(view.server('S3')).toHaveAttribute('data-role', 'down')
    const left = await raft.page.evaluate(() => history.state.branch.id)
    await raft.page.reload()
    await view.button('Continue where I was').click()
    await expect(view.button('Continue where I was')).toBeHidden()
    await raft.page.waitForFunction((id) => (history.state.branch?.id ?? id) !== id, left)
  }
  await view.button('Back to the demo').click()
  await expect(view.sentence).toHaveText('S1 and S3 ask the other servers for their votes.')
  await expect(raft.page).toHaveURL(/#\/demo\/split-vote$/u)
})

test('a reload while a “what if” is being continued offers it again', async ({ raft, view }) => {
  await raft.visit('./#/demo/split-vote')
  await view.actOn('S3', 'Crash')
  await expect(view.sentence).toHaveText(/^S3 crashes/u)
  await expect(raft.page).toHaveURL(/#\/sandbox$/u)
  // Continuing needs this file, which never arrives.
  await raft.page.route('**/newer-write-*.js', () => {})
  await raft.page.reload({ waitUntil: 'commit' })
  await view.button('Continue where I was').click()
  await raft.page.reload({ waitUntil: 'commit' })
  await expect(view.button('Continue where I was')).toBeEnabled()
})

test('a new “what if” ends the offer to continue an earlier one', async ({ raft, view }) => {
  await raft.visit('./#/demo/split-vote')
  await view.actOn('S3', 'Crash')
  await expect(view.sentence).toHaveText(/^S3 crashes/u)
  await expect(raft.page).toHaveURL(/#\/sandbox$/u)
  await raft.page.reload()
  await expect(view.button('Continue where I was')).toBeVisible()
  await view.button('Back to the demo').click()
  await expect(view.sentence).toHaveText(/^S1 and S3 time out/u)
  await view.actOn('S2', 'Crash')
  await expect(view.sentence).toHaveText(/^S2 crashes/u)
  await expect(raft.page).toHaveURL(/#\/sandbox$/u)
  await expect(view.button('Continue where I was')).toBeHidden()
})

test('a lesson’s task goes when its servers are left', async ({ raft, view }) => {
  await raft.visit('./#/learn/in-15-minutes/catch-up')
  await view.button('Try it').click()
  const task = view.button(
    'Dismiss: Your turn. Send “put x=7”, then restart S1. When does its log get the write?',
  )
  await expect(task).toBeVisible()
  await raft.page.evaluate(() => window.raft.fork())
  await expect(task).toBeVisible()
  await view.pageLink('Sandbox').click()
  await expect(task).toBeHidden()
})

test('a demo has no way back to a lesson that was left before it', async ({ raft, view }) => {
  await raft.visit('./#/learn/in-15-minutes/catch-up')
  await view.button('Try it').click()
  await expect(view.button('Back to the lesson')).toBeVisible()
  await raft.page.evaluate(() => (location.hash = '#/demo/write'))
  await expect(view.button('All demos')).toBeVisible()
  await expect(view.button('Back to the lesson')).toBeHidden()
})

test('a demo leads to its lesson, and an unknown one says so', async ({ raft, view, learn }) => {
  await raft.visit('./#/demo/write')
  await view.pageLink('Go deeper in the lesson').click()
  await expect(raft.page).toHaveURL(/#\/learn\/commit/u)
  await expect(learn.text).toBeVisible()
  await raft.page.goto('./#/demo/nothing')
  await expect(view.text(/^There is no demo of this name/u)).toBeVisible()
})

test('a demo’s handout has a picture for each substep', async ({ raft, view, learn }) => {
  await raft.visit('./#/demos')
  const { steps, text } = await learn.print(() => view.button('Handout').nth(2).click())
  expect(text).toMatch(/^A write\s+When is a write committed\?[^]*so it commits the entry/u)
  // The first picture is the cluster before the write.
  expect(steps).toBe(5)
})

test('an embedded demo begins at its first substep', async ({ page }) => {
  const article = new Article(page)
  await article.openOwn('<raft-run src="#/demo/election" start="first"></raft-run>')
  const demo = article.picture(1)
  await demo.show('S1 times out.')
  await demo.press('Next')
  await demo.expectText('S1 asks the other servers for their votes.')
  expect(article.problems).toEqual([])
})

for (const [place, query] of [
  ['the page', ''],
  ['a frame', '?embed'],
])
  test(`in ${place}, Next reaches the answer that ends a repair`, async ({ page, view }) => {
    await page.goto(`./${query}#/demo/lost-message`)
    for (const words of [
      /begins to copy/u,
      /is dropped/u,
      /on disk, and tells/u,
      /so it commits/u,
      /no confirmation/u,
      /next messages/u,
      /S3 catches up/u,
    ]) {
      await expect(view.paragraph(words).first()).toBeVisible()
      await view.button(/^Next/u).press('Enter')
    }
    await expect(view.paragraph(/its log now matches/u).first()).toBeVisible()
  })

for (const [place, address, way] of [
  ['a demo', '#/demo/split-vote', 'Sandbox'],
  ['a demo', '#/demo/split-vote', 'Live'],
  ['a “what if”', '#/demo/split-vote', 'Sandbox'],
  ['a “what if”', '#/demo/split-vote', 'Back'],
  ['a lesson', '#/learn/in-15-minutes/catch-up', 'Sandbox'],
] as const)
  test(`the sandbox runs on in the user’s fork after ${place}, by ${way}`, async ({
    raft,
    view,
  }) => {
    await raft.openWithLeader()
    await raft.put('x', 'main')
    await raft.page.evaluate(() => window.raft.fork())
    await raft.play()
    await raft.put('x', 'fork')

    await raft.page.evaluate((hash) => (location.hash = hash), address)
    await expect(view.servers).not.toHaveCount(5)
    if (place === 'a “what if”') {
      await view.actOn('S3', 'Crash')
      await expect(view.sentence).toHaveText(/^S3 crashes/u)
    }
    if (place === 'a lesson') await expect(view.button('Try it')).toBeEnabled()
    else await view.button('Stop presenting').click()
    if (way === 'Back') await raft.page.evaluate(() => history.go(-2))
    else await (way === 'Live' ? view.button('Live') : view.pageLink(way)).click()

    await expect(view.text('leaves fork 1')).toBeVisible()
    await raft.until(({ speed }) => speed > 0)
    expect(await raft.get('x')).toMatchObject({ reply: { value: 'fork' } })
    await raft.audit()
  })

for (const way of ['Sandbox', 'Back'])
  test(`a fork that is continued after reloads runs on after a demo, by ${way}`, async ({
    raft,
    view,
  }) => {
    await raft.openWithLeader()
    await raft.page.evaluate(() => window.raft.fork())
    await raft.play()
    for (const value of ['first', 'second']) {
      await raft.put('x', value)
      await raft.page.reload()
      await view.button('Continue where I was').click()
      await expect(view.button('Continue where I was')).toBeHidden()
      await raft.until(({ speed }) => speed > 0)
    }
    await raft.put('x', 'continued')

    await raft.page.evaluate(() => (location.hash = '#/demo/split-vote'))
    await view.button('Stop presenting').click()
    if (way === 'Back') await raft.page.goBack()
    else await view.pageLink(way).click()

    await expect(view.text(/^leaves continued/u)).toBeVisible()
    await raft.until(({ speed }) => speed > 0)
    expect(await raft.get('x')).toMatchObject({ reply: { value: 'continued' } })
  })

test('a fork in which the user acts after a reload runs on after a demo, and so does main', async ({
  raft,
  view,
}) => {
  await raft.openWithLeader()
  await raft.page.evaluate(() => window.raft.fork())
  await raft.play()
  await raft.put('x', 'fork')
  await raft.page.reload()
  await expect(view.button('Continue where I was')).toBeEnabled()
  await raft.page.waitForFunction(() => 'raft' in window)
  await raft.page.evaluate(() => window.raft.fork())
  await raft.play()
  await raft.put('x', 'after')

  await raft.page.evaluate(() => (location.hash = '#/demo/split-vote'))
  await view.button('Stop presenting').click()
  await view.pageLink('Sandbox').click()
  await expect(view.text(/^leaves fork/u)).toBeVisible()
  await raft.until(({ speed }) => speed > 0)
  expect(await raft.get('x')).toMatchObject({ reply: { value: 'after' } })

  await view.button('Live').click()
  await expect(view.text(/^leaves fork/u)).toBeHidden()
  await expect(view.playback).toHaveAttribute('data-state', 'playing')
})

test('Back from a lesson that is still starting continues the user’s fork once', async ({
  raft,
  view,
}) => {
  await raft.openWithLeader()
  await raft.page.evaluate(() => window.raft.fork())
  await raft.play()
  await raft.put('x', 'fork')

  await raft.page.evaluate(async () => {
    const { debug } = window.raft
    const fork = debug.state().live
    location.hash = '#/learn/in-15-minutes/catch-up'
    await new Promise<void>((resolve) => debug.watch(({ live }) => live !== fork && resolve()))
    history.back()
  })

  await expect(view.text('leaves fork 1')).toBeVisible()
  await raft.until(({ speed }) => speed > 0)
  expect(await raft.get('x')).toMatchObject({ reply: { value: 'fork' } })
  const { branches, live } = await raft.page.evaluate(() => {
    const state = window.raft.debug.state()
    const named = state.branches.map(({ id, name, formerIds }) => ({ id, name, formerIds }))
    return { branches: named, live: state.live }
  })
  expect(branches.find(({ id }) => id === live)).toMatchObject({
    name: 'fork 1',
    formerIds: [expect.any(String)],
  })
})

test('the sandbox runs on after Play and Pause in “what if”s of two demos', async ({
  raft,
  view,
}) => {
  await raft.openWithLeader()
  for (const [demo, question] of [
    ['split-vote', 'What if two servers want to lead at the same time?'],
    ['election', 'How do equal servers choose a leader, and replace it?'],
  ] as const) {
    await raft.page.evaluate((name) => (location.hash = `#/demo/${name}`), demo)
    await expect(view.text(question)).toBeVisible()
    await view.actOn('S3', 'Crash')
    await expect(view.sentence).toHaveText(/^S3 crashes/u)
    await raft.play()
  }
  await raft.pause()
  await view.button('Stop presenting').click()
  await view.pageLink('Sandbox').click()
  await expect(view.playback).toHaveAttribute('data-state', 'playing')
})

test('the link Sandbox says where a “what if” is kept', async ({ raft, view }) => {
  await raft.visit('./#/demo/split-vote')
  await view.actOn('S3', 'Crash')
  await expect(view.sentence).toHaveText(/^S3 crashes/u)
  await view.button('Stop presenting').click()
  await view.pageLink('Sandbox').click()
  await expect(view.button('Dismiss: The run that you left is kept under Branches.')).toBeVisible()
})

test('the sandbox moves by step again after a demo', async ({ raft, view }) => {
  await raft.visit('./#/demo/split-vote')
  await view.button('Stop presenting').click()
  await expect(view.text(/in detail$/u).first()).toBeVisible()
  await view.pageLink('Sandbox').click()
  await expect(view.text(/by step$/u).first()).toBeVisible()
})
