import { expect, it, onTestFinished } from 'vitest'

import { svgOf } from './svg-of'

/** The lines of text in the file of a box that is eight letters wide. */
function linesOf(text: string, style = {}) {
  const box = document.body.appendChild(document.createElement('p'))
  onTestFinished(() => box.remove())
  Object.assign(box.style, { width: '8.2ch', font: '20px monospace', ...style })
  box.textContent = text
  const file = new DOMParser().parseFromString(svgOf(box), 'image/svg+xml')
  return [...file.querySelectorAll('text')].map(({ textContent }) => textContent)
}

it('breaks a line where the browser does, also within a word', () => {
  expect(linesOf('a new no-op')).toEqual(['a new', 'no-op'])
  expect(linesOf('its pre-vote')).toEqual(['its pre-', 'vote'])
})

it('ends a text that is cut off with an ellipsis', () => {
  const cutOff = { overflow: 'hidden', whiteSpace: 'nowrap' }
  expect(linesOf('put long=1', cutOff)).toEqual(['put lon…'])
})

it('leaves out the shapes that the page hides', () => {
  const box = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => box.remove())
  box.innerHTML = '<svg><circle r="1" /><g visibility="hidden"><circle r="2" /></g></svg>'
  const file = new DOMParser().parseFromString(svgOf(box), 'image/svg+xml')
  expect([...file.querySelectorAll('circle')].map((each) => each.getAttribute('r'))).toEqual(['1'])
})
