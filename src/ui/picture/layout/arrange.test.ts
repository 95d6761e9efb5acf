import { describe, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { arrange } from './arrange'
import { distance, hullOf, nearestIn } from './outline'
import { kindFor } from './ring'
import { pointsOf, sideRoom } from './sides'
import { layoutStage } from './stage-layout'

const serversUpTo = (count: number) =>
  Array.from({ length: count }, (_, i) => serverId(`S${i + 1}`))

describe.each([
  { width: 760, height: 420 },
  { width: 540, height: 260 },
  { width: 390, height: 240 },
])('on a stage of $width × $height', (size) => {
  const kind = kindFor(size, false)

  it.each([2, 3, 4, 5, 7, 9])('the sides of every partition of %i servers are apart', (count) => {
    const servers = serversUpTo(count)
    for (let mask = 1; mask < 2 ** (count - 1); mask++) {
      const sides = [0, 1].map((bit) => servers.filter((_, i) => ((mask >> i) & 1) === bit))
      const { ring } = arrange({ servers, clients: [], sides }, size, kind)
      const layout = layoutStage(servers, [], size, kind, {}, ring)
      const [one = [], other = []] = sides.map((side) => pointsOf(side, layout))
      // Points between the servers too, since two sides may cross.
      const inside = one.flatMap((a) =>
        one.map((b) => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 })),
      )
      const gap = Math.min(...inside.map((at) => distance(nearestIn(hullOf(other), at), at)))
      expect(gap, sides.join(' | ')).toBeGreaterThan(2 * sideRoom(sides, layout))
    }
  })

  it.each([1, 2, 4, 8])('%i clients are in view and cover no server', (count) => {
    for (const servers of [1, 3, 5, 7].map(serversUpTo)) {
      const names = Array.from({ length: count }, (_, i) => `c${i}`)
      const { ring, clients } = arrange({ servers, clients: names, sides: [] }, size, kind)
      expect(clients).toHaveLength(count)
      for (const { x, y, width, height } of clients) {
        expect(x + width / 2).toBeLessThan(size.width)
        expect(y + height / 2).toBeLessThan(size.height)
        const covered = ring.places.filter(
          (at) =>
            2 * Math.abs(at.x - x) < width + ring.disc &&
            2 * Math.abs(at.y - y) < height + ring.disc,
        )
        expect(covered).toEqual([])
      }
    }
  })
})
