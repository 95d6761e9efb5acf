import { expect, it, onTestFinished } from 'vitest'

import { lessonFiles, readLesson } from '../../../../course/lesson/course'
import { courseLesson } from '../../../../course/lesson/course-text'
import '../../../parts/base.css'
import '../../../parts/tokens.css'
import { overprintsIn } from '../../../picture/testing/overprints'
import { showHandout } from './Handout'

/** Of an A4 page, in pixels. A part that can't be split leaves at most its own height empty on the page before. */
const halfPage = 520

it.each(lessonFiles)(
  'the handout of $name cuts nothing off, overprints nothing, and wastes no half page',
  async (file) => {
    const { element, remove } = await showHandout(readLesson(file))
    onTestFinished(remove)
    const all = (selector: string) => [...element.querySelectorAll<HTMLElement>(selector)]
    // Paper can't scroll.
    const cutOff = all('[data-slide] :is(section[data-form] > div, [data-ready])').filter(
      (box) => box.scrollHeight > box.clientHeight + 8 || box.scrollWidth > box.clientWidth + 8,
    )
    const wasteful = all('ol > li, li > div, section, section > div').filter((part) => {
      const { breakInside, breakBefore } = getComputedStyle(part)
      return breakBefore === 'page' || (breakInside === 'avoid' && part.offsetHeight > halfPage)
    })
    expect(all('[data-slide]').flatMap(overprintsIn)).toEqual([])
    expect(cutOff.map(({ textContent }) => textContent)).toEqual([])
    expect(wasteful.map(({ textContent }) => textContent)).toEqual([])
  },
)

it('a question is on the page of its picture, however high the pages are', async () => {
  const { element, remove } = await showHandout(courseLesson('figure-8'))
  onTestFinished(remove)
  const asking = [...element.querySelectorAll('ol > li:has(> div > div > b)')]
  expect(asking).not.toEqual([])
  // Columns break as pages do.
  Object.assign(element.style, { columnCount: '1', columnFill: 'auto' })
  for (let height = 900; height <= 1100; height += 20) {
    element.style.height = `${height}px`
    const parted = asking.filter((step) => step.getClientRects().length > 1)
    expect(parted.map(({ textContent }) => textContent)).toEqual([])
  }
})

it('the chart of timing is printed once', async () => {
  const { element, remove } = await showHandout(courseLesson('timing'))
  onTestFinished(remove)
  expect(element.querySelectorAll('[data-timing]')).toHaveLength(1)
})
