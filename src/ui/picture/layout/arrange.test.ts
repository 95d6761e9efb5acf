import { describe, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { arrangeRing } from './arrange'
import { divideOf } from './divide'
import { distance } from './lane'
import { layoutRing } from './ring'
import { layoutStage } from './stage-layout'

const serversUpTo = (count: number) =>
  Array.from({ length: count }, (_, i) => serverId(`S${i + 1}`))
const sidesOf = (...sides: readonly string[]) => sides.map((side) => side.split(' ').map(serverId))
const laptop = { width: 640, height: 520 }

describe.each([laptop, { width: 540, height: 260 }, { width: 390, height: 240 }])(
  'on a stage of $width × $height',
  (size) => {
    it.each([2, 3, 4, 5, 7, 9])('one line divides every partition of %i servers', (count) => {
      const servers = serversUpTo(count)
      for (let mask = 1; mask < 2 ** (count - 1); mask++) {
        const sides = [0, 1].map((bit) => servers.filter((_, i) => ((mask >> i) & 1) === bit))
        const layout = layoutStage(servers, size, {}, arrangeRing(servers, sides, size))
        const gaps = divideOf(sides, layout)?.points.flatMap((point) =>
          [...layout.servers.values()].map((server) => distance(server, point)),
        )
        expect(gaps?.length, sides.join(' | ')).toBeGreaterThan(0)
        expect(Math.min(...(gaps ?? [])), sides.join(' | ')).toBeGreaterThan(layout.disc / 2)
      }
    })
  },
)

it('servers stay where they are if a line fits between the sides', () => {
  const { places } = arrangeRing(serversUpTo(5), sidesOf('S1 S2', 'S3 S4 S5'), laptop)
  const moves = layoutRing(5, laptop).places.map((home, i) => distance(home, places[i] ?? home))
  expect(Math.max(...moves)).toBeLessThan(1)
})

it.each([
  { why: 'three sides', sides: sidesOf('S1', 'S2', 'S3 S4 S5'), outlines: 2 },
  { why: 'mixed sides', sides: sidesOf('S1 S3', 'S2 S4 S5'), outlines: 1 },
])('$why get a line around each but the largest', ({ sides, outlines }) => {
  const divide = divideOf(sides, layoutStage(serversUpTo(5), laptop))
  expect(divide?.path.match(/Z/gu)).toHaveLength(outlines)
})
