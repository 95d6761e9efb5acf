import { expect, it } from 'vitest'

import { stubStorage } from '../../../runtime/storage/testing/fake-storage'

it('tasks keep their ids, which are in addresses, drafts and marks', async () => {
  // The module reads the drafts when it is loaded.
  stubStorage()
  const { tasks, progressName } = await import('./tasks')
  expect(tasks.map(({ name }) => name)).toEqual([
    'nobody-wins',
    'a-generous-voter',
    'an-easy-victory',
    'a-surprise-win',
    'the-old-leader-returns',
    'the-wrong-winner',
    'a-follower-agrees-too-much',
    'left-behind',
    'the-vanishing-entry',
    'an-optimistic-leader',
    'a-follower-runs-ahead',
    'committed-but-not-safe',
    'a-broken-promise',
    'a-fresh-start',
    'an-empty-promise',
    'old-news',
    'a-second-chance',
    'an-entry-from-nowhere',
    'election',
    'replication',
    'commit',
    'persistence',
    'what-if',
  ])
  expect(progressName('nobody-wins')).toBe('workshop/nobody-wins')
})
