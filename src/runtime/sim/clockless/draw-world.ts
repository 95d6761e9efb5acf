import { createDice, type Dice } from '../../../core/lib/dice'
import {
  allRules,
  defaultRaftOptions,
  serverId,
  type RaftOptions,
  type Rules,
} from '../../../core/raft/index'
import { defaultLinks } from '../../../core/server/links'
import { newWorld } from '../../../core/world/new-world'
import type { World } from '../../../core/world/world'
import { headerOf } from '../simulation'

/** Draws a new cluster from a seed. Every combination of options is possible. `change` switches rules off. */
export function drawWorld(seed: number, change: Partial<Rules> = {}): World {
  const dice = createDice(seed, 'world')
  const voters = dice.pick([3, 3, 3, 3, 3, 3, 5, 4, 4, 2, 1])
  const length = voters + dice.pick([0, 0, 1, 2])
  const names = Array.from({ length }, (_, i) => serverId(`S${i + 1}`))
  return newWorld(
    headerOf({
      seed,
      servers: names.slice(0, voters),
      spares: names.slice(voters),
      options: { ...defaultRaftOptions, ...drawChangedOptions(dice), sticky: dice.chance(40) },
      rules: { ...allRules, ...change },
      links: defaultLinks,
    }),
  )
}

/** The options that may change during a run: all but those that a running lease relies on. */
export function drawChangedOptions(dice: Dice): Partial<RaftOptions> {
  return {
    noop: dice.chance(70),
    preVote: dice.chance(30),
    checkQuorum: dice.chance(30),
    forward: dice.chance(70),
    backtrack: dice.pick(['fast', 'naive']),
    flow: dice.chance(60),
    maxInflight: dice.pick([256, 2, 1]),
    maxInflightBytes: dice.pick([2 ** 20, 2 ** 20, 100]),
    maxEntries: dice.pick([1_000_000, 2, 1]),
    maxAppendBytes: dice.pick([2 ** 18, 2 ** 18, 2 ** 18, 1]),
    maxUncommittedBytes: dice.pick([2 ** 23, 2 ** 23, 200]),
    snapshotThreshold: dice.pick([0, 0, 0, 3]),
    snapshotTail: dice.pick([0, 0, 2]),
    maxSnapshotPiece: dice.pick([2 ** 16, 2 ** 16, 60]),
  }
}
