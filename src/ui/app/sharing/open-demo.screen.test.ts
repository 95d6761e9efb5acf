import { expect, it } from 'vitest'

import { shownBranch } from '../../../playground/store/debug-store'
import { storyOf } from '../../../playground/story/story'
import { playbacks } from '../../actions/playback/playbacks'
import { openApp, waitFor } from '../testing/open-app'

it('the whole run of a demo that plays by itself ends with the sentence of its last step', async () => {
  const app = await openApp('#/demo/split-vote?panel=story')
  await waitFor(() => expect(app.cluster.state().moment).not.toBeNull())
  const isReplaying = () => playbacks.get(app.clusterStore)?.getState().isReplaying
  const last = storyOf(shownBranch(app.cluster.state()).timeline).at(-1) ?? expect.unreachable()
  await app.cluster.goTo(last.event - 2)
  await app.press('Replay')
  await waitFor(() => expect(app.cluster.state().moment?.event).toBeGreaterThanOrEqual(last.event))
  await waitFor(() => expect(isReplaying()).toBe(false))
  expect(app.cluster.state().moment?.event).toBe(last.event)
})
