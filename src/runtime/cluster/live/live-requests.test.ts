import { expect, it } from 'vitest'

import { newWorld } from '../../../core/world/new-world'
import { plainHeader } from '../../../core/world/testing/header'
import { openSimulatedCluster } from '../simulated/simulated-cluster'
import { notYetUp } from './live-requests'
import type { LiveServer } from './live-server'

it('notYetUp includes servers whose crash or restart the world does not show yet', () => {
  let world = newWorld(plainHeader)
  openSimulatedCluster(plainHeader).subscribe((event) => {
    if (event.type === 'world') world = event.world
  })
  const live = (id: string) =>
    id === 'S2' ? null : ({ incarnation: id === 'S3' ? 2 : 1 } as LiveServer)
  expect(notYetUp(world, { live })).toEqual(['S2', 'S3'])
})
