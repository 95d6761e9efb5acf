import { createDice } from '../../../core/lib/dice'
import { termAt, type Position } from '../../../core/raft/index'
import { committedLog } from '../../../core/world/committed'
import type { WorldRecord } from '../../../core/world/record'
import type { World } from '../../../core/world/world'
import { clientOf, createScheduler } from '../clockless/draw-moves'
import { execute, newExecution, takeControl, type Execution } from '../clockless/execution'
import { heal } from '../clockless/heal'
import type { FuzzMove } from '../clockless/moves'
import { recordingOf } from '../clockless/recording'
import { leaderOf } from '../target'

/** How the futures of one moment ended for an entry. */
export interface Tally {
  /** The healed cluster committed a new command, and the entry before it. */
  readonly survived: number
  /** A server committed a log that has no place for the entry. */
  readonly lost: number
  /** Neither: for example, the healed cluster could not commit. */
  readonly undecided: number
  /** The seed of the shortest future that lost it. */
  readonly losingSeed: number | null
}

export const futuresPerMoment = 100
const movesPerFuture = 30
const crashPercent = 40

/**
 * Runs the futures with the seeds 1 to `count` from a world in which the entry has been created. A commit of the
 * entry doesn't end a future: that it stays is a result here, not an assumption.
 */
export function sampleFutures(first: World, entry: Position, count = futuresPerMoment): Tally {
  const counts = { survived: 0, lost: 0, undecided: 0 }
  let losingSeed: number | null = null
  let fewestSteps = Infinity
  for (let seed = 1; seed <= count; seed++) {
    const { outcome, execution } = runFuture(first, entry, seed)
    counts[outcome]++
    if (outcome === 'lost' && execution.steps < fewestSteps)
      [losingSeed, fewestSteps] = [seed, execution.steps]
  }
  return { ...counts, losingSeed }
}

/** The records of a future that loses the entry, without the moves that the loss doesn't need. */
export function recordLoss(first: World, entry: Position, seed: number): readonly WorldRecord[] {
  let best = runFuture(first, entry, seed)
  for (let i = best.moves.length - 1; i >= 0; i--) {
    const tried = runFuture(first, entry, best.moves.toSpliced(i, 1))
    if (tried.outcome === 'lost' && tried.execution.steps <= best.execution.steps) best = tried
  }
  const { world: last, records } = best.execution
  return recordingOf({ first, last, records, moves: best.moves })
}

interface Future {
  readonly outcome: 'survived' | 'lost' | 'undecided'
  readonly moves: readonly FuzzMove[]
  readonly execution: Execution
}

/** Carries out the given moves, or those of a seed, and heals the cluster. */
function runFuture(first: World, entry: Position, schedule: number | readonly FuzzMove[]): Future {
  const { index, term } = entry
  /** The terms that were seen committed at the entry's index, or later terms before it. */
  const committed = new Set<number | null>()
  if (first.committed.index >= index) committed.add(termAt(committedLog(first), index))
  let before = first
  const execution = newExecution(first, ({ record, applied: { world } }) => {
    if (record.type === 'step') {
      const raft = world.servers[record.server]?.server?.raft
      const old = before.servers[record.server]?.server?.raft
      if (raft !== undefined && old !== undefined && raft.commitIndex > old.commitIndex) {
        const last = termAt(raft.log, raft.commitIndex) ?? 0
        // A leader may commit and compact in one step.
        const log = raft.log.baseIndex > index && raft.role.type === 'leader' ? old.log : raft.log
        if (raft.commitIndex >= index) committed.add(termAt(log, index))
        else if (last > term) committed.add(last)
      }
    }
    before = world
  })
  const moves: FuzzMove[] = []
  let isHealed = false
  try {
    takeControl(execution)
    for (const move of typeof schedule === 'number' ? draw(execution, first, schedule) : schedule) {
      moves.push(move)
      execute(execution, move)
    }
    isHealed = heal(execution, clientOf(first, 'F')) === null
  } catch {
    // With a rule off or a damaged disk, a server may fail an assertion. Its step is the last record.
    execution.records.pop()
  }
  committed.delete(null)
  const wasCommitted = committed.delete(term)
  if (committed.size > 0) return { outcome: 'lost', moves, execution }
  const log = isHealed ? leaderOf(execution.world)?.raft.log : undefined
  const isKept = log !== undefined && (log.baseIndex > index || termAt(log, index) === term)
  return { outcome: wasCommitted && isKept ? 'survived' : 'undecided', moves, execution }
}

/**
 * Crashes some servers first, since a leader that is left alone just commits. The fuzzer's moves follow, without
 * those of an administrator.
 */
function* draw(execution: Execution, first: World, seed: number): Generator<FuzzMove> {
  const dice = createDice(seed, 'crashes')
  for (const { id: server } of Object.values(first.servers))
    if (dice.chance(crashPercent)) yield { id: execution.moveId + 1, type: 'crash', server }
  const next = createScheduler(execution, first, seed)
  for (let i = 0; i < movesPerFuture; i++) {
    const move = next()
    const isAdmin = move.type === 'step' && move.inputs.some(({ type }) => type === 'ask')
    if (move.type !== 'configure' && !isAdmin) yield move
  }
}
