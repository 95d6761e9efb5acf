import { expect, it } from 'vitest'

import { runOutTimer } from './timer-run-out'

it('empties the arc of that server only', async () => {
  const svg = document.body.appendChild(
    document.createElementNS('http://www.w3.org/2000/svg', 'svg'),
  )
  const arcs = ['S1', 'S2'].map((id) => {
    const arc = svg.appendChild(document.createElementNS(svg.namespaceURI, 'circle'))
    arc.setAttribute('data-timer', id)
    arc.setAttribute('stroke-dasharray', '1 1')
    return arc
  })
  const done = runOutTimer('S1')
  const lengthsAt = (ms: number) => {
    for (const animation of svg.getAnimations({ subtree: true })) animation.currentTime = ms
    return arcs.map((arc) => parseFloat(getComputedStyle(arc).strokeDasharray).toFixed(1))
  }
  expect([0, 350, 700].map((ms) => lengthsAt(ms).join(' '))).toEqual([
    '1.0 1.0',
    '0.5 1.0',
    '0.0 1.0',
  ])
  await done
  svg.remove()
})
