import { createDice } from '../src/core/lib/dice'
import { searchSeeds } from '../src/core/lib/testing/search-size'
import { test } from './pages/test'
import { Visitor } from './pages/visitor'

test.use({ profile: 'kept' })

const endings = ['reload', 'kill', 'close', 'kill', 'reload'] as const

for (const seed of searchSeeds({ usual: 1, nightly: 6 }))
  test(`in walk ${seed}, no acknowledged write is lost and no name changes`, async ({
    raft,
    launchKept,
  }) => {
    test.slow()
    const dice = createDice(seed, 'walk')
    const visitor = new Visitor(raft, launchKept)
    const size = () => dice.pick([1, 1, 2000, 60_000])
    const acts = {
      write: () => visitor.write(size()),
      'write in the past': () => visitor.writeInPast(size()),
      rename: () => visitor.rename(),
    }
    await visitor.arrive()
    for (const [round, ending] of endings.entries()) {
      if (round === endings.length - 2) await visitor.writeMegabytes()
      // The act that comes last has had no time to be stored.
      const order = Object.entries(acts)
      const first = dice.integer(0, order.length - 1)
      for (const [name, act] of [...order.slice(first), ...order.slice(0, first)])
        await test.step(name, act)
      await test.step(ending, () => visitor.leaveAndReturn(ending))
    }
  })
