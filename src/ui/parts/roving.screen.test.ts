import type { KeyboardEvent } from 'react'
import { expect, it, onTestFinished, vi } from 'vitest'

import { rove } from './roving'

it.each([
  ['ArrowDown', 'a', 'b'],
  ['ArrowDown', 'c', 'a'],
  ['ArrowUp', 'b', 'a'],
  ['ArrowUp', 'a', 'c'],
  ['ArrowDown', 'list', 'a'],
  ['ArrowUp', 'list', 'c'],
  ['ArrowDown', 'field', 'field'],
  ['ArrowLeft', 'b', 'b'],
])('%s moves the focus from %s to %s', (key, from, to) => {
  const list = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => list.remove())
  Object.assign(list, { id: 'list', tabIndex: 0 })
  list.innerHTML = `<input id="field">${['a', 'b', 'c'].map((id) => `<button id="${id}"></button>`).join('')}`
  document.getElementById(from)?.focus()
  const preventDefault = vi.fn<() => void>()
  rove({ key, preventDefault } as Pick<KeyboardEvent, 'key'> as KeyboardEvent, list)
  expect(document.activeElement?.id).toBe(to)
  expect(preventDefault).toHaveBeenCalledTimes(from === to ? 0 : 1)
})

it.each([
  ['menu', 'Home', 'a'],
  ['menu', 'End', 'c'],
  ['list', 'End', 'b'],
])('in a %s, %s leaves the focus on %s', (role, key, to) => {
  const list = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => list.remove())
  list.setAttribute('role', role)
  list.innerHTML = ['a', 'b', 'c'].map((id) => `<button id="${id}"></button>`).join('')
  document.getElementById('b')?.focus()
  rove(new KeyboardEvent('keydown', { key }), list)
  expect(document.activeElement?.id).toBe(to)
})
