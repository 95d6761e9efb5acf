import { expect, it } from 'vitest'

import { svgOf } from '../../picture/slide/svg-of'

it('a picture with control characters in its text is valid XML', () => {
  const element = document.body.appendChild(document.createElement('p'))
  element.textContent = 'a\u0001\u001b\uffff\ud800<&😀'
  const parsed = new DOMParser().parseFromString(svgOf(element), 'image/svg+xml')
  element.remove()
  expect(parsed.querySelector('parsererror')).toBeNull()
  expect(parsed.querySelector('text')?.textContent).toBe('a\ufffd\ufffd\ufffd\ufffd<&😀')
})
