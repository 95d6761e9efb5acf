import { describe, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { clientId } from '../../../core/server/messages'
import { distance, pointAt } from './lane'
import { hullOf, nearestIn } from './outline'
import { layoutStage } from './stage-layout'

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)
const desktop = { width: 704, height: 386 }

describe('servers that were moved', () => {
  it.each([
    { why: 'inside', to: { x: 500, y: 200 }, at: { x: 500, y: 200 } },
    { why: 'no further than the edge', to: { x: 900, y: -40 }, at: { x: 647, y: 57 } },
  ])('are where they were put: $why', ({ to, at }) => {
    const spot = layoutStage(servers, desktop).spotAt(to)
    const { x, y } = layoutStage(servers, desktop, { S2: spot }).servers.get('S2') ?? to
    expect({ x: Math.round(x), y: Math.round(y) }).toEqual(at)
  })

  it('links go around a server that stands between two others', () => {
    const moved = { S1: { x: 0.2, y: 0.5 }, S2: { x: 0.5, y: 0.5 }, S3: { x: 0.8, y: 0.5 } }
    const layout = layoutStage(servers.slice(0, 3), desktop, moved)
    const [S1, , S3] = servers
    const line = S1 === undefined || S3 === undefined ? null : layout.line(S1, S3)
    expect(line).not.toBeNull()
    if (line !== null) expect(Math.abs(pointAt(line, 0.5).y - 193)).toBeGreaterThan(layout.disc / 2)
  })
})

it.each(servers)(
  'a client’s message comes to %s from outside the ring, and is in view',
  (server) => {
    const layout = layoutStage(servers, desktop)
    const { from, to } = layout.lane(clientId('C1'), server)!
    const ring = hullOf([...layout.servers.values()])
    expect(distance(from, nearestIn(ring, from))).toBeGreaterThan(layout.disc / 2)
    expect(distance(from, to)).toBeGreaterThan(40)
    expect(Math.min(from.x, from.y, 704 - from.x, 386 - from.y)).toBeGreaterThan(0)
  },
)
