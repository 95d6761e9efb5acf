import { describe, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { sideAt } from './sides'
import { layoutStage } from './stage-layout'

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)
const layout = layoutStage(servers, { width: 704, height: 386 })
const sidesOf = (...sides: readonly string[]) => sides.map((side) => side.split(' ').map(serverId))
const placeOf = (id: string) => layout.servers.get(id) ?? { x: 0, y: 0 }
const beside = (id: string) => ({ x: placeOf(id).x + 70, y: placeOf(id).y })

describe('a dragged server', () => {
  it.each([
    { to: beside('S1'), joins: 0, why: 'beside a server of the other side' },
    { to: { x: 352, y: 300 }, joins: null, why: 'still among its own' },
    { to: { x: 600, y: 350 }, joins: null, why: 'far from both' },
  ])('of a large side, dropped $why: $joins', ({ to, joins }) => {
    const sides = sidesOf('S1', 'S2 S3 S4 S5')
    expect(sideAt(sides, serverId('S4'), { from: placeOf('S4'), to }, layout)).toBe(joins)
  })

  it('joins the others when it was alone', () => {
    const drag = { from: placeOf('S1'), to: { x: 352, y: 190 } }
    expect(sideAt(sidesOf('S1', 'S2 S3 S4 S5'), serverId('S1'), drag, layout)).toBe(1)
  })

  it.each(servers)('%s stays on its side when it is only nudged', (server) => {
    const from = placeOf(server)
    const drag = { from, to: { x: from.x + 20, y: from.y - 10 } }
    expect(sideAt(sidesOf('S1 S3', 'S2 S4 S5'), server, drag, layout)).toBeNull()
  })

  it('joins nothing where the network is whole', () => {
    const drag = { from: placeOf('S1'), to: placeOf('S2') }
    expect(sideAt([], serverId('S1'), drag, layout)).toBeNull()
  })
})
