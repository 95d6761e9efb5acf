import { expect, it, onTestFinished } from 'vitest'

import { courseLesson } from '../../../course/lesson/course-text'
import { lessonWords } from '../../../course/testing/lesson-words'
import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { printedBy } from '../../app/testing/browser-outputs'
import { controls, sees, textOf, waitFor, type OpenedApp } from '../../app/testing/open-app'
import { all, becomes, find, seesTexts } from '../../app/testing/read-page'
import { openSlides, says } from '../../app/testing/slides'

const words = (name: string) => lessonWords(courseLesson(name))

/** Waits until the servers show the step that has these words among others. */
async function showsStep(text: string): Promise<void> {
  await waitFor(() => expect(find('[data-sentence][aria-busy=false]').textContent).toContain(text))
}

async function pressByKey({ user }: OpenedApp, name: string): Promise<void> {
  await waitFor(() => expect(controls(name)).toHaveLength(1))
  controls(name)[0]?.focus()
  await user.keyboard('{Enter}')
}

it('a bad address is explained, until a good one is opened', async () => {
  const problems = '[data-kind=problem] p'
  const app = await openSlides('#/learn/terms/nowhere')
  await seesTexts(problems, [expect.stringMatching(/^This lesson has no step “nowhere”/u)])
  location.replace('#/learn/nothing')
  await sees('There is no lesson “nothing”.')
  location.replace('#/lern/split-vote')
  await seesTexts(problems, ['This address opens nothing: is it complete?'])
  await app.press('Learn')
  await seesTexts(problems, [])
  location.replace('#/learn/first-leader/2')
  await showsStep(words('first-leader').say(2))
  // A step that the lesson before doesn't have.
  location.replace('#/learn/split-vote/6')
  await showsStep(words('split-vote').say(8))
  expect(all(problems)).toEqual([])
})

it('Learn leads back to the step at which the lesson was left', async () => {
  const story = words('in-15-minutes')
  const step = story.position('catch-up')
  const app = await openSlides('#/learn/in-15-minutes/catch-up')
  await showsStep(story.say(step))
  await app.user.keyboard('{ArrowRight}')
  await showsStep(story.say(step + 1))
  await app.press('Learn')
  await app.press('Raft in 15 minutes')
  await showsStep(story.say(step + 1))
})

it('a step tells what it skips, and can be replayed and paused', async () => {
  const text =
    'cluster S1 S2 S3\nsay "Wait."\ntimeout S2\nskip "S2 asks."\ndeliver RV\nsay "Both vote."\nstep votes'
  const app = await openSlides(`${scenarioLink(text)}&step=votes`)
  await says('Skipped: S2 asks. Both vote.')
  await app.user.keyboard('k')
  await pressByKey(app, 'Pause')
  expect(find('[data-sentence]').getAttribute('aria-busy')).toBe('true')
  await pressByKey(app, 'Continue')
  await says(/Both vote\./u)
  await becomes(() => controls('Replay')[0]?.matches(':disabled, [aria-disabled=true]'), false)
})

it('a step that hides the messages that it leaves in flight does not play them either', async () => {
  const text =
    'cluster S1 S2 S3\ntimeout S1\ndeliver RV\nsay "Both vote."\ndeliver RVR\nsay "S1 wins."\nstep won\nhide messages'
  const app = await openSlides(`${scenarioLink(text)}&step=won`)
  await showsStep('S1 wins.')
  const played = new Set<string | undefined>()
  const observer = new MutationObserver(() => {
    if (all('[data-messages=true] [data-role=leader]').length === 0) return
    for (const { dataset } of all('[data-message]')) played.add(dataset['message'])
  })
  observer.observe(document.body, { subtree: true, childList: true, attributes: true })
  onTestFinished(() => observer.disconnect())
  await app.user.keyboard('k')
  await waitFor(() => expect(played).toContain('RequestVoteResponse'))
  await showsStep('S1 wins.')
  expect([...played]).toEqual(['RequestVoteResponse'])
})

it('a puzzle gives hints and a solution by keys, and keeps its moves for another try', async () => {
  const hasMade = (moves: number) =>
    becomes(() => find('[aria-label=Goal]').dataset['moves'], String(moves))
  const app = await openSlides('#/learn/elect-s2')
  async function move(id: string, action: string): Promise<void> {
    await sees(`${id}, follower`)
    await app.user.selectOptions(find('select'), `${id}, follower`)
    await app.press(`${action} ${id}`)
  }
  async function pressUntil(key: string, text: string): Promise<void> {
    for (let i = 0; i < 20 && !find('[data-sentence]').textContent.includes(text); i++) {
      await app.user.keyboard(key)
      await showsStep('')
    }
    await showsStep(text)
  }
  await move('S2', 'Crash')
  await hasMade(1)
  await pressByKey(app, 'Hint')
  await sees('Hint: ', find('[aria-label=Goal]'))
  await pressUntil('{Enter}', words('elect-s2').say(2))
  await pressUntil('{ArrowRight}', 'The end.')
  await app.press('Try it yourself')
  await hasMade(1)
  await app.press('Start again')
  await hasMade(0)
  await move('S2', 'Time out')
  await hasMade(1)
  await app.press(/^Deliver everything/u)
  await sees('Solved.', find('[aria-label="What happens"]'))
})

it('Figure 8 is printed with a picture for each step, and a key to its question', async () => {
  const figure8 = words('figure-8')
  const tempting = figure8.position('tempting-rule')
  const app = await openSlides('#/learn/figure-8')
  await showsStep(figure8.say(1))
  const handout = await printedBy(() => app.press('Print'))
  const text = textOf(handout)
  expect(all('li [data-server=S1][data-role]', handout)).toHaveLength(figure8.steps)
  expect(handout.textContent).toContain(figure8.say(tempting))
  const letter = text[text.indexOf(`) ${figure8.right(tempting)}`) - 1]
  expect(text).toContain(`${tempting}. ${letter}.`)
  expect(text).toContain(`${figure8.wrong(tempting)}: `)
})

it('the sliders of the timing lesson begin with a thousand usual runs', async () => {
  const status = () => textOf(find('[data-timing] [role=status]'))
  await openSlides('#/learn/timing/sliders')
  await waitFor(() => expect(status()).toContain('after 220 ms. Of 1,000 runs'))
})
