import { expect, it } from 'vitest'

import { drawWorld } from '../clockless/draw-world'
import { runClockless } from '../clockless/run'
import type { World } from '../../../core/world/world'
import { sampleFutures } from './futures'

it.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12])(
  'an entry survives every future from the moment of its commit, seed %i',
  (seed) => {
    const commits = new Map<number, World>()
    runClockless(drawWorld(seed), {
      seed,
      watch: ({ applied: { world } }) => {
        const { index } = world.committed
        if (index > 0 && !commits.has(index)) commits.set(index, world)
      },
    })
    expect(commits.size).toBeGreaterThan(0)
    for (const world of [...commits.values()].slice(0, 3))
      expect(sampleFutures(world, world.committed, 15)).toEqual({
        survived: 15,
        lost: 0,
        undecided: 0,
        losingSeed: null,
      })
  },
)
