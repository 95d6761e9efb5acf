import { expect, it } from 'vitest'

import { fromMs } from '../../../core/raft/index'
import { s3 } from '../../../core/world/testing/sample-log'
import { sampleMessages } from '../../../core/world/testing/sample-messages'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import type { InFlight } from '../../../core/world/world'
import { findAimedAt } from './trail'

/** At 1/20× it goes one pixel in a real millisecond, from x = 0 to 300. */
const flight = { ...sampleMessages()[0], sentAt: fromMs(0), due: fromMs(15) } as InFlight
const lane = () => ({ from: { x: 0, y: 0 }, bend: { x: 150, y: 0 }, to: { x: 300, y: 0 } })
const world = sampleWorld()

it.each([
  ['where it is', flight, 250, 250, 0, true],
  ['where it was 200 ms ago', flight, 250, 50, 20, true],
  ['just after it has arrived', flight, 450, 250, 0, true],
  ['ahead of it', flight, 100, 200, 0, false],
  ['beside its trail', flight, 250, 50, 40, false],
  ['long after it has passed', flight, 700, 50, 0, false],
  ['behind a cut', { ...flight, to: s3 }, 300, 250, 0, false],
])('a click %s', (_, flying, realMs, x, y, isCaught) => {
  const now = realMs * world.perMille
  expect(findAimedAt([flying], { x, y }, 28, { world, now, lane })).toBe(
    isCaught ? flight.id : null,
  )
})
