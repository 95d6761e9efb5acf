import { createElement } from 'react'
import { expect, it } from 'vitest'

import { fileText, readLesson } from '../../../course/lesson/course'
import { IsPrintingContext } from '../../parts/printing-context'
import { StoresContext } from '../../parts/stores'
import { SlideHistory } from '../../picture/history/SlideHistory'
import { drawAside } from '../../picture/slide/still'
import { ElectionTiming } from '../../picture/timing/ElectionTiming'
import { rehearse } from '../player/rehearsal'

it.each([
  {
    name: 'timing',
    part: 'timing',
    chart: createElement(ElectionTiming),
    drawn: 'aria-busy="false"',
  },
  {
    name: 'readindex',
    part: 'history',
    chart: createElement(SlideHistory, { isLive: false }),
    drawn: 'data-verdict="linearizable"',
  },
] as const)(
  'the $part chart is drawn for a browser that waits only for promises',
  async ({ name, part, chart, drawn }) => {
    const lesson = readLesson({ name, text: fileText(name) ?? '' })
    const { stores } = await rehearse(lesson)(
      lesson.steps.findIndex(({ parts }) => parts.has(part)),
    )
    const picture = createElement(StoresContext, { value: stores }, chart)
    const { element, remove } = drawAside(
      '',
      createElement(IsPrintingContext, { value: true }, picture),
    )
    for (let i = 0; i < 1000; i++) await Promise.resolve()
    const html = element.innerHTML
    remove()
    expect(html).toContain(drawn)
  },
)
