import { describe, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { divideOf } from './divide'
import { distance, nearestOn } from './lane'
import { layoutStage } from './stage-layout'

const serversUpTo = (count: number) =>
  Array.from({ length: count }, (_, i) => serverId(`S${i + 1}`))
const sidesOf = (...sides: readonly string[]) => sides.map((side) => side.split(' ').map(serverId))
const laptop = { width: 640, height: 520 }

describe.each([laptop, { width: 422, height: 229 }, { width: 390, height: 342 }])(
  'on a stage of $width × $height',
  (size) => {
    it.each([
      [1, 2],
      [1, 3],
      [2, 5],
    ])('one line cuts off any %i of %i servers that sit together', (cut, count) => {
      const servers = serversUpTo(count)
      const layout = layoutStage(servers, size)
      for (const first of servers.keys()) {
        const turned = [...servers.slice(first), ...servers.slice(0, first)]
        const sides = [turned.slice(0, cut), turned.slice(cut)]
        const [from, to] = divideOf(sides, layout)?.line ?? expect.fail(sides.join(' | '))
        const gaps = [...layout.servers.values()].map((at) => distance(at, nearestOn(from, to, at)))
        expect(Math.min(...gaps), sides.join(' | ')).toBeGreaterThan(layout.disc / 2)
      }
    })
  },
)

it.each([
  { why: 'three sides', sides: sidesOf('S1', 'S2', 'S3 S4 S5'), outlines: 2 },
  { why: 'sides of one and four', sides: sidesOf('S1', 'S2 S3 S4 S5'), outlines: 1 },
  { why: 'mixed sides', sides: sidesOf('S1 S3', 'S2 S4 S5'), outlines: 2 },
  { why: 'two neighbours among three sides', sides: sidesOf('S1', 'S2 S3', 'S4 S5'), outlines: 2 },
])('$why get $outlines fences', ({ sides, outlines }) => {
  const divide = divideOf(sides, layoutStage(serversUpTo(5), laptop))
  expect(divide?.path.match(/Z/gu)).toHaveLength(outlines)
})

it('neighbours get a fence each when a server of another side is moved between them', () => {
  const sides = sidesOf('S1 S2', 'S3 S4 S5 S6 S7')
  const moved = { S1: { x: 0, y: 0 }, S5: { x: 0.5, y: 0 }, S2: { x: 1, y: 0 } }
  const divide = divideOf(sides, layoutStage(serversUpTo(7), laptop, moved))
  expect(divide?.path.match(/Z/gu)).toHaveLength(2)
})
