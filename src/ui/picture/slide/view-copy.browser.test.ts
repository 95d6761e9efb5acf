import { expect, it, onTestFinished } from 'vitest'

import { copyOfView } from './view-copy'

it('holds a flying message where it is', () => {
  const view = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => view.remove())
  const message = view.appendChild(document.createElement('div'))
  const flight = message.animate({ transform: ['none', 'translateX(100px)'] }, 1000)
  flight.pause()
  flight.currentTime = 400
  const held = copyOfView(view).element.querySelector('div')
  expect(held?.style.transform).toBe('matrix(1, 0, 0, 1, 40, 0)')
})
