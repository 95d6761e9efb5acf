import { createElement } from 'react'
import { createRoot } from 'react-dom/client'
import { expect, it, onTestFinished } from 'vitest'

import { played } from '../../../deck/testing/played'
import { one } from '../../app/testing/read-page'
import { sceneOf, type Scene } from '../scene/scene'
import { SceneProvider } from '../scene/SceneProvider'
import { SlidePicture } from './SlidePicture'

const scenario = 'cluster S1 S2 S3\ntimeout S1\nsettle\nput A x=1 @S1'

async function sceneAfter(text: string): Promise<Scene> {
  const { steps } = await played(text)
  return sceneOf(steps.at(-1)?.applied.world ?? expect.fail('no steps'), steps)
}

/** Returns a function that draws a scene, with no stores around it. */
function openDrawing(): (value: Scene) => void {
  const element = document.body.appendChild(document.createElement('div'))
  const root = createRoot(element)
  onTestFinished(() => {
    root.unmount()
    element.remove()
  })
  return (value) =>
    root.render(createElement(SceneProvider, { value }, createElement(SlidePicture)))
}

it('draws a world and its steps without a cluster, and keeps its elements for the next scene', async () => {
  const draw = openDrawing()
  draw(await sceneAfter(scenario))
  const leader = await one('button[data-server=S1][data-role=leader]')
  await one('[data-client=A][data-state=waiting]')
  draw(await sceneAfter(`${scenario}\nsettle`))
  await one('[data-client=A][data-state=done]')
  expect(leader.isConnected).toBe(true)
})

it('keeps the selection itself, and opens the card of a message', async () => {
  openDrawing()(await sceneAfter(scenario))
  const message = await one('[data-message] button')
  message.click()
  await one('[aria-label="Selected message"]')
  const server = await one('button[data-server=S2]')
  server.click()
  await one('button[data-server=S2][aria-pressed=true]')
  expect(document.querySelector('[aria-label="Selected message"]')).toBeNull()
})
