import { expect, it } from 'vitest'

import { patiently } from '../../../core/lib/testing/patiently'
import { sampleHeader } from '../../../core/world/testing/sample-world'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { button, drawPage, first, shows } from '../testing/laid-out-page'
import { holdPicture } from './shown-picture'

it('a paused motion is saved with its messages, although its step hides them', async () => {
  const cluster = openSimulatedCluster(sampleHeader)
  const stores = await drawPage('#/learn/figure-8/s5-wins', [1280, 720], cluster)
  await shows('[data-sentence][aria-busy=false]', 'S5 times out')
  // A click from outside could come after the messages have arrived.
  const observer = new MutationObserver(() => {
    if (document.querySelector('[data-message=RequestVote]') === null) return
    observer.disconnect()
    first('button[aria-label=Pause]').click()
  })
  observer.observe(document.body, { subtree: true, childList: true })
  await button('Replay').click()
  await patiently(() => first('button[aria-label=Continue]'))
  expect(await holdPicture(stores)()).toContain('>RequestVote<')
})
