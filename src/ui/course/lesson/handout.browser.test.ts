import { expect, it, onTestFinished } from 'vitest'

import { lessonFiles, readLesson } from '../../../course/lesson/course'
import '../../parts/base.css'
import '../../parts/tokens.css'
import { overprintsIn } from '../../picture/testing/overprints'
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
