import { expect, it, onTestFinished } from 'vitest'

import { plainHeader } from '../../../core/world/testing/header'
import { yieldToBrowser } from '../../adapters/yield-to-browser'
import { createRecorder } from './recorder'
import { RecorderLoop } from './recorder-loop'

const post = JSON.stringify([{ type: 'advance', at: 1 }])

function startLoop() {
  const loop = new RecorderLoop(createRecorder(plainHeader, null))
  onTestFinished(() => loop.close())
  return loop
}

it('lastEvent waits for a post that it has overtaken', async () => {
  const loop = startLoop()
  loop.onPost('page', post)
  const last = loop.lastEvent([['page', 2]])
  await yieldToBrowser()
  loop.onPost('page', post)
  expect(await last).toBe(2)
})

it('drain waits for a port that delivers one post in each turn, as in Firefox', async () => {
  const loop = startLoop()
  async function deliver() {
    for (let i = 0; i < 5; i++) {
      loop.onPost('S1.1', post)
      await yieldToBrowser()
    }
  }
  void deliver()
  await loop.drain('S1.1')
  expect(await loop.lastEvent([])).toBe(5)
})

it('lastEvent stops waiting for the posts of an ended thread', async () => {
  const loop = startLoop()
  const last = loop.lastEvent([['S1.1', 5]])
  loop.endSource('S1.1')
  loop.onPost('page', post)
  expect(await last).toBe(1)
})
