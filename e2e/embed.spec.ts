import { readFileSync } from 'node:fs'

import { Article } from './pages/article'
import { expect, test } from './pages/test'

test('an article shows lessons and a cluster, and moves them by a script', async ({ page }) => {
  const article = new Article(page)
  await article.open()
  const tie = article.picture(1)
  await tie.show('Four servers without a leader.')
  await expect(tie.server('S4')).toBeVisible()
  await tie.press('Next')
  await tie.expectText('S1 and S2 time out together.')
  await article.sendNonsense()
  await tie.nextByScript()
  await tie.expectText('S3 hears from S1 first')
  await tie.expectState({ step: 3, isPlaying: false })

  const cluster = article.picture(3)
  await cluster.show(/S\d leads term \d/)
  await cluster.expectState({ isPlaying: true })
  await tie.show('S3 hears from S1 first')
  await cluster.expectState({ isPlaying: false })
  expect(article.problems).toEqual([])
})

test('Present fills the screen with a frame, which keeps its step and its height', async ({
  page,
}) => {
  const article = new Article(page)
  await article.open()
  const tie = article.picture(1)
  await tie.show('Four servers without a leader.')
  await tie.press('Present')
  await expect.poll(() => tie.presentedShare()).toBe(1)
  await page.keyboard.press('PageDown')
  await tie.expectText('S1 and S2 time out together.')
  await page.keyboard.press('p')
  await expect.poll(() => tie.presentedShare()).toBe(0)
  await tie.expectState({ step: 2 })
  expect(await tie.height()).toBeLessThan(700)
  expect(article.problems).toEqual([])
})

test('a frame works in a page with names of its own, which moves and resizes it', async ({
  page,
}) => {
  const article = new Article(page)
  const long = 'Three servers, and none of them leads. '.repeat(20)
  await article.openOwn(`
    <script>const site = 'mine', parameters = [], RaftRun = null</script>
    <raft-run src="#/learn/nothing"></raft-run>
    <raft-run>
      cluster S1 S2 S3
      say "${long}"
      timeout S1
      say "S1 asks for votes."
      settle
      say "S1 leads."
      step leads
    </raft-run>
    <p style="height: 5000px">The rest of the text.</p>`)
  await article.picture(1).expectState({ text: 'There is no lesson “nothing”.' })
  const run = article.picture(2)
  await run.show('none of them leads')

  await run.resize(260)
  await expect.poll(() => run.height()).toBeGreaterThan(520)
  await run.resize(600)
  await expect.poll(() => run.height()).toBe(450)

  await run.move()
  await run.playByScript()
  await run.expectState({ isPlaying: true })
  await run.scrollAway()
  await run.expectState({ isPlaying: false })
  await run.pauseByScript()
  await run.scrollBack()
  await run.nextByScript()
  await run.expectState({ step: 2, isPlaying: false })
  for (const [label, step] of [
    ['leads', 3],
    ['step_1', 1],
    [3, 3],
  ] as const) {
    await run.goToByScript(label)
    await run.expectState({ step })
  }
  expect(article.problems).toEqual([])
})

test('a frame opens at an old number, and a page counts on by the shown ones', async ({ page }) => {
  const article = new Article(page)
  await article.openOwn('<raft-run src="#/learn/figure-7/8"></raft-run>')
  const run = article.picture(1)
  await run.expectState({ step: 4, steps: 7, position: 4, name: 'who-can-win' })
  for (const state of [
    { step: 5, name: 's2-wins' },
    { step: 6, name: 'extra-entries' },
    { step: 7, name: 'repaired' },
  ]) {
    await run.countOnByScript()
    await run.expectState(state)
  }
  expect(article.problems).toEqual([])
})

for (const [step, sentence] of [
  ['figure-8/16', 'S2 and S3 refuse S5'],
  ['figure-8/17', 'A could wait for ever'],
  ['split-vote/7', 'so S1 wins'],
] as const)
  test(`each label of a small frame stands near its server: ${step}`, async ({ page }) => {
    const article = new Article(page)
    const src = `./?embed#/learn/${step}`
    await article.openOwn(
      `<figure><iframe src="${src}" width="400" height="280"></iframe></figure>`,
    )
    const lesson = article.figure(1)
    await lesson.expectText(sentence)
    await expect.poll(() => lesson.labelGaps()).toHaveLength(5)
    await expect.poll(async () => Math.max(...(await lesson.labelGaps()))).toBeLessThan(0.7)
  })

test('a small frame has room for a question, and for a puzzle that the reader plays', async ({
  page,
}) => {
  const article = new Article(page)
  const frame = (link: string) =>
    `<figure><iframe src="./?embed${link}" width="320" height="240"></iframe></figure>`
  await article.openOwn(frame('#/learn/readindex/3') + frame('#/learn/elect-s2'))
  const lesson = article.figure(1)
  await lesson.expectText('S2 wins term 2.')
  await lesson.expectNoScroll()
  await lesson.press('Question')
  await lesson.press('It commits an entry of term 2')
  await lesson.expectText('Right.')
  await lesson.expectNoScroll()
  await lesson.press('Logs')
  await lesson.expectNoScroll()

  const puzzle = article.figure(2)
  await puzzle.expectText('Make S2 the leader.')
  await puzzle.expectNoScroll()
  await puzzle.press('Picture')
  await puzzle.server('S2').click()
  await puzzle.press(/^Time out S2/)
  await puzzle.press(/^Deliver everything/)
  await puzzle.expectText('Solved.')
  await puzzle.expectNoScroll()
  expect(article.problems).toEqual([])
})

test('a shared run begins at its first step, and keeps its commands readable', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const link = readFileSync('src/playground/testing/partition-demo.link.txt', 'utf8').trim()
  const src = `./?embed&start=first&look=sandbox${link.slice(link.indexOf('#'))}`
  const article = new Article(page)
  await article.openOwn(`<figure><iframe src="${src}" width="800" height="580"></iframe></figure>`)
  const run = article.figure(1)
  await run.expectText('1 of 8')
  for (let step = 2; step <= 8; step++) {
    await run.press('Next')
    await run.expectText(`${step} of 8`)
  }
  await run.expectText('replace x=2')
  await expect(run.entry('S1', 3)).toContainText('x=1', { useInnerText: true })

  await run.press('Back')
  await run.expectText('7 of 8')
  const step = await run.openWhole()
  await expect(step).toContainText('The network heals')
  expect(article.problems).toEqual([])
})
