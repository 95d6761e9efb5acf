import { expect, it } from 'vitest'

import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { waitFor } from '../../app/testing/open-app'
import { all, find, seesTexts } from '../../app/testing/read-page'
import { clickStep, openSlides, says } from '../../app/testing/slides'

const bar = () => find('[role=slider][aria-label="Shown step"]')

/** How much of each stretch is filled, from 0 to 1. */
const filled = () => all('span > span', bar()).map(({ style }) => Number.parseFloat(style.scale))

it('shows the five parts of the 15 minutes, and names the current one', async () => {
  const { user } = await openSlides('#/learn/in-15-minutes/committed')
  await seesTexts('[data-section]', ['Part 3 of 5 A write'])
  expect(filled()).toEqual([1, 1, 0.5, 0, 0])
  expect(bar().getAttribute('aria-valuetext')).toBe('Step 16: A write')
  clickStep(7)
  await seesTexts('[data-section]', ['Part 2 of 5 An election'])
  bar().focus()
  await user.keyboard('{ArrowDown}')
  await seesTexts('[data-section]', ['Part 1 of 5 Why copies?'])
  expect(filled()).toEqual([1, 0, 0, 0, 0])
})

it('gives each step outside a section a stretch without a name', async () => {
  await openSlides(scenarioLink('cluster S1\nsay "A."\nsay "B."\nsection "C"\nsay "C."\nsay "D."'))
  await says('A.')
  expect(filled()).toEqual([1, 0, 0])
  expect(bar().getAttribute('aria-valuetext')).toBe('Step 1')
  clickStep(3)
  await seesTexts('[data-section]', ['Part 1 of 1 C'])
  await waitFor(() => expect(filled()).toEqual([1, 1, 0.5]))
})
