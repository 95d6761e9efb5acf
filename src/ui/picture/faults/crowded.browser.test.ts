import { createElement } from 'react'
import { expect, it, onTestFinished } from 'vitest'
import { page } from 'vitest/browser'

import { patiently } from '../../../core/lib/testing/patiently'
import '../../parts/base.css'
import { StoresContext, type Stores } from '../../parts/stores'
import '../../parts/tokens.css'
import { showAside, stillOf } from '../slide/still'
import { Stage } from '../stage/world/Stage'
import { pileUpFaults } from '../testing/many-faults'

async function showOnPhone(stores: Stores): Promise<HTMLElement> {
  const style = { width: 390, height: 206, display: 'flex' }
  const stage = createElement(StoresContext, { value: stores }, createElement(Stage))
  const { element, remove } = await showAside(
    '',
    createElement('div', { 'data-slide': true, style }, stage),
  )
  onTestFinished(remove)
  element.inert = false
  await document.fonts.ready
  return element
}

it('a fault without room for its chip is marked, and a menu ends it', async () => {
  const stage = await showOnPhone(await pileUpFaults(9))
  const marks = () =>
    [...stage.querySelectorAll('[data-omit] + svg > *')].filter(
      (mark) => mark.getBoundingClientRect().width > 0,
    )
  // The partition has its line, and the loss on all links has no one place.
  expect(marks()).toHaveLength(9)
  await page.getByRole('button', { name: '11 faults' }).click()
  await page.getByRole('menuitem', { name: 'S4 clock 2×' }).click()
  await patiently(() => expect(stage.innerText).toContain('10 faults'))
  expect(marks()).toHaveLength(8)
})

it('chips that have given way come back only when time stands still', async () => {
  const moments: Stores[] = []
  await pileUpFaults(5, (stores) => moments.push(stillOf(stores, null)))
  const crashed = moments[1]!
  const setSpeed = (perMille: number) =>
    crashed.clusterStore.setState(({ world }) => ({ world: { ...world!, perMille } }))
  setSpeed(100)
  const stage = await showOnPhone(crashed)
  expect(stage.innerText).toContain('crashed')
  const words = document.createTextNode(' and more'.repeat(50))
  stage.querySelector('[data-fault=server]')?.append(words)
  await patiently(() => expect(stage.innerText).toContain('2 faults'))
  words.remove()
  await new Promise(requestAnimationFrame)
  expect(stage.innerText).not.toContain('crashed')
  setSpeed(0)
  await patiently(() => expect(stage.innerText).toContain('crashed'))
})
