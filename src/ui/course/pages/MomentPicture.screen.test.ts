import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'

import { readLesson } from '../../../course/lesson/course'
import { lessonMoments } from '../../../runtime/scenario/testing/lesson-moments'
import { all } from '../../app/testing/read-page'
import { cardMoment } from './card-moment'
import { MomentPicture } from './MomentPicture'

/** Each shape's attributes, and its middle in the picture's units. */
function shapes(
  selector: string,
  picture: Element,
  ...names: readonly string[]
): readonly string[] {
  return all(selector, picture).map((shape) => {
    const { left = '', top = '' } = shape.parentElement?.style ?? {}
    const middle = [2.1 * parseFloat(left), 0.96 * parseFloat(top)].map(Math.round)
    return [...names.map((name) => shape.getAttribute(name)), 'at', ...middle].join(' ')
  })
}

it('draws servers on a ring, working links, messages near their sender, and a row for each log', async () => {
  const text = [
    'cluster S1 S2 S3',
    'node S1 term=2 log=1,2 commit=1',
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
  expect(picture.textContent).toBe('')
  expect(shapes('[data-shape]', picture, 'data-shape', 'data-tint')).toEqual([
    'candidate 3 at 48 21',
    'follower 2 at 78 74',
    'down 0 at 18 74',
  ])
  expect(all('line', picture).map((line) => line.getAttribute('y1'))).toEqual(['21'])
  expect(shapes('[data-reply]', picture, 'data-tint')).toEqual(['3 at 61 43'])
  expect(shapes('[data-form]', picture, 'data-tint', 'data-committed')).toEqual([
    '1 true at 113 26',
    '2 false at 135 26',
    '1 false at 113 48',
  ])
})

it('draws the calls of two clients, and no servers, for a question about a history', async () => {
  const picture = document.createElement('div')
  picture.innerHTML = renderToStaticMarkup(
    createElement(MomentPicture, await cardMoment('practice-history-2')),
  )
  expect(all('[data-shape]', picture)).toHaveLength(0)
  const rows = all('rect', picture).map((bar) => bar.getAttribute('y'))
  expect([rows.length, new Set(rows).size]).toEqual([5, 2])
})
