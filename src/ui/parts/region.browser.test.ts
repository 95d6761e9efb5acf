import { createElement } from 'react'
import { createRoot } from 'react-dom/client'
import { expect, it, vi } from 'vitest'

import { patiently } from '../../core/lib/testing/patiently'
import { Region } from './Region'

it('a region that can’t be drawn says so and can be tried again, while the rest stays', async () => {
  // React reports the error on the console, too.
  vi.spyOn(console, 'error').mockImplementation(() => {})
  let isBroken = true
  function Log() {
    if (isBroken) throw new Error('no such entry')
    return 'three entries'
  }
  const element = document.createElement('div')
  document.body.append(element)
  const root = createRoot(element)
  const region = { key: 'log', name: 'The log', children: createElement(Log) }
  root.render([createElement('p', { key: 'rest' }, 'the rest'), createElement(Region, region)])
  await patiently(() => expect(element.textContent).toContain('The log could not be shown.'))
  expect(element.textContent).toContain('no such entry')
  expect(element.textContent).toContain('the rest')

  isBroken = false
  const buttons = [...element.querySelectorAll('button')]
  expect(buttons.map(({ textContent }) => textContent)).toEqual(['Try again', 'Reload'])
  buttons[0]?.click()
  await patiently(() => expect(element.textContent).toBe('the restthree entries'))
  root.unmount()
})
