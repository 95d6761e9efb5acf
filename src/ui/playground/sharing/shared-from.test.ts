import { expect, it } from 'vitest'

import { sampleWorld } from '../../../core/world/testing/sample-world'
import { eventsIn, lastEventOf, momentOf, type SharedMoment } from './shared-from'

const world = { ...sampleWorld(), count: 500 }
const roles = { main: { length: 700 }, other: { length: 650 }, parting: 400, event: 620 }
const shown = {
  header: world.header,
  world,
  length: 700,
  compared: { roles },
} as unknown as SharedMoment
const range = (after: number, until: number) => ({ story: [], first: 0, last: 0, after, until })

it.each([
  { extent: 'moment', events: 500, last: 500, opensAt: 500 },
  { extent: range(450, 550), events: 100, last: 550, opensAt: 500 },
  { extent: range(10, 30), events: 20, last: 30, opensAt: 30 },
  { extent: range(600, 650), events: 50, last: 650, opensAt: 600 },
  { extent: 'branch', events: 700, last: 700, opensAt: 500 },
  { extent: 'both', events: 950, last: 700, opensAt: 620 },
] as const)('“$extent” shares $events events, and opens at $opensAt', ({ extent, ...wanted }) => {
  expect({
    events: eventsIn(shown, extent),
    last: lastEventOf(shown, extent),
    opensAt: momentOf(shown, extent),
  }).toEqual(wanted)
})
