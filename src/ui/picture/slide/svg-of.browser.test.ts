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

/** The file of a box with this content, which lies beside the screen as a saved picture does. */
function fileOf(html: string): Document {
  const box = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => box.remove())
  box.style.cssText = 'position: absolute; left: -10000px; top: 30px; width: 100px; height: 60px'
  box.innerHTML = html
  return new DOMParser().parseFromString(svgOf(box), 'image/svg+xml')
}

it('begins at 0 0 wherever the part lies, and names a font that every system has', () => {
  const file = fileOf('words')
  expect(file.documentElement.getAttribute('viewBox')).toBe('0 0 100 60')
  expect(file.querySelector('svg > g')?.getAttribute('transform')).toBe('translate(10000 -30)')
  expect(file.querySelector('text')?.getAttribute('font-family')).toMatch(/, sans-serif$/u)
})

it('cuts a scrolled part off at its edge, and leaves out the content of a closed fold', () => {
  const rows = ['first', 'second', 'third'].map((row) => `<div style="height: 20px">${row}</div>`)
  const fold = '<details><summary>fold</summary>folded</details>'
  const file = fileOf(`<div style="height: 30px; overflow: auto">${rows.join('')}</div>${fold}`)
  const words = (selector: string) =>
    [...file.querySelectorAll(selector)].map(({ textContent }) => textContent)
  expect(words('text')).toEqual(['first', 'second', 'fold'])
  expect(words('[clip-path] text')).toEqual(['first', 'second'])
  expect(file.querySelector('clipPath rect')?.getAttribute('height')).toBe('30')
})

it('draws the outline with which the page marks something', () => {
  const file = fileOf('<div style="height: 20px; outline: 2px solid #0000ff"></div>')
  expect(file.querySelector('rect[stroke="#0000ff"]')?.getAttribute('width')).toBe('102')
})

it('draws a mark that is clipped to a triangle as a triangle', () => {
  const mark = `content: ''; position: absolute; inset: 0; background: #0000ff; clip-path: polygon(50% 0, 100% 100%, 0 100%)`
  const file = fileOf(
    `<style>.mark::after { ${mark} }</style><div class="mark" style="position: relative; height: 20px"></div>`,
  )
  const triangle = file.querySelector('polygon[fill="#0000ff"]')
  expect(triangle?.getAttribute('points')).toBe('-9950 30 -9900 50 -10000 50')
  expect(file.querySelector('rect[fill="#0000ff"]')).toBeNull()
})

it('sorts the children of an element without a box among its neighbours', () => {
  const layer = (z: number) => `<div style="position: relative; z-index: ${z}">${z}</div>`
  const file = fileOf(`${layer(0)}<div style="display: contents">${layer(1)}${layer(-1)}</div>`)
  const words = [...file.querySelectorAll('text')].map(({ textContent }) => textContent)
  expect(words).toEqual(['-1', '0', '1'])
})

it('draws the halo around a mark', () => {
  const file = fileOf('<div style="height: 20px; box-shadow: 0 0 0 2px #0000ff"></div>')
  expect(file.querySelector('rect[stroke="#0000ff"]')?.getAttribute('width')).toBe('102')
})
