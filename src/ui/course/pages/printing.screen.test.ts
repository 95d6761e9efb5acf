import { createElement } from 'react'
import { expect, it } from 'vitest'

import { fileText, readLesson } from '../../../course/lesson/course'
import { IsPrintingContext } from '../../parts/printing-context'
import { SlideHistory } from '../../picture/history/SlideHistory'
import { SceneProvider } from '../../picture/scene/SceneProvider'
import { drawAside } from '../../picture/slide/aside'
import { ElectionTiming } from '../../picture/timing/ElectionTiming'
import { loadHistoryReader } from '../../playground/scene/scene-source'
import { slideScenes } from '../lesson/paper/slide-scenes'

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
    chart: createElement(SlideHistory),
    drawn: 'data-verdict="linearizable"',
  },
] as const)(
  'the $part chart is drawn for a browser that waits only for promises',
  async ({ name, part, chart, drawn }) => {
    const lesson = readLesson({ name, text: fileText(name) ?? '' })
    await loadHistoryReader()
    const { scene } = await slideScenes(lesson)(
      lesson.steps.findIndex(({ parts }) => parts.has(part)),
    )
    const picture = createElement(SceneProvider, { value: scene }, chart)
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
