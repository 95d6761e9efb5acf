import { expect, test, type Page } from '@playwright/test'

import { Learn } from './learn'
import { lessonFile } from './lesson-file'
import { Screen } from './screen'

const story = lessonFile('in-15-minutes')
const election = lessonFile('first-leader')

/** Turns a demo and the 15 minutes before the app has arrived, and expects the app to go on from there. `site` has a query. */
export async function expectStillsToTurn(page: Page, site: string): Promise<void> {
  await test.step('a demo turns before the app, and What if… waits for it', () =>
    turnDemo(page, site))
  await test.step('the 15 minutes turn before the app', () => turnStory(page, site))
  await test.step('a question waits for the app', () => answerEarly(page, site))
}

async function turnDemo(page: Page, site: string): Promise<void> {
  const [learn, view] = [new Learn(page), new Screen(page)]
  // The address as a teacher copies it from an open demo.
  const sendApp = await openWithoutApp(page, `${site}&present#/demo/write`)
  await learn.turnEarly('Next', 'Client A asks for')
  await page.keyboard.press('ArrowDown')
  await expect(learn.earlyText).toContainText('Two of five are not enough')
  await learn.turnEarly('Back', 'Client A asks for')
  await learn.earlyButton('What if…').click()
  await expect(learn.earlyWait).toHaveCSS('opacity', '1')

  sendApp()
  await expect(learn.earlyText).toHaveCount(0)
  await expect(view.actions).toBeVisible()
  await expect(view.entriesWith('S1', 'x=2')).toBeVisible()
  await view.button('Back to the demo').press('Enter')
  await view.expectSlide(/Client A asks for/u)
}

async function turnStory(page: Page, site: string): Promise<void> {
  const learn = new Learn(page)
  const sendApp = await openWithoutApp(page, `${site}#/learn/in-15-minutes`)
  await learn.turnEarly('Next', story.say(2))
  await learn.turnEarly('Next', story.say(3))
  await learn.turnEarly('Back', story.say(2))

  sendApp()
  await expect(learn.earlyText).toHaveCount(0)
  await learn.expectStep(story.say(2))
}

async function answerEarly(page: Page, site: string): Promise<void> {
  const learn = new Learn(page)
  const asked = election.position('one-vote')
  const sendApp = await openWithoutApp(page, `${site}#/learn/first-leader/one-vote`)
  await learn.earlyButton(election.right(asked)).click()
  // Neither of these may replace the answer that waits.
  await learn.earlyButton('Tools').click()
  await page.keyboard.press('PageDown')
  await expect(learn.earlyWait).toHaveCSS('opacity', '1')

  sendApp()
  await expect(learn.earlyText).toHaveCount(0)
  await learn.expectStep(election.say(asked))
  await expect(learn.reason).toContainText('Right.')
}

/** Loads the page anew. Returns a function that lets the app's script arrive. */
async function openWithoutApp(page: Page, address: string): Promise<() => void> {
  await page.goto('about:blank')
  const sendApp = await new Learn(page).delayApp()
  await page.goto(address, { waitUntil: 'commit' })
  return sendApp
}
