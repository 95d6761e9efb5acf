import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'

import { readLesson } from '../../../course/lesson/course'
import { lessonMoments } from '../../../runtime/scenario/run/lesson-moments'
import { all, find } from '../../app/testing/read-page'
import { MomentPicture } from './MomentPicture'

/** Each shape's text and its rounded attributes. */
function shapes(selector: string, picture: Element, names: string): readonly string[] {
  return all(selector, picture).map((shape) => {
    const values = names
      .split(' ')
      .map((name) => Number(Number(shape.getAttribute(name)).toFixed(1)))
    return `${shape.textContent} ${values.join(' ')}`.trim()
  })
}

it('draws terms on a ring, working links, messages near their sender, and a row for each log', async () => {
  const text = [
    'cluster S1 S2 S3',
    'node S1 term=2 log=1,2',
    'node S2 term=2 log=1',
    'ready',
    'crash S3',
    'part S1,S2|S3',
    'timeout S1',
    'drop RV S1>S3',
    'say "Look."',
  ].join('\n')
  const [world = null] = await lessonMoments(readLesson({ name: 'test', text }).scenario, 1)
  const picture = document.createElement('div')
  picture.innerHTML = renderToStaticMarkup(createElement(MomentPicture, { world }))
  expect(find('svg', picture).getAttribute('viewBox')).toBe('-32 0 210 96')
  expect(shapes('[data-state] text', picture, 'x y')).toEqual([
    '3 48 21',
    '2 78.3 73.5',
    '× 17.7 73.5',
  ])
  expect(shapes('line', picture, 'x1 y1 x2 y2')).toEqual(['48 21 78.3 73.5'])
  expect(shapes('svg > circle', picture, 'cx cy')).toEqual(['60.7 43'])
  expect(shapes('[data-tint] text', picture, 'x y')).toEqual(['1 113 26', '2 135 26', '1 113 48'])
  expect(shapes('rect', picture, 'x y width')).toEqual(['103 16 20', '125 16 20', '103 38 20'])
})
