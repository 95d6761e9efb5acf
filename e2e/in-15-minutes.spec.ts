import { lessonFile } from './pages/lesson-file'
import type { Screen } from './pages/screen'
import { expect, test } from './pages/test'

const story = lessonFile('in-15-minutes')
/** The next value of x at the step `catch-up`. */
const written = 'x=3'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('axe finds nothing at the end of the story, on a laptop and a phone', async ({
  raft,
  learn,
  view,
}) => {
  await raft.visit('./?speed=0#/learn/in-15-minutes/end')
  await learn.expectStep('The end.')
  for (const viewport of [
    { width: 1280, height: 720 },
    { width: 390, height: 844 },
  ]) {
    await raft.page.setViewportSize(viewport)
    expect(await view.axe()).toEqual([])
  }
})

test('“What if…” hands over the servers of a step, and leads back to it', async ({
  raft,
  learn,
  view,
}) => {
  const step = story.position('catch-up')
  await raft.page.setViewportSize({ width: 1280, height: 720 })
  await raft.visit('./?speed=1#/learn/in-15-minutes/catch-up')
  await learn.expectStep(story.say(step))

  await test.step('what the learner does there leaves the lesson as it was', async () => {
    await view.button('What if…').click()
    await write(view)
    await expect(view.server('S1')).toHaveAttribute('data-role', 'down')
    await view.act('Crash', 'Crash S2')
    await expect(view.server('S2')).toHaveAttribute('data-role', 'down')
    await view.button('Back to the lesson').click()
    await learn.expectStep(story.say(step))
    await expect(view.server('S2')).toHaveAttribute('data-role', 'leader')
    await expect(learn.slide).not.toContainText(written)
    await learn.next.click()
    await learn.expectStep(story.say(step + 1))
  })

  await test.step('on a phone, it also hands over the servers of a step that Back has reached', async () => {
    await raft.page.setViewportSize({ width: 390, height: 844 })
    const earlier = story.position('partition')
    await raft.visit('./?speed=1#/learn/in-15-minutes/partition')
    await learn.expectStep(story.say(earlier))
    await learn.next.click()
    await learn.expectStep(story.say(earlier + 1))
    await view.button('Back').click()
    await learn.expectStep(story.say(earlier))
    await view.button('What if…').click()
    await view.act('Crash', 'Crash S3')
    await expect(view.button('Play')).toBeVisible()
    await view.button('Back to the lesson').press('Enter')
    await learn.expectStep(story.say(earlier))
  })

  for (const viewport of [
    { width: 390, height: 844 },
    { width: 844, height: 390 },
  ])
    await test.step(`${viewport.width} pixels show the servers, the actions and the way back`, async () => {
      const toLesson = view.button('Back to the lesson')
      await raft.page.setViewportSize(viewport)
      await raft.visit('./?speed=1#/learn/in-15-minutes/catch-up')
      await learn.expectStep(story.say(step))
      await view.button('What if…').press('Enter')
      await expect(view.text(/^Your turn/).first()).toBeVisible()
      for (const part of [view.server('S1'), view.server('S4'), view.actions, toLesson])
        await expect(part).toBeInViewport({ ratio: 0.99 })
      await view.expectNoScroll()
      await view.act('Crash', 'Crash S3')
      await view.button('Previous step').click()
      await expect(toLesson).toBeInViewport({ ratio: 0.99 })
      await toLesson.press('Enter')
      await learn.expectStep(story.say(step))
    })

  await test.step('the way back survives a reload', async () => {
    await raft.page.setViewportSize({ width: 390, height: 844 })
    await view.button('What if…').press('Enter')
    await write(view)
    await raft.reloadToBranch()
    await expect(view.entriesWith('S2', written)).toHaveAttribute('data-state', 'applied')
    await view.button('Back to the lesson').press('Enter')
    await learn.expectStep(story.say(step))
  })
})

test('a lesson’s answers survive a reload in its “what if”', async ({ raft, learn, view }) => {
  const lesson = lessonFile('first-leader')
  const solved = () => raft.page.evaluate(() => history.state.solved)
  await raft.visit('./?speed=1#/learn/first-leader/one-vote')
  await learn.answer(lesson.right(lesson.position('one-vote'))).click()
  await expect(learn.reason).toContainText('Right.')
  await view.press('End')
  await learn.pressUntil('PageDown', 'The end.')
  await view.button('What if…').click()
  await view.act('Crash', 'Crash S2')
  await expect(raft.page).toHaveURL(/try=/)
  await raft.page.reload()
  await expect(view.actions).toBeVisible()
  await raft.page.goBack()
  await learn.expectStep('The end.')
  expect(await solved()).toEqual(['one-vote'])
})

/** Writes by the bar of actions, and goes on step by step until the leader has applied the write. */
async function write(view: Screen): Promise<void> {
  const entry = view.entriesWith('S2', written)
  await view.act('Write', `Write ${written} at S2`)
  await expect(view.sentence).toContainText(written)
  await expect(async () => {
    await view.button('Next step').press('Enter')
    expect(await entry.getAttribute('data-state')).toBe('applied')
  }).toPass()
}
