import { createDice } from '../../../core/lib/dice'
import { findWrongRead } from '../checks/client-history'
import type { Finding } from '../checks/finding'
import type { Schedule } from '../reports'
import { playAimedFaults } from './aimed-faults'
import { type MissedGoal, playCalm } from './calm'
import { playRandomFaults } from './random-faults'
import { WorkshopRun, type Setting } from './run'
import { deliveryOf } from './scheduler'

export interface Result {
  readonly run: WorkshopRun
  /** The name of the violated rule or of the missed goal. Two runs fail in the same way if it is equal. Null for a pass. */
  readonly failure: string | null
  /** Each of these two is null unless it is the failure. */
  readonly mistake: Finding | null
  readonly missedGoal: MissedGoal | null
  /** Repeats the run. It lists the moves of the calm too, unless the failure needs the whole calm. */
  readonly schedule: Schedule
}

const clusterSizes = [3, 3, 3, 3, 4, 5, 5] as const
/** Random faults find what they can in the first seeds. After those, only one seed in `oneIn` has them. */
const randomSeeds = { first: 100, oneIn: 4 } as const

/** Plays the faults that a seed draws, and then a calm: a time without faults, in which the cluster must make progress. */
export function runSeed(setting: Setting, seed: number): Result {
  const dice = createDice(seed, 'schedule')
  const run = new WorkshopRun(setting, seed, dice.pick(clusterSizes))
  const calm = dice.pick(['all', 'majority'] as const)
  if (seed <= randomSeeds.first || seed % randomSeeds.oneIn === 0) playRandomFaults(run, dice)
  else playAimedFaults(run, dice)
  const result = finish(run, seed, calm)
  return result.failure === null ? (tryDoubt(setting, result) ?? result) : result
}

/** A yes before its save may mean less than it seems. This crashes its sender right after it, to see whether the leader relies on it. */
function tryDoubt(setting: Setting, { run, schedule }: Result): Result | null {
  const doubt = [...run.facts.doubts].find(([, { rule }]) => rule === 'unsaved')
  if (doubt === undefined) return null
  const [envelope, { step, clue }] = doubt
  const calls = step.effects.filter(({ type }) => type !== 'timer' && type !== 'print')
  const crash = { ...step.move, crashAfter: calls.findIndex((each) => each === clue.effect) + 1 }
  const delivery = { id: crash.id + 1, at: crash.at, server: envelope.to, ...deliveryOf(envelope) }
  const moves = [...run.moves.slice(0, step.number - 1), crash, delivery]
  const result = replay(setting, { ...schedule, moves, calm: null })
  return result.failure === null ? null : result
}

export function replay(setting: Setting, { seed, servers, moves, calm }: Schedule): Result {
  const run = new WorkshopRun(setting, seed, servers)
  for (const move of moves) run.perform(move)
  return finish(run, seed, calm)
}

function finish(run: WorkshopRun, seed: number, calm: Schedule['calm']): Result {
  const movesBeforeCalm = [...run.moves]
  const missedGoal = calm === null ? null : playCalm(run, calm)
  const mistake = run.mistake ?? findWrongRead(run.steps)
  const cluster = { seed, servers: run.ids.length }
  if (mistake !== null) {
    const moves = run.mistake === null ? run.moves.slice(0, mistake.step.number) : run.moves
    return {
      run,
      failure: mistake.rule,
      mistake,
      missedGoal: null,
      schedule: { ...cluster, moves, calm: null },
    }
  }
  // A stuck or flooding cluster shows only over time, so its schedule keeps the calm.
  const schedule = { ...cluster, moves: movesBeforeCalm, calm }
  if (run.isFlooded)
    return { run, failure: 'too-many-messages', mistake, missedGoal: null, schedule }
  return { run, failure: missedGoal?.goal ?? null, mistake, missedGoal, schedule }
}
