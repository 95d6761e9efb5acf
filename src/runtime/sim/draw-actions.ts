import { unreachable } from '../../core/lib/assert'
import { createDice, type Dice } from '../../core/lib/dice'
import { serverId, type RaftOptions, type ServerId } from '../../core/raft/index'
import type { Action, Plan, TimedAction } from './plan'
import { crashPoints } from './crash-point'
import { drawOperations } from './draw-operations'
import { drawShape } from './partition'
import type { Target } from './target'
import { drawLinkRule, type FaultKind } from './fault-kinds'

type Drawn = Omit<Plan, 'actions'>
type Setup = Pick<Plan, 'servers' | 'spares' | 'clients' | 'links' | 'options'>

/** Draws all actions of a run, sorted by time: the operations of its clients, and its faults. */
export function drawActions(plan: Drawn): readonly TimedAction[] {
  const all = [...drawOperations(plan), ...drawFaults(plan)]
  return all.toSorted((a, b) => a.atMs - b.atMs)
}

function drawFaults(plan: Drawn): readonly TimedAction[] {
  const dice = createDice(plan.seed, 'faults')
  const pauseMs = dice.pick([150, 300, 800])
  /** Servers that are to leave for good. */
  const leaving = new Set<ServerId>()
  const timed: TimedAction[] = []
  let atMs = 0
  while ((atMs += dice.integer(1, pauseMs)) < plan.faultsMs) {
    const kind = dice.oneOf(plan.faultKinds)
    if (kind === undefined) break
    const actions = drawFaultOfKind(plan, dice, kind, leaving)
    for (const action of [...actions, ...drawLeaving(dice, leaving)]) timed.push({ atMs, action })
  }
  return timed
}

/** Removes the leaving servers again, since the leader may have refused the first time. */
function drawLeaving(dice: Dice, leaving: ReadonlySet<ServerId>): readonly Action[] {
  return [...leaving].flatMap((server): readonly Action[] =>
    dice.chance(50)
      ? []
      : [
          { type: 'remove', server },
          { type: 'retire', server },
        ],
  )
}

/** Draws one fault or change of this kind. */
export function drawFaultOfKind(
  plan: Setup,
  dice: Dice,
  kind: FaultKind,
  leaving: Set<ServerId>,
): readonly Action[] {
  const { servers, spares, links } = plan
  const server = drawTarget(plan, dice)
  switch (kind) {
    case 'crash': {
      const point = dice.oneOf(crashPoints) ?? 'idle'
      const downMs = dice.pick([20, 100, 400, 1500])
      const all = dice.chance(8) ? [...servers, ...spares] : [server]
      return all.map((each) => ({ type: 'crash', server: each, point, downMs }))
    }
    case 'partition':
      return [
        dice.chance(35) ? { type: 'heal' } : { type: 'partition', shape: drawShape(plan, dice) },
      ]
    case 'linkFaults':
      return [
        dice.chance(40)
          ? { type: 'linkFaults', servers: links.servers, clients: links.clients }
          : { type: 'linkFaults', servers: drawLinkRule(dice), clients: drawLinkRule(dice) },
      ]
    case 'freeze':
      return [{ type: 'freeze', server, ms: dice.pick([50, 300, 1000]) }]
    case 'skew':
      return [{ type: 'skew', server, ratePerMille: dice.pick([500, 800, 1000, 1300, 3000]) }]
    case 'timeout':
      return [
        {
          type: 'timeout',
          server,
          timer: dice.pick(['election', 'election', 'heartbeat', 'quorumCheck']),
        },
      ]
    case 'disk':
      return dice.chance(70)
        ? [
            {
              type: 'slowDisk',
              server,
              delayMs: dice.pick([20, 100, 400]),
              ms: dice.pick([200, 1000]),
            },
          ]
        : [{ type: 'fullDisk', server, ms: dice.pick([100, 500]) }]
    case 'snapshot':
      return [{ type: 'snapshot', server }]
    case 'transfer': {
      const to = dice.oneOf([...servers, ...spares])
      return to === undefined ? [] : [{ type: 'transfer', to }]
    }
    case 'members':
      return drawChange(plan, dice, leaving)
    case 'configure':
      return [{ type: 'configure', options: drawChangeOfOptions(plan, dice) }]
    default:
      return unreachable(kind)
  }
}

function drawTarget({ servers, spares }: Setup, dice: Dice): Target {
  return dice.chance(40) ? 'leader' : (dice.oneOf([...servers, ...spares]) ?? serverId('S1'))
}

/** Options that a user may change during the run, except those that leases depend on. */
function drawChangeOfOptions({ options }: Setup, dice: Dice): Partial<RaftOptions> {
  return dice.pick<Partial<RaftOptions>>([
    { checkQuorum: !options.checkQuorum },
    { noop: !options.noop },
    { flow: false },
    { flow: true },
    { maxInflight: dice.pick([1, 4]) },
    { maxEntries: 1 },
    { snapshotThreshold: dice.pick([0, 5, 40]) },
    { forward: !options.forward },
    { backtrack: options.backtrack === 'naive' ? 'fast' : 'naive' },
    { preVote: !options.preVote },
  ])
}

/**
 * Draws a membership change: a server is added, removed or promoted, or the whole set of voters is replaced.
 * A server that is replaced goes into `leaving` and never returns.
 */
function drawChange(
  { servers, spares }: Setup,
  dice: Dice,
  leaving: Set<ServerId>,
): readonly Action[] {
  const all = [...servers, ...spares].filter((id) => !leaving.has(id))
  const server = dice.oneOf(all)
  if (server === undefined) return []
  const kind = dice.pick(changes)
  switch (kind) {
    case 'add':
      return [{ type: 'add', server, as: 'voter' }]
    case 'learner':
      return [{ type: 'add', server, as: 'learner' }]
    case 'remove':
      return [{ type: 'remove', server }]
    case 'removeLeader':
      return [{ type: 'remove', server: 'leader' }]
    case 'single':
    case 'joint': {
      const voters = all.filter(() => dice.chance(60))
      return [{ type: 'changeVoters', how: kind, voters: voters.length === 0 ? all : voters }]
    }
    case 'replace': {
      if (all.length < 3) return []
      leaving.add(server)
      return [{ type: 'remove', server }]
    }
    default:
      return unreachable(kind)
  }
}

const changes = [
  'add',
  'add',
  'learner',
  'remove',
  'removeLeader',
  'joint',
  'joint',
  'single',
  'replace',
] as const
