import { expect, it } from 'vitest'

import { serverId } from '../raft/index'
import { withSlot } from '../world/applied'
import { sampleWorld } from '../world/testing/sample-world'
import type { World } from '../world/world'
import { whyNoCommit } from './why-no-commit'

/** S1 leads, and S4 is down. */
const sample = sampleWorld()
const world: World = { ...sample, links: { ...sample.links, cuts: [] } }
const withLinks = (links: Partial<World['links']>) => ({
  ...world,
  links: { ...world.links, ...links },
})
const down = (before: World, id: string) => withSlot(before, id, { status: 'down', server: null })
const lossy = (lossPercent: number) =>
  withLinks({ servers: { ...world.links.servers, lossPercent } })

it.each([
  [null, world, null],
  [null, lossy(95), 'S1'],
  ['S1 reaches 1 of 5 and needs 3', lossy(100), 'S1'],
  ['S1 reaches 2 of 5 and needs 3', withLinks({ cuts: ['S1>S2', 'S3>S1'] }), null],
  ['S4 is down', world, 'S4'],
  ['S5 does not lead', world, 'S5'],
  ['S1 is frozen', withSlot(world, 'S1', { status: 'frozen' }), null],
  ['there is no leader', down(world, 'S1'), null],
  ['no majority: S3, S4 and S5 are down', down(down(world, 'S3'), 'S5'), null],
  [
    'no majority: S3 and S4 are down, S5 is frozen',
    withSlot(down(world, 'S3'), 'S5', { status: 'frozen' }),
    null,
  ],
])('%s', (reason, shown, server) => {
  expect(whyNoCommit(shown, server === null ? null : serverId(server))).toBe(reason)
})
