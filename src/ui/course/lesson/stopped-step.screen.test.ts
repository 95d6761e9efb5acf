import { expect, it } from 'vitest'

import { keepView } from '../../../playground/store/view-memory'
import { controls, sees, waitFor, type OpenedApp } from '../../app/testing/open-app'
import { arrivesAt } from '../../app/testing/read-page'
import { openSlides, says } from '../../app/testing/slides'

/** Opens a new tab, which knows only what is stored. */
async function openTab(address: string): Promise<OpenedApp> {
  const app = await openSlides('#/demos')
  keepView(app.viewStore, '')
  location.replace(address)
  return app
}

/** Looks at a step, and closes the tab. */
async function visit(address: string, words: RegExp): Promise<void> {
  const app = await openTab(address)
  await says(/./u)
  await sees(words)
  app.close()
}

async function leadsTo(control: string | RegExp, address: string): Promise<void> {
  const app = await openTab('#/learn')
  await app.press(control)
  await arrivesAt(address)
  app.close()
}

it('the 15 minutes go on where they were left, until they are finished', async () => {
  await visit('#/learn/in-15-minutes/catch-up', /\d of \d/u)
  await visit('#/learn/in-15-minutes', /\b1 of \d\d/u)
  await leadsTo('Raft in 15 minutes', '#/learn/in-15-minutes/catch-up')
  await visit('#/learn/in-15-minutes/end', /The end\./u)
  await leadsTo(/^Raft in 15 minutes/u, '#/learn/in-15-minutes')
})

it('a finished lesson begins again in the same tab', async () => {
  const app = await openTab('#/learn/in-15-minutes/end')
  await sees(/The end\./u)
  location.replace('#/learn')
  await app.press(/^Raft in 15 minutes/u)
  await arrivesAt('#/learn/in-15-minutes')
})

it('a card and Continue lead to the step where a lesson was left', async () => {
  await visit('#/learn/one-server/2', /\d of \d/u)
  await openTab('#/learn')
  await waitFor(() => expect(controls('Continue the course')).toHaveLength(1))
  const address = controls(/One server One computer/u)[0]?.getAttribute('href')
  expect(address).toMatch(/^#\/learn\/one-server\/./u)
  controls('Continue the course')[0]?.click()
  await arrivesAt(address ?? '')
})

it('a puzzle does not go on in its solution', async () => {
  const app = await openTab('#/learn/elect-s2/2')
  await sees('Solution, 1 of')
  expect(app.viewStore.getState().lessonSteps).toEqual({})
})
