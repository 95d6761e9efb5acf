import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { userEvent } from 'vitest/browser'

import { patiently } from '../../core/lib/testing/patiently'
import { guardDoubleClicks, keepFocus } from './used-controls'

const pressed: string[] = []
const stops: (() => void)[] = []

beforeEach(() => {
  stops.push(guardDoubleClicks(document), keepFocus(document))
})

afterEach(() => {
  for (const stop of stops.splice(0)) stop()
  pressed.length = 0
  document.body.replaceChildren()
})

/** A button that fills its region. The test decides what a press does. */
function addButton(name: string, onPress: (button: HTMLButtonElement) => void): HTMLButtonElement {
  const region = document.createElement('section')
  region.ariaLabel = `around ${name}`
  const button = document.createElement('button')
  button.textContent = name
  button.style.cssText = 'width: 200px; height: 60px'
  button.addEventListener('click', () => {
    pressed.push(button.textContent)
    onPress(button)
  })
  region.append(button)
  document.body.append(region)
  return button
}

/** A click with this time stamp, however long the machine takes. */
async function clickAt(ms: number, button: Element): Promise<void> {
  const stamp = (event: Event) => Object.defineProperty(event, 'timeStamp', { value: ms })
  addEventListener('click', stamp, { capture: true, once: true })
  await userEvent.click(button)
}

it('a double click does not press the button that comes under the pointer', async () => {
  const first = addButton('Crash the leader', (button) => {
    button.closest('section')?.remove()
    addButton('Crash S2', () => undefined)
  })
  await userEvent.dblClick(first)
  expect(pressed).toEqual(['Crash the leader'])
})

it('nor does a second click that comes late, until the first one is long over', async () => {
  const first = addButton('Crash the leader', (button) => {
    button.closest('section')?.remove()
    addButton('Crash S2', () => undefined)
  })
  await clickAt(0, first)
  const second = document.querySelector('button')
  if (second === null) throw new Error('it has come')
  await clickAt(600, second)
  expect(pressed).toEqual(['Crash the leader'])
  await clickAt(800, second)
  expect(pressed).toEqual(['Crash the leader', 'Crash S2'])
})

it('a choice in a list between two clicks shows that both are meant', async () => {
  const first = addButton('Deliver S1→S2', (button) => button.closest('section')?.remove())
  await clickAt(0, first)
  const second = addButton('Deliver S1→S3', () => undefined)
  const list = document.body.appendChild(document.createElement('select'))
  list.append(new Option('S1→S2'), new Option('S1→S3'))
  await userEvent.selectOptions(list, 'S1→S3')
  await clickAt(600, second)
  expect(pressed).toEqual(['Deliver S1→S2', 'Deliver S1→S3'])
})

it('a double click presses a button and the one that takes its place, where both say the same', async () => {
  const deliver = (button: HTMLButtonElement) => {
    button.closest('section')?.remove()
    addButton('Deliver', () => undefined)
  }
  await userEvent.dblClick(addButton('Deliver', deliver))
  expect(pressed).toEqual(['Deliver', 'Deliver'])
})

it('a double click does not take back what its first click did', async () => {
  const button = addButton('Crash S1', (own) => (own.textContent = 'Restart S1'))
  await userEvent.dblClick(button)
  expect(pressed).toEqual(['Crash S1'])
})

it('a button that stays the same takes every click', async () => {
  await userEvent.tripleClick(addButton('Next event', () => undefined))
  expect(pressed).toHaveLength(3)
})

it.each([
  ['vanishes', (button: HTMLButtonElement): void => button.remove()],
  ['is switched off', (button: HTMLButtonElement): void => void (button.disabled = true)],
] as const)('the region has the focus when its button %s', async (_, use) => {
  const button = addButton('Thaw S1', use)
  button.focus()
  await userEvent.keyboard('{Enter}')
  await patiently(() => expect(document.activeElement?.ariaLabel).toBe('around Thaw S1'))
})

it('what the focus left by itself is not brought back', async () => {
  const button = addButton('Thaw S1', () => undefined)
  vi.useFakeTimers()
  button.focus()
  button.blur()
  await vi.runAllTimersAsync()
  button.remove()
  await vi.runAllTimersAsync()
  vi.useRealTimers()
  expect(document.activeElement).toBe(document.body)
})
