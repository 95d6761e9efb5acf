import { describe, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import { groupsOf, sidesNow } from './SideChooser'

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)

function apart(some: readonly string[], others: readonly string[]): readonly string[] {
  return some.flatMap((a) => others.flatMap((b) => [`${a}>${b}`, `${b}>${a}`]))
}

describe('sides of a partition', () => {
  it.each([
    [
      'both sides taken',
      { S1: 'B', S2: 'free', S3: 'A', S4: 'B' } as const,
      [['S3'], ['S1', 'S4']],
    ],
    ['nobody on a side', { S1: 'free', S2: 'free' } as const, null],
    ['only one side taken', { S1: 'A', S2: 'free' } as const, null],
  ])('%s', (_why, sides, groups) => {
    expect(groupsOf(servers, sides)).toEqual(groups)
  })

  it.each([
    ['nothing is cut', [], { S1: 'free', S2: 'free', S3: 'free', S4: 'free', S5: 'free' }],
    [
      'two are apart from three',
      apart(['S1', 'S4'], ['S2', 'S3', 'S5']),
      { S1: 'A', S2: 'B', S3: 'B', S4: 'A', S5: 'B' },
    ],
    [
      'one server reaches both sides',
      apart(['S1', 'S2'], ['S4', 'S5']),
      { S1: 'A', S2: 'A', S3: 'free', S4: 'B', S5: 'B' },
    ],
    ['a link is cut one way', ['S1>S2'], { S3: 'free', S4: 'free', S5: 'free' }],
    ['three sides', [...apart(['S1'], ['S2', 'S3', 'S4', 'S5']), ...apart(['S2'], ['S3'])], {}],
  ])('shows what is cut now: %s', (_why, cuts, sides) => {
    const world = sampleWorld()
    expect(sidesNow({ ...world, links: { ...world.links, cuts } })).toEqual(sides)
  })
})
