import { defaultClientOptions } from '../../core/client/client'
import { createDice, type Dice } from '../../core/lib/dice'
import {
  allRules,
  defaultRaftOptions,
  fromMs,
  serverId,
  type RaftOptions,
  type ReadMode,
  type Rules,
} from '../../core/raft/index'
import { defaultLinks } from '../../core/server/links'
import { clientId } from '../../core/server/messages'
import { drawActions } from './draw-actions'
import type { Plan } from './plan'
import { drawFaultKinds, drawLinkRule } from './fault-kinds'

/** Draws a whole run from a seed. `change` switches rules of Raft off. */
export function drawPlan(seed: number, change: Partial<Rules> = {}): Plan {
  const dice = createDice(seed, 'plan')
  const count = dice.pick([3, 3, 3, 5, 5, 5, 4, 2, 1, 7])
  const faultKinds = drawFaultKinds(dice)
  const spares = faultKinds.includes('members') ? dice.integer(1, 3) : 0
  const names = Array.from({ length: count + spares }, (_, i) => serverId(`S${i + 1}`))
  const clients = Array.from({ length: dice.integer(1, 4) }, (_, i) => clientId(`C${i + 1}.sim`))
  // A lease assumes equal clock rates and no early timeouts (thesis §6.4.1; see assumptions.test.ts).
  const isLeased =
    !faultKinds.includes('skew') && !faultKinds.includes('timeout') && dice.chance(50)
  const drawn = {
    seed,
    servers: names.slice(0, count),
    spares: names.slice(count),
    clients,
    options: drawOptions(dice),
    rules: { ...allRules, ...change },
    links: { ...defaultLinks, servers: drawLinkRule(dice), clients: drawLinkRule(dice) },
    clientOptions: {
      ...defaultClientOptions,
      giveUpAfter: fromMs(dice.pick([6000, 1500, 700])),
      maxSessions: dice.pick([512, 512, 2, 1]),
      maxPending: dice.pick([4, 8, 8, 32]),
    },
    diskMinMs: 0.2,
    diskMaxMs: dice.pick([1, 5, 5, 40]),
    faultKinds,
    modes: drawModes(dice, isLeased),
    faultsMs: dice.integer(2500, 4500),
  }
  return { ...drawn, actions: drawActions(drawn) }
}

function drawOptions(dice: Dice): RaftOptions {
  const preVote = dice.chance(65)
  const sticky = dice.chance(65)
  const maxInflight = dice.pick([256, 8, 2, 1])
  const maxEntries = dice.pick([1_000_000, 8, 1])
  const maxAppendBytes = dice.pick([256 * 1024, 256 * 1024, 400, 1])
  const backtrack = dice.pick<RaftOptions['backtrack']>(['fast', 'fast', 'naive'])
  const options: RaftOptions = {
    ...defaultRaftOptions,
    electionTimeoutMax: fromMs(dice.pick([300, 300, 200])),
    noop: dice.chance(80),
    preVote,
    sticky,
    checkQuorum: dice.chance(65),
    reads: dice.pick(['readIndex', 'readIndex', 'log']),
    forward: dice.chance(60),
    backtrack,
    flow: dice.chance(75),
    maxInflight,
    maxInflightBytes: dice.pick([1024 * 1024, 1024 * 1024, 1000]),
    maxEntries,
    maxAppendBytes,
    maxUncommittedBytes: dice.pick([8 * 1024 * 1024, 8 * 1024 * 1024, 500]),
    snapshotThreshold: dice.pick([0, 10, 3, 3]),
    snapshotTail: dice.pick([0, 0, 2, 10]),
    maxSnapshotPiece: dice.pick([64 * 1024, 500, 100]),
  }
  // In some runs, the limit in bytes is reached before the limit in entries.
  return { ...options, snapshotThresholdBytes: options.snapshotThreshold === 10 ? 400 : 0 }
}

function drawModes(dice: Dice, isLeased: boolean): readonly (ReadMode | null)[] {
  const all: readonly (ReadMode | null)[] = isLeased
    ? [null, 'readIndex', 'log', 'local', 'lease', 'lease']
    : [null, 'readIndex', 'log', 'local']
  const some = all.filter(() => dice.chance(60))
  return some.length === 0 ? [null] : some
}
