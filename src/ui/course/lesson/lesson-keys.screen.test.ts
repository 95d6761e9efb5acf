import { expect, it } from 'vitest'

import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { shownBranch } from '../../../playground/store/debug-store'
import { openApp, sees, waitFor } from '../../app/testing/open-app'
import { all, one } from '../../app/testing/read-page'
import { clickStep, openSlides, says, shortLesson, stepRow } from '../../app/testing/slides'

it('a key crashes no server under a lesson’s sentence, until Inspect is open', async () => {
  const { user, press, requests } = await openSlides('#/learn/first-leader')
  const crashes = () => requests.filter(({ type }) => type === 'crash')
  await says(/./u)
  await user.keyboard('1c')
  await sees('This key would change the picture that the lesson describes.')
  expect(crashes()).toEqual([])
  await press('Inspect')
  await user.keyboard('c')
  await waitFor(() => expect(crashes()).toMatchObject([{ server: 'S1' }]))
})

it('End, Home and the timeline go to a step, whose question is still asked', async () => {
  const { user } = await openSlides(scenarioLink(shortLesson))
  await says('All three wait.')
  await user.keyboard('{End}')
  await says(/S3 is down/u)
  await user.keyboard('{Home}')
  await says('All three wait.')
  clickStep(2)
  await says('S1 asks in round 1.')
  expect(stepRow()).toMatch('Just show me')
})

it('the arrows move by steps with Shift too, since a lesson has nothing smaller', async () => {
  const { user } = await openSlides(scenarioLink(shortLesson))
  await says('All three wait.')
  await user.keyboard('{Shift>}{ArrowRight}{/Shift}')
  await says('S1 asks in round 1.')
  await user.keyboard('{Shift>}{ArrowLeft}{/Shift}')
  await says('All three wait.')
})

it('under Inspect, an arrow with Shift moves the run by one event, and the lesson stays at its step', async () => {
  const { user, press, cluster } = await openSlides(scenarioLink(shortLesson))
  await says('All three wait.')
  await user.keyboard('{ArrowRight}')
  await says('S1 asks in round 1.')
  await press('Inspect')
  await cluster.caughtUp()
  await user.keyboard('{Shift>}{ArrowLeft}{/Shift}')
  await waitFor(() => expect(cluster.state().moment).not.toBeNull())
  expect(stepRow()).toMatch('2 of 3')
})

it('Inspect continues each step on the servers, so it has nothing of the later steps', async () => {
  const { user, press, cluster } = await openSlides(scenarioLink(shortLesson))
  const shown = () => [cluster.state().moment, shownBranch(cluster.state()).origin]
  await says('All three wait.')
  await press('Inspect')
  await waitFor(() => expect(shown()).toEqual([null, 'fork']))
  const { live } = cluster.state()
  await user.keyboard('{ArrowRight}')
  await waitFor(() => expect(cluster.state().live).not.toBe(live))
  expect(shown()).toEqual([null, 'fork'])
})

it('a puzzle has no timeline, and End doesn’t lead to its solution', async () => {
  const { user, viewStore } = await openSlides('#/learn/elect-s2')
  await sees('Time is paused.')
  await user.keyboard('{End}{ArrowRight}')
  expect(viewStore.getState().route).toMatchObject({ step: null })
  expect(all('[role=slider]')).toEqual([])
})

it.each(['{Delete}', '{Enter}'])('%s without a selected message says why', async (key) => {
  const { user } = await openApp('#/sandbox')
  await one('#command-line')
  await user.keyboard(key)
  await sees('Select a message first.')
})
