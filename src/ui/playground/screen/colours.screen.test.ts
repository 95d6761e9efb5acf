import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'

import { openApp, waitFor } from '../../app/testing/open-app'
import { FirstSizeContext } from '../../parts/use-size'
import { SceneProvider } from '../../picture/scene/SceneProvider'
import { SlidePicture } from '../../picture/slide/SlidePicture'
import { heldScene } from '../scene/scene-source'
import { Screen } from './Screen'

/** The usual colour of the terms 1, 9, 17 and 25 is the same. */
const scenario = `cluster S1 S2 S3
node S1 role=leader term=17 vote=S1 log=1:x~1,9:x~2 commit=1
node S2 term=9 log=1:x~1,9:x~2 commit=1
node S3 term=25 log=1:x~1 commit=1
ready
put A x=3 @S1
`

/** Each pair of a term and a colour among the parts that name their term. */
function coloursIn(root: Element): readonly string[] {
  const pairs = [...root.querySelectorAll('[data-tint]')].flatMap((part) => {
    const words = [...part.children].map((each) => each.textContent)
    const term = words.map((word) => /^(?:t|term )?(\d+)$/u.exec(word)?.[1]).find(Boolean)
    return term === undefined ? [] : `${term}: ${part.getAttribute('data-tint')}`
  })
  return [...new Set(pairs)].toSorted((a, b) => parseInt(a) - parseInt(b))
}

it('terms that are on the screen together have a colour each', async () => {
  await openApp('#/sandbox', { scenario, only: createElement(Screen) })
  await waitFor(() => expect(coloursIn(document.body)).toEqual(['1: 1', '9: 2', '17: 3', '25: 4']))
})

it('so have those of a picture that is drawn in one pass, as the build does', async () => {
  const stores = await openApp('#/sandbox', { scenario, only: createElement('p') })
  const size = { width: 640, height: 480 }
  const picture = createElement(FirstSizeContext, { value: size }, createElement(SlidePicture))
  const still = document.createElement('div')
  still.innerHTML = renderToStaticMarkup(
    createElement(SceneProvider, { value: { ...heldScene(stores), before: null } }, picture),
  )
  expect(coloursIn(still)).toEqual(['1: 1', '9: 2', '17: 3', '25: 4'])
})
