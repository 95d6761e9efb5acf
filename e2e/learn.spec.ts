import type { Learn } from './pages/learn'
import { lessonFile } from './pages/lesson-file'
import { expect, test } from './pages/test'

const election = lessonFile('first-leader')
const figure8 = lessonFile('figure-8')
const tempting = figure8.position('tempting-rule')

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('a lesson is done by keyboard alone, with a prediction', async ({ raft, learn, view }) => {
  await raft.visit('./?speed=0#/learn')
  await expect(learn.card(election.title)).toBeVisible()
  expect(await view.axe()).toEqual([])
  await learn.card(election.title).press('Enter')
  await expect(learn.text).toContainText(election.say(1))
  await learn.press('ArrowRight', election.say(2))
  const [asked = 0] = election.questions
  for (let step = 3; step <= asked; step++) await learn.press('PageDown', election.say(step))
  await learn.answer(election.wrong(asked)).press('Enter')
  await expect(learn.reason).toContainText('Not quite.')
  await learn.answer(election.right(asked)).press('Enter')
  await expect(learn.reason).toContainText('Right.')
  expect(await view.axe()).toEqual([])
  await learn.press('ArrowRight', election.say(asked + 1))
  await expect(learn.text).toBeFocused()
  await learn.press('ArrowLeft', election.say(asked))
  await learn.press('Space', election.say(asked + 1))
  await learn.next.press('Enter')
  await expect(learn.text).toContainText(election.say(asked + 2))
  await expect(learn.text).toBeFocused()
  // The focus makes screen readers read the sentences, so they are not announced as well.
  await expect(view.announced.filter({ hasText: election.say(asked + 2) })).toHaveCount(0)
})

test('a reload keeps the answer to a lesson’s question', async ({ raft, learn }) => {
  const step = election.position('one-vote')
  await raft.visit('./?speed=0#/learn/first-leader/one-vote')
  await learn.expectStep(election.say(step))
  await learn.answer(election.right(step)).click()
  await raft.page.reload()
  await learn.expectStep(election.say(step))
  await expect(learn.reason).toContainText('Right.')
})

test('a link shows its words before the app, and its picture and keys before the servers start, and keeps stored progress', async ({
  raft,
  learn,
  view,
}) => {
  await raft.page.addInitScript(() =>
    localStorage.setItem('raft-view/view', '{"theme":"dark","lessonsDone":["figure-8"]}'),
  )
  const startCluster = await learn.delayCluster()
  const sendApp = await learn.delayApp()
  // A lesson plays without the texts of the others.
  const sendTexts = await view.holdBack('course-texts-')
  await raft.page.goto('./?speed=0#/learn/first-leader', { waitUntil: 'commit' })
  await expect(learn.earlyText).toContainText(election.title)
  await expect(learn.earlyText).toContainText(election.say(1))
  sendApp()
  await expect(learn.text).toContainText(election.say(1))
  await expect(learn.earlyText).toHaveCount(0)
  await expect(view.servers).toHaveCount(3)
  await expect(view.isDark).toBeVisible()
  await view.press('ArrowRight')
  await expect(learn.text).toContainText(election.say(2))
  await startCluster()
  await learn.expectStep(election.say(2))
  await expect(view.server('S1')).toHaveAttribute('data-role', 'candidate')
  await learn.all.click()
  await sendTexts()
  await expect(learn.card(figure8.title)).toContainText('done')
})

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
  { width: 844, height: 390 },
])
  test(`a link’s early picture is about where the app draws it, ${viewport.width} pixels wide`, async ({
    page,
    learn,
  }) => {
    await page.setViewportSize(viewport)
    // Another font may break the sentence into other lines.
    await page.addInitScript(() => Object.assign(document.fonts, { add() {} }))
    const sendApp = await learn.delayApp()
    await page.goto('./?speed=0#/learn/figure-8/4', { waitUntil: 'commit' })
    await expect(learn.earlyServers).toHaveCount(5)
    await expect(learn.earlyStage).toBeInViewport({ ratio: 0.99 })
    const placesIn = async (root: 'still' | 'root') => ({
      sentence: await learn.places(root, 'sentence'),
      picture: [...(await learn.places(root, 'servers')), ...(await learn.places(root, 'entries'))],
      rowsWithWords: (await learn.places(root, 'words')).length / 2,
    })
    const early = await placesIn('still')
    sendApp()
    await expect(learn.earlyText).toHaveCount(0)
    const { sentence, picture, rowsWithWords } = await placesIn('root')
    expect(sentence).toEqual(early.sentence.map((place) => expect.closeTo(place, -1)))
    // One drawing is scaled to every window, so its parts may be up to 50 pixels away.
    expect(picture).toEqual(early.picture.map((place) => expect.closeTo(place, -2)))
    expect(early.rowsWithWords).toBeGreaterThanOrEqual(rowsWithWords)
  })

for (const address of ['#/demo/write', '#/learn/in-15-minutes'])
  test(`the keyboard’s focus stays on Back when the app takes over ${address}`, async ({
    page,
    learn,
  }) => {
    const sendApp = await learn.delayApp()
    await page.goto(`./?speed=0${address}`, { waitUntil: 'commit' })
    const first = await learn.sentence.innerText()
    await learn.earlyButton('Next').press('Enter')
    await learn.earlyButton('Back').focus()
    // The still is drawn anew, as when its font arrives.
    await page.evaluate(() => dispatchEvent(new Event('resize')))
    await expect(learn.earlyButton('Back')).toBeFocused()

    sendApp()
    await expect(learn.earlyText).toHaveCount(0)
    await page.keyboard.press('Enter')
    await expect(learn.sentence).toHaveText(first)
  })

for (const [name, act] of Object.entries({
  'a click on Next': (learn: Learn) => learn.earlyButton('Next').click(),
  'Enter on Next': (learn: Learn) => learn.earlyButton('Next').press('Enter'),
  'a click beside the focused Back': async (learn: Learn) => {
    await learn.earlyButton('Next').press('Enter')
    await learn.earlyButton('Back').focus()
    await learn.earlyHeading.click()
  },
}))
  test(`after ${name} and a turn back in a still, Space turns the app forward`, async ({
    page,
    learn,
    view,
  }) => {
    const sendApp = await learn.delayApp()
    await page.goto('./?speed=0#/demo/write', { waitUntil: 'commit' })
    await learn.turnEarly('Next', 'Client A asks for')
    await act(learn)
    await page.keyboard.press('ArrowLeft')

    sendApp()
    await expect(learn.earlyText).toHaveCount(0)
    await page.keyboard.press('Space')
    await view.expectSlide(/Two of five are not enough/u)
  })

test('an early exercise takes no notes before it can keep them', async ({ page, learn }) => {
  await learn.delayApp()
  await page.goto('./?speed=0#/learn/one-by-one', { waitUntil: 'commit' })
  const note = learn.earlyNote('Promise')
  await note.pressSequentially('speed')
  await expect(note).toHaveValue('')
})

test('a lesson’s link opens although its early picture never arrives', async ({ page, learn }) => {
  await page.route('**/figure-8.json', () => {})
  await page.goto('./?speed=0#/learn/figure-8', { waitUntil: 'commit' })
  await learn.expectStep(figure8.say(1))
})

test('a frame reports a player that can’t be loaded, and still opens another address', async ({
  page,
}) => {
  await page.route('**/assets/FramedRun-*.js', (route) => route.abort())
  const body = `<script>onmessage = ({ data }) => (document.title += ' ' + data.raft + (data.text ?? ''))</script><iframe src="./?embed#/scenario?text=cluster%20S1%0Atimeout%20S1"></iframe>`
  await page.route('**/article.html', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('./article.html')
  await expect(page).toHaveTitle(/ready.*problem/)
  await page.evaluate(() => frames[0]?.location.assign('./?embed#/learn/figure-8'))
  await expect.poll(() => page.title()).toContain(figure8.say(1))
})

test('Figure 8 is inspected and presented', async ({ raft, learn, view }) => {
  await test.step('Inspect shows the events and the timeline beside the lesson', async () => {
    await raft.visit('./?speed=0#/learn/figure-8/4')
    await learn.expectStep(figure8.say(tempting))
    await expect(view.playback).toBeHidden()
    await learn.chooseTool('Inspect')
    await expect(view.playback).toBeVisible()
    await expect(view.eventRows(/wins term/).first()).toBeVisible()
    await expect(learn.text).toBeInViewport({ ratio: 1 })
    expect(await view.axe()).toEqual([])
    await learn.act('Stop inspecting').click()
  })

  await test.step('a lecture is given with a clicker, to its end', async () => {
    await raft.visit('./?speed=0#/learn/figure-8/on-a-majority')
    await learn.expectStep(figure8.say(tempting - 1))
    await learn.present()
    await expect(learn.all).toBeHidden()
    await expect(view.text(figure8.title).first()).toBeVisible()
    await expect(view.caption).toContainText(`${tempting - 1} of ${figure8.steps}`)
    await expect(view.server('S5')).toBeInViewport({ ratio: 1 })
    expect(await view.axe()).toEqual([])

    await learn.press('PageDown', figure8.say(tempting))
    await learn.press('PageDown', figure8.say(tempting))
    await expect(learn.reason).toContainText('Right.')
    await learn.press('PageDown', figure8.say(tempting + 1))
    await learn.press('PageUp', figure8.say(tempting))
    await raft.page.reload()
    await learn.expectStep(figure8.say(tempting))
    await expect(learn.all).toBeHidden()
    await learn.press('p', figure8.say(tempting))
    await expect(learn.all).toBeVisible()
  })
})

test('puzzles are played on real servers', async ({ raft, learn, view }) => {
  await test.step('a puzzle is solved in the picture, over a reload, and remembered', async () => {
    await raft.visit('./?speed=0#/learn/two-leaders')
    await learn.expectStep(lessonFile('two-leaders').say(1))
    await expect(learn.goal).toHaveAttribute('data-moves', '0')
    await view.server('S2').click()
    await learn.act('Time out S2').click()
    await expect(learn.goal).toHaveAttribute('data-moves', '1')
    await view.server('S1').click()
    await expect(learn.act('Crash S1')).toBeVisible()
    // This puzzle comes before logs are taught.
    await expect(learn.act('Put to S1')).toHaveCount(0)
    await learn.expectFewControls()
    expect(await view.axe()).toEqual([])
    // S1 learns of the new term, so it is no leader any more.
    await learn.move('Deliver', 'S2→S1')
    await expect(learn.goal).toHaveAttribute('data-moves', '2')
    await learn.act('Undo').click()
    await expect(learn.goal).toHaveAttribute('data-moves', '1')
    await learn.move('Deliver', 'S2→S3')
    await expect(learn.goal).toHaveAttribute('data-moves', '2')
    await raft.page.reload()
    await expect(learn.goal).toHaveAttribute('data-moves', '2')
    await learn.move('Deliver', 'S3→S2')
    await expect(view.caption).toContainText('Solved.')
    expect(await view.axe()).toEqual([])
    await learn.all.click()
    await expect(learn.extra(lessonFile('two-leaders').title)).toContainText('done')
  })

  await test.step('a puzzle takes a move during a motion, and returns to its moves after time has run', async () => {
    await raft.page.emulateMedia({ reducedMotion: 'no-preference' })
    await raft.visit('./?speed=0#/learn/elect-s2')
    await view.server('S3').click()
    await learn.act('Time out S3').press('Enter')
    await learn.act('Crash S3').press('Enter')
    await expect(learn.goal).toHaveAttribute('data-moves', '2')
    await learn.chooseTool('Inspect')
    await learn.act('Play').click()
    await expect(view.caption).toContainText('this run is not kept')
    await learn.act('Stop inspecting').click()
    await expect(learn.act('Deliver everything')).toBeVisible()
    await expect(learn.goal).toHaveAttribute('data-moves', '2')
  })
})

test('the whole course is read and printed', async ({ raft, learn, view }) => {
  await raft.visit('./?speed=0#/learn/all')

  await test.step('the whole course is one page, whose steps lead to their lesson and back', async () => {
    const link = learn.stepLink(figure8.title, tempting)
    await link.scrollIntoViewIfNeeded()
    await expect(view.text(figure8.say(tempting))).toBeInViewport()
    await expect(view.servers.first()).toBeAttached()
    expect(await view.servers.count()).toBeLessThan(100)
    await link.click()
    await learn.expectStep(figure8.say(tempting))
    await raft.page.goBack()
    await expect(link).toBeInViewport()
  })

  await test.step('the whole course prints a chapter with its pictures, and Ctrl+P draws them all', async () => {
    await learn.placeMenu.selectOption('figure-8')
    await expect(view.text(figure8.say(1))).toBeInViewport()
    await expect(learn.placeMenu).toBeInViewport()
    const { steps, text } = await learn.print(() => learn.act('Print this chapter').nth(4).click())
    expect(steps).toBeGreaterThan(figure8.steps)
    expect(text).toContain(figure8.say(tempting))
    await view.press('Control+p')
    await expect(learn.paper.first()).toContainText('The problem')
    await learn.act('Cancel').dispatchEvent('click')
    await expect(learn.paper).toHaveCount(0)
  })
})

test('a teacher edits a lesson beside its preview, and finds the draft again', async ({
  raft,
  learn,
  view,
  scenario,
}) => {
  await raft.visit('./?speed=0#/learn/first-leader')
  await learn.chooseTool('Edit')
  await scenario.replaceText('cluster S1 S2\nsay "Mine."\ntimeout S1\nsay "My term is {S1.term}."')
  await learn.expectStep('My term is 1.')
  await expect(view.servers).toHaveCount(2)
  expect(await view.axe()).toEqual([])
  await raft.page.goBack()
  await learn.expectStep(election.say(1))
  await learn.chooseTool('Edit')
  await learn.expectStep('Mine.')
  await raft.page.reload()
  await learn.expectStep('Mine.')
  await view.button('Play as a lesson').click()
  await learn.chooseTool('Embed…')
  await learn.expectStep('Mine.')
  await learn.expectEmbedded('Mine.')
})
