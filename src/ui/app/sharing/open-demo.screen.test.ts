import { expect, it } from 'vitest'

import { shownBranch } from '../../../playground/store/debug-store'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { openStores } from '../../parts/stores'
import { openDemo } from './open-demo'

it('a demo is only watched, so it takes the place of no stored branch, and a “what if” is not', async () => {
  const stores = openStores(openSimulatedCluster(emptyHeader), {})
  await openDemo('#/demo/write', stores)
  expect(shownBranch(stores.cluster.state()).isWatched).toBe(true)
  await stores.cluster.fork()
  expect(shownBranch(stores.cluster.state()).isWatched).not.toBe(true)
})
