import { createElement, useLayoutEffect } from 'react'
import { createRoot, type Root } from 'react-dom/client'
import { afterEach, beforeEach, expect, it } from 'vitest'

import { patiently } from '../../../core/lib/testing/patiently'
import { useSize } from '../../parts/use-size'
import { useColumnScroll, type ColumnScroll } from './use-column-scroll'

const step = 40
const width = 500

let root: Root
let scroll: ColumnScroll

/** An empty table that follows its last page, which begins at `max`. */
function Columns({ max }: { readonly max: number }) {
  const [ref] = useSize<HTMLDivElement>()
  const found = useColumnScroll(ref, { min: 1, max, followed: max, step })
  useLayoutEffect(() => {
    scroll = found
  })
  const content = createElement('div', { style: { width: width + found.overflow, height: 10 } })
  const style = { width, overflow: 'auto' }
  return createElement('div', { id: 'scroller', ref, onScroll: found.onScroll, style }, content)
}

beforeEach(() => {
  const element = document.createElement('div')
  document.body.append(element)
  root = createRoot(element)
})

afterEach(() => {
  root.unmount()
  document.body.replaceChildren()
})

function scroller(): HTMLElement {
  const found = document.getElementById('scroller')
  if (found === null) throw new Error('nothing is drawn')
  return found
}

async function draw(max: number): Promise<void> {
  root.render(createElement(Columns, { max }))
  await patiently(() => expect(scroller().scrollWidth).toBe(width + (max - 1) * step))
}

it('follows while columns come, also if the event of its own scroll is late', async () => {
  for (const max of [1, 10, 11, 50]) {
    await draw(max)
    scroller().dispatchEvent(new Event('scroll'))
    expect(scroller().scrollLeft).toBe((max - 1) * step)
    expect(scroll).toMatchObject({ first: max, isFollowing: true })
  }
})

it('stays at the whole column to which the user has scrolled, and follows again once asked', async () => {
  await draw(50)
  scroller().scrollLeft = 410
  await patiently(() => expect(scroll).toMatchObject({ first: 11, isFollowing: false }))
  await draw(80)
  expect([scroll.first, scroller().scrollLeft]).toEqual([11, 410])

  scroll.scrollTo(null)
  await patiently(() => expect(scroller().scrollLeft).toBe(79 * step))
  expect(scroll).toMatchObject({ first: 80, isFollowing: true })
})

it('follows again once everything fits, as in a new cluster', async () => {
  await draw(50)
  scroll.scrollTo(5)
  await patiently(() => expect(scroll.first).toBe(5))
  await draw(1)
  await draw(30)
  expect(scroll).toMatchObject({ first: 30, isFollowing: true })
})
