import { describe, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { clientId } from '../../../core/server/messages'
import { arrange } from './arrange'
import { pointAt } from './lane'
import { layoutStage } from './stage-layout'

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)
const desktop = { width: 704, height: 386 }

it('keeps the lines of a client on a narrow stage', () => {
  const nine = Array.from({ length: 9 }, (_, i) => serverId(`S${i + 1}`))
  const size = { width: 484, height: 480 }
  const { ring, clients } = arrange({ servers: nine, clients: ['C1'], sides: [] }, size, 'desktop')
  const layout = layoutStage(nine, clients, size, 'desktop', {}, ring)
  const middles = nine
    .flatMap((id) => layout.line(clientId('C1'), id) ?? [])
    .map((line) => pointAt(line, 0.5).x)
  expect(middles).toHaveLength(9)
  expect(Math.min(...middles)).toBeGreaterThan(0)
})

describe('servers that were moved', () => {
  it.each([
    { why: 'inside', to: { x: 500, y: 200 }, at: { x: 500, y: 200 } },
    { why: 'no further than the edge', to: { x: 900, y: -40 }, at: { x: 656, y: 48 } },
  ])('are where they were put: $why', ({ to, at }) => {
    const spot = layoutStage(servers, [], desktop, 'desktop').spotAt(to)
    const { x, y } =
      layoutStage(servers, [], desktop, 'desktop', { S2: spot }).servers.get('S2') ?? to
    expect({ x: Math.round(x), y: Math.round(y) }).toEqual(at)
  })

  it('have their label where there is room for it', () => {
    const moved = { S2: { x: 1, y: 0.5 }, S4: { x: 0, y: 0.5 }, S5: { x: 0.3, y: 0.5 } }
    const layout = layoutStage(servers, [], desktop, 'desktop', moved)
    const sides = ['S2', 'S4', 'S5'].map((id) => layout.servers.get(id)?.side)
    expect(sides).toEqual(['left', 'right', 'left'])
  })

  it('links go around a server that stands between two others', () => {
    const moved = { S1: { x: 0.2, y: 0.5 }, S2: { x: 0.5, y: 0.5 }, S3: { x: 0.8, y: 0.5 } }
    const layout = layoutStage(servers, [], desktop, 'desktop', moved)
    const [S1, , S3] = servers
    const line = S1 === undefined || S3 === undefined ? null : layout.line(S1, S3)
    expect(line).not.toBeNull()
    if (line !== null) expect(Math.abs(pointAt(line, 0.5).y - 193)).toBeGreaterThan(34)
  })
})

it.each([
  { width: 390, height: 300 },
  { width: 390, height: 212 },
])('on a phone of $width × $height a client’s links pass no label', (size) => {
  const { clients, ring } = arrange({ servers, clients: ['c1'], sides: [] }, size, 'phone')
  const layout = layoutStage(servers, clients, size, 'phone', {}, ring)
  const touched = servers.flatMap((server) => {
    const line = layout.line(clientId('c1'), server)
    return servers
      .filter((id) => {
        const { x = 0, y = 0, side } = layout.servers.get(id) ?? {}
        const from = side === 'left' ? x - layout.disc / 2 - 55 : x + layout.disc / 2 + 15
        return Array.from({ length: 60 }, (_, i) => i / 60).some((part) => {
          const at = line === null ? { x: 0, y: 0 } : pointAt(line, part)
          return at.x > from && at.x < from + 40 && Math.abs(at.y - y) < 18
        })
      })
      .map((id) => `${server} past ${id}`)
  })
  expect(touched).toEqual([])
})
