import { createElement } from 'react'
import { expect, it } from 'vitest'

import { openApp, sees, waitFor } from '../../app/testing/open-app'
import { useShortcuts } from '../use-shortcuts'

function OnlyKeys() {
  useShortcuts()
  return 'The keys are ready.'
}

it('a page that shows no playback still changes the speed by its key', async () => {
  const only = createElement(OnlyKeys)
  const { user, requests } = await openApp('#/sandbox', { scenario: 'cluster S1 S2 S3', only })
  await sees('The keys are ready.')
  await user.keyboard(']')
  await waitFor(() => expect(requests).toEqual([{ type: 'setSpeed', speed: 0.1 }]))
})
