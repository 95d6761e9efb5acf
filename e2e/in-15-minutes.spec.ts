import { lessonFile } from './pages/lesson-file'
import { expect, test } from './pages/test'

const story = lessonFile('in-15-minutes')

test.use({ contextOptions: { reducedMotion: 'reduce' } })

for (const viewport of [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
])
  test.describe(`Raft in 15 minutes, ${viewport.width} pixels wide`, () => {
    test.use({ viewport })

    test('Next alone leads from Learn through the story, without jargon, to the course', async ({
      raft,
      learn,
      view,
    }) => {
      await raft.visit('./#/learn')
      await view.button('Raft in 15 minutes').click()
      expect(story.questions).toEqual([])
      for (let step = 1; step <= story.steps; step++) {
        await learn.expectStep(story.say(step))
        expect(await learn.slide.innerText()).not.toMatch(
          /AppendEntries|RequestVote|[a-z](Index|Term|Id)\b|no-op|session|[Cc]hapter/u,
        )
        for (const part of [learn.text, learn.next, view.button('Try it')])
          await expect(part).toBeInViewport({ ratio: 0.99 })
        await learn.next.press('Enter')
      }
      await learn.expectStep('The end.')
      const ways = { course: '#/learn', demos: '#/demos', sandbox: '#/sandbox' }
      for (const [name, address] of Object.entries(ways)) {
        const link = view.pageLink(`The ${name}`)
        await expect(link).toHaveAttribute('href', address)
        await expect(link).toBeInViewport({ ratio: 0.99 })
      }
      expect(await view.axe()).toEqual([])
      await view.button('Start the course').click()
      await expect(raft.page).toHaveURL(/#\/learn\/one-server$/)
    })

    test('the learner plays with the servers of a step, and comes back to that step', async ({
      raft,
      learn,
      view,
    }) => {
      const step = story.position('catch-up')
      await raft.visit('./?speed=1#/learn/in-15-minutes/catch-up')
      await learn.expectStep(story.say(step))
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

    test('“Try it” also runs the servers of a step that Back has reached', async ({
      raft,
      learn,
      view,
    }) => {
      const step = story.position('partition')
      await raft.visit('./?speed=1#/learn/in-15-minutes/partition')
      await learn.expectStep(story.say(step))
      await learn.next.click()
      await learn.expectStep(story.say(step + 1))
      await view.button('Back').click()
      await learn.expectStep(story.say(step))
      await view.button('Try it').click()
      await expect(view.button('Back to the lesson')).toBeVisible()
      await expect(view.button('Pause')).toBeVisible()
      // On a phone it is where “Try it” was, so a quick click would count as the second of a double click.
      await view.button('Back to the lesson').press('Enter')
      await learn.expectStep(story.say(step))
    })
  })

test('Learn leads back to the step at which the lesson was left', async ({ raft, learn, view }) => {
  const step = story.position('catch-up')
  await raft.visit('./?speed=1#/learn/in-15-minutes/catch-up')
  await learn.expectStep(story.say(step))
  await learn.press('ArrowRight', story.say(step + 1))
  await view.pageLink('Learn').click()
  await view.button('Raft in 15 minutes').click()
  await learn.expectStep(story.say(step + 1))
})

test('the way back to the lesson survives a reload', async ({ raft, learn, view }) => {
  await raft.visit('./?speed=1#/learn/in-15-minutes/catch-up')
  await view.button('Try it').click()
  await view.command('put x 7')
  await expect(view.commandResult).toContainText('committed')
  await raft.page.waitForFunction(() => history.state.branch)
  await raft.page.reload()
  await view.button('Continue where I was').click()
  await expect(view.button('Pause')).toBeVisible()
  await expect(view.button('Continue where I was')).toBeHidden()
  await view.button('Back to the lesson').click()
  await learn.expectStep(story.say(story.position('catch-up')))
})

test('a lesson’s answers survive a reload in the sandbox', async ({ raft, learn, view }) => {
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

for (const viewport of [
  { width: 390, height: 844 },
  { width: 844, height: 390 },
])
  test.describe(`“Try it” on a phone, ${viewport.width} pixels wide`, () => {
    test.use({ viewport })

    test('shows the servers, the tools and one way back', async ({ raft, view }) => {
      const [toLesson, live] = [view.button('Back to the lesson'), view.button('Live')]
      await raft.visit('./?speed=1#/learn/in-15-minutes/catch-up')
      await view.button('Try it').click()
      await expect(view.text(/^Your turn/).first()).toBeVisible()
      const tools = [view.commandLine, view.button('Crash')]
      for (const part of [view.server('S1'), view.server('S4'), ...tools, toLesson])
        await expect(part).toBeInViewport({ ratio: 0.99 })
      await expect(live).toBeHidden()
      await view.button('Previous step').click()
      await expect(toLesson).toBeHidden()
      await live.click()
      await expect(toLesson).toBeInViewport({ ratio: 0.99 })
    })
  })
