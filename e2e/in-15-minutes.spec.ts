import { lessonFile } from './pages/lesson-file'
import { expect, test } from './pages/test'

const story = lessonFile('in-15-minutes')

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

test('“Try it” runs the servers of a step, and leads back to it', async ({ raft, learn, view }) => {
  const step = story.position('catch-up')
  await raft.page.setViewportSize({ width: 1280, height: 720 })
  await raft.visit('./?speed=1#/learn/in-15-minutes/catch-up')
  await learn.expectStep(story.say(step))

  await test.step('what the learner does there leaves the lesson as it was', async () => {
    await view.button('Try it').click()
    await view.command('put x 7')
    await expect(view.commandResult).toContainText('committed')
    await expect(view.server('S1')).toHaveAttribute('data-role', 'down')
    await raft.crash('S2')
    await view.button('Back to the lesson').click()
    await learn.expectStep(story.say(step))
    await expect(view.server('S2')).toHaveAttribute('data-role', 'leader')
    await expect(learn.slide).not.toContainText('x=7')
    await learn.next.click()
    await learn.expectStep(story.say(step + 1))
  })

  await test.step('on a phone, it also runs the servers of a step that Back has reached', async () => {
    await raft.page.setViewportSize({ width: 390, height: 844 })
    const earlier = story.position('partition')
    await raft.visit('./?speed=1#/learn/in-15-minutes/partition')
    await learn.expectStep(story.say(earlier))
    await learn.next.click()
    await learn.expectStep(story.say(earlier + 1))
    await view.button('Back').click()
    await learn.expectStep(story.say(earlier))
    await view.button('Try it').click()
    await expect(view.button('Back to the lesson')).toBeVisible()
    await expect(view.button('Pause')).toBeVisible()
    // On a phone it is where “Try it” was, so a quick click would count as the second of a double click.
    await view.button('Back to the lesson').press('Enter')
    await learn.expectStep(story.say(earlier))
  })

  for (const viewport of [
    { width: 390, height: 844 },
    { width: 844, height: 390 },
  ])
    await test.step(`${viewport.width} pixels show the servers, the tools and one way back`, async () => {
      const [toLesson, live] = [view.button('Back to the lesson'), view.button('Live')]
      await raft.page.setViewportSize(viewport)
      await raft.visit('./?speed=1#/learn/in-15-minutes/catch-up')
      await learn.expectStep(story.say(step))
      await view.button('Try it').press('Enter')
      await expect(view.text(/^Your turn/).first()).toBeVisible()
      const tools = [view.commandLine, view.button('Crash')]
      for (const part of [view.server('S1'), view.server('S4'), ...tools, toLesson])
        await expect(part).toBeInViewport({ ratio: 0.99 })
      await expect(live).toBeHidden()
      await view.button('Previous step').click()
      await expect(toLesson).toBeHidden()
      await live.click()
      await expect(toLesson).toBeInViewport({ ratio: 0.99 })
      await toLesson.press('Enter')
      await learn.expectStep(story.say(step))
    })

  await test.step('the way back survives a reload', async () => {
    await raft.page.setViewportSize({ width: 390, height: 844 })
    await view.button('Try it').press('Enter')
    await view.command('put x 7')
    await expect(view.commandResult).toContainText('committed')
    await raft.reloadToBranch()
    await expect(view.button('Pause')).toBeVisible()
    expect(await raft.get('x')).toMatchObject({ reply: { value: '7' } })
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
  await view.button('Try it yourself').click()
  await expect(view.button('Back to the lesson')).toBeVisible()
  await raft.page.reload()
  await expect(view.commandLine).toBeVisible()
  await raft.page.goBack()
  await learn.expectStep('The end.')
  expect(await solved()).toEqual(['one-vote'])
})
