import { expect, test } from './pages/test'

test('a lesson is done by keyboard alone, with a prediction @journey', async ({
  raft,
  learn,
  view,
}) => {
  await raft.open({ speed: 0 })
  await learn.show()
  expect(await view.axe()).toEqual([])
  await learn.card('Electing a leader').press('Enter')
  await expect(learn.text).toContainText('Three servers have just started')
  await learn.press('ArrowRight', 'It started term 1')
  await learn.press('PageDown', 'S2 has not voted in term 1 yet')
  await expect(view.headline).toContainText('What do you expect?')
  await learn.answer('Only both together').press('Enter')
  await expect(learn.reason).toContainText('Not quite. A majority is enough.')
  // The right answer is a message in the picture.
  await view.tabTo(view.message('S1 to S3'))
  await view.press('ArrowDown', 'Enter')
  await expect(learn.reason).toContainText('Right.')
  expect(await view.axe()).toEqual([])
  await learn.press('ArrowRight', 'S1 leads term 1')
  await expect(learn.text).toBeFocused()
  await learn.press('ArrowLeft', 'S2 has not voted in term 1 yet')
  await learn.press('Space', 'S1 leads term 1')
  await learn.next.press('Enter')
  await expect(learn.text).toContainText('All follow S1 now')
  await expect(learn.text).toBeFocused()
  // The focus makes screen readers read the sentences, so they are not announced as well.
  await expect(view.announced).toHaveText('')
  await learn.all.press('Enter')
  await expect(learn.card('Electing a leader')).toContainText('done')
})

test('an address opens a step, and a reload comes back to it', async ({ raft, learn }) => {
  await raft.visit('./?speed=0#/learn/figure-8/4')
  await expect(learn.text).toContainText('3 of 5')
  await raft.page.reload()
  await expect(learn.text).toContainText('3 of 5')
  await learn.answer('No').click()
  await expect(learn.reason).toContainText('Right.')
})

test('a lesson shows its own servers and no others', async ({ raft, learn, view, debug }) => {
  const letLessonCome = await view.holdBack('learn')
  await raft.visit('./?speed=0#/learn/first-leader')
  await expect(learn.loading).toBeVisible()
  await expect(view.server('S1')).toBeAttached()
  await expect(view.server('S1')).toBeHidden()
  await letLessonCome()
  await expect(learn.text).toContainText('Three servers have just started')
  await expect(view.servers).toHaveCount(3)
  await debug.backToOwn.click()
  await expect(view.servers).toHaveCount(5)
  await learn.show()
  await expect(view.servers).toHaveCount(3)
})

test('a server of the picture can be the answer, and the own cluster is left alone', async ({
  raft,
  learn,
  view,
  debug,
}) => {
  await raft.openWithLeader()
  await raft.put('mine', '1')
  await learn.show()
  await learn.card('Leader crash and failover').click()
  await learn.next.click()
  await learn.next.click()
  await expect(learn.text).toContainText('S3 times out first')
  await view.server('S2').click()
  await expect(learn.reason).toContainText('Right.')
  await raft.page.goBack()
  await expect(learn.card('Split vote')).toBeVisible()
  await debug.backToOwn.click()
  await raft.until(({ servers }) => servers.some(({ values }) => values['mine'] === '1'), null)
})

test('an unknown lesson or step is said to be one', async ({ raft, learn, view }) => {
  await raft.visit('./?speed=0#/learn/split-vote/99')
  await expect(view.notices).toHaveText(['This lesson has no step 99: its last one is 6.'])
  await raft.visit('./?speed=0#/learn/nothing')
  await expect(learn.missing).toHaveText('There is no lesson “nothing”.')
  await raft.visit('./?speed=0#/lern/split-vote')
  await expect(view.notices.last()).toHaveText('This address opens nothing: is it complete?')
  await learn.all.click()
  await expect(learn.card('Split vote')).toBeVisible()
})

test('a lecture is given with a clicker', async ({ raft, learn, view }) => {
  await raft.visit('./?speed=0#/learn/figure-8/3')
  await expect(learn.text).toContainText('S5 crashed')
  await learn.press('p', 'S5 crashed')
  await expect(learn.all).toBeHidden()
  await expect(learn.text).toHaveCSS('font-size', '30px')
  await expect(view.server('S5')).toBeInViewport({ ratio: 1 })
  expect(await view.axe()).toEqual([])

  await learn.press('PageDown', 'S2’s answer is on the way')
  await learn.press('.', 'S2’s answer is on the way')
  await expect(learn.reason).toContainText('Right.')
  await learn.press('PageDown', 'S1 crashed again')
  await learn.press('PageUp', 'S2’s answer is on the way')
  await raft.page.reload()
  await expect(learn.text).toContainText('S2’s answer is on the way')
  await expect(learn.all).toBeHidden()
  await learn.press('Escape', 'S2’s answer is on the way')
  await expect(learn.all).toBeVisible()
})

test('a slide names the rules that were broken', async ({ raft, learn, view, debug }) => {
  await raft.visit('./?speed=0&present#/learn/figure-8/6')
  await expect(learn.text).toContainText('Here S1 also stored')
  await expect(view.text('Broken:')).toBeHidden()
  await learn.press('PageDown', 'the page reports which rules are broken')
  await expect(view.text('Broken: Leader Completeness, State Machine Safety')).toBeInViewport()
  await learn.press('Escape', 'the page reports which rules are broken')
  await debug.backToOwn.click()
})

test('a puzzle is solved in the picture and the panel, and remembered @journey', async ({
  raft,
  learn,
  view,
}) => {
  await raft.open({ speed: 0 })
  await learn.show()
  await learn.card('Two leaders at once').click()
  await expect(learn.goal).toContainText('0 of 6 moves')
  await view.server('S2').click()
  await learn.act('Time out S2').click()
  await expect(learn.goal).toContainText('1 of 6 moves')
  expect(await view.axe()).toEqual([])
  // S1 learns of the new term, so it is no leader any more.
  await learn.act('Deliver S2→S1').click()
  await expect(learn.goal).toContainText('2 of 6 moves')
  await learn.act('Undo').click()
  await expect(learn.goal).toContainText('1 of 6 moves')
  await learn.act('Deliver S2→S3').click()
  await learn.act('Deliver S3→S2').click()
  await expect(learn.goal).toContainText('Solved in 2 moves')
  expect(await view.axe()).toEqual([])
  await learn.all.click()
  await expect(learn.card('Two leaders at once')).toContainText('done')
})

test('the solution of a puzzle is shown, and left again, by keyboard alone', async ({
  raft,
  learn,
}) => {
  await raft.visit('./?speed=0#/learn/elect-s2')
  await expect(learn.text).toContainText('Three servers have just started')
  await learn.act('Crash S2').press('Enter')
  await expect(learn.goal).toContainText('1 of 4 moves')
  await learn.act('Show a solution').press('Enter')
  await expect(learn.text).toContainText('S2’s timer ran out')
  await learn.press('ArrowRight', 'The first one to ask usually wins')
  await learn.act('Try it yourself').press('Enter')
  await expect(learn.goal).toContainText('0 of 4 moves')
  await learn.act('Time out S2').press('Enter')
  await learn.act('Deliver everything').press('Enter')
  await expect(learn.goal).toContainText('Solved in 2 moves')
})

test('a lesson is printed with a picture for each step', async ({ raft, learn }) => {
  await raft.visit('./?speed=0#/learn/figure-8')
  await expect(learn.text).toContainText('This is Figure 8')
  const { steps, text } = await learn.print()
  expect(steps).toBe(7)
  expect(text).toContain('S2’s answer is on the way to S1.')
  expect(text).toContain('4. No. S5 has an entry of a newer term.')
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('a lesson is done by touch, and its answers explain themselves in sight @journey', async ({
    raft,
    learn,
    view,
  }) => {
    await raft.visit('./?speed=0#/learn/first-leader/2')
    await expect(learn.text).toContainText('It started term 1')
    await learn.next.tap()
    await expect(learn.text).toContainText('S2 has not voted in term 1 yet')
    await learn.answer('Only both together').tap()
    await expect(learn.reason).toBeInViewport({ ratio: 1 })
    await view.message('S2 to S1').tap()
    await expect(learn.reason).toContainText('Right.')
    await expect(learn.next).toBeInViewport({ ratio: 1 })
    expect(await view.axeInLightAndDark()).toEqual([])
    await view.expectNoScroll()
    await learn.next.tap()
    await expect(learn.text).toContainText('S1 leads term 1')
  })

  test('the logs stand beside the sentences about them', async ({ raft, learn, view }) => {
    await raft.visit('./?speed=0#/learn/figure-8/4')
    for (const [width, height] of [
      [390, 844],
      [844, 390],
      [360, 640],
    ] as const) {
      await raft.page.setViewportSize({ width, height })
      await expect(learn.text).toBeInViewport({ ratio: 1 })
      for (const server of ['S1', 'S5'])
        await expect(view.entry(server, 2)).toBeInViewport({ ratio: 1 })
      await expect(view.server('S1')).toBeInViewport({ ratio: 1 })
      await view.expectNoScroll()
    }
  })
})
