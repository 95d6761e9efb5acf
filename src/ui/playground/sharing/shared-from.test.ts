import { expect, it } from 'vitest'

import { sampleWorld } from '../../../core/world/testing/sample-world'
import { eventsIn, lastEventOf, momentOf, type Shown } from './shared-from'

const world = { ...sampleWorld(), count: 500 }
const roles = { main: { length: 700 }, other: { length: 650 }, parting: 400, event: 620 }
const shown = { header: world.header, world, length: 700, compared: { roles } } as unknown as Shown

it.each([
  { extent: 'moment', events: 500, last: 500, opensAt: 500 },
  { extent: 'last', events: 100, last: 500, opensAt: 500 },
  { extent: 'branch', events: 700, last: 700, opensAt: 500 },
  { extent: 'both', events: 950, last: 700, opensAt: 620 },
] as const)('“$extent” shares $events events, and opens at $opensAt', ({ extent, ...wanted }) => {
  expect({
    events: eventsIn(shown, extent),
    last: lastEventOf(shown, extent),
    opensAt: momentOf(shown, extent),
  }).toEqual(wanted)
})
