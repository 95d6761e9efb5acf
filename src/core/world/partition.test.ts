import { describe, expect, it } from 'vitest'

import { serverId } from '../raft/index'
import { changeSide, partitionOf } from './partition'
import { sampleWorld } from './testing/sample-world'
import type { World } from './world'

/** A world in which exactly these groups are cut off from each other, and `more` besides. */
function cutInto(groups: readonly string[], ...more: readonly string[]): World {
  const world = sampleWorld()
  const cuts = groups.flatMap((group) =>
    groups
      .filter((other) => other !== group)
      .flatMap((other) =>
        group.split(' ').flatMap((a) => other.split(' ').map((b) => `${a}>${b}`)),
      ),
  )
  return { ...world, links: { ...world.links, cuts: [...cuts, ...more] } }
}

const client = Object.keys(sampleWorld().clients)[0] ?? ''

describe('the sides of a partition', () => {
  it.each([
    { why: 'nothing is cut', world: cutInto([]), sides: [] },
    {
      why: 'two sides',
      world: cutInto(['S1 S3', 'S2 S4 S5']),
      sides: [
        ['S1', 'S3'],
        ['S2', 'S4', 'S5'],
      ],
    },
    {
      why: 'three sides',
      world: cutInto(['S1', 'S2 S3', 'S4 S5']),
      sides: [['S1'], ['S2', 'S3'], ['S4', 'S5']],
    },
    { why: 'one link is cut', world: cutInto(['S1', 'S2']), sides: [] },
    { why: 'one server reaches both sides', world: cutInto(['S1 S2', 'S4 S5']), sides: [] },
    {
      why: 'a link within a side is cut too',
      world: cutInto(['S1', 'S2 S3 S4 S5'], 'S2>S3'),
      sides: [],
    },
    {
      why: 'a server can send, but hears nothing',
      world: cutInto([], 'S2>S1', 'S3>S1', 'S4>S1', 'S5>S1'),
      sides: [],
    },
  ])('$why', ({ world, sides }) => {
    expect(partitionOf(world)).toEqual(sides)
  })
})

describe('a server changes sides', () => {
  it.each([
    {
      why: 'its links follow',
      world: cutInto(['S1 S3', 'S2 S4 S5']),
      server: 'S3',
      asked: [{ type: 'partition', groups: [['S1'], ['S2', 'S3', 'S4', 'S5']] }],
    },
    {
      why: 'the last one of a side ends the partition',
      world: cutInto(['S1', 'S2 S3 S4 S5']),
      server: 'S1',
      asked: [{ type: 'heal', from: null, to: null }],
    },
    {
      why: 'a client stays on its side',
      world: cutInto([`S1 S3 ${client}`, 'S2 S4 S5']),
      server: 'S3',
      asked: [
        {
          type: 'partition',
          groups: [
            ['S1', client],
            ['S2', 'S3', 'S4', 'S5'],
          ],
        },
      ],
    },
    { why: 'there are no sides', world: cutInto(['S1', 'S2']), server: 'S1', asked: [] },
  ])('$why', ({ world, server, asked }) => {
    expect(changeSide(world, serverId(server))).toEqual(asked)
  })

  it('goes to the side that it is dragged to', () => {
    const world = cutInto(['S1', 'S2 S3', 'S4 S5'])
    expect(changeSide(world, serverId('S4'), 0)).toEqual([
      { type: 'partition', groups: [['S1', 'S4'], ['S2', 'S3'], ['S5']] },
    ])
  })
})
