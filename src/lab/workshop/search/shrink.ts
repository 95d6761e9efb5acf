import { dropParts } from '../../../core/lib/delta-debug'
import type { ScheduleMove, Schedule } from '../reports'
import type { Setting } from './run'
import { replay, type Result } from './schedule'

/** Shrinking stops after this many moves in all its runs. A limit in seconds would give other results on other machines. */
const maxMoves = 150_000

/** Pairs of moves are only tried in a schedule up to this length, because their number grows with its square. */
const maxMovesForPairs = 40

const smallestCluster = 3

/** A schedule with fewer moves and servers that fails in the same way. `onRun` is called before each try. */
export function shrink(
  setting: Setting,
  schedule: Schedule,
  failsAlike: (result: Result) => boolean,
  onRun: () => void,
): Schedule {
  let best = schedule
  let movesSpent = 0

  /** Replays a changed schedule, and keeps it as `best` if it still fails in the same way. */
  function tryMoves(moves: readonly ScheduleMove[], changes: Partial<Schedule> = {}): boolean {
    if (movesSpent > maxMoves) return false
    onRun()
    const result = replay(setting, { ...best, ...changes, moves })
    movesSpent += result.run.steps.length
    const stillFails = failsAlike(result)
    if (stillFails) best = result.schedule
    return stillFails
  }

  // A whole exchange may be needless although no single move of it is.
  function dropExchanges(): void {
    for (const move of best.moves.toReversed()) {
      const fewer = withoutConsequences(best.moves, move)
      const dropped = best.moves.length - fewer.length
      if (dropped > 1) tryMoves(fewer)
    }
  }

  // Two moves of one server may only be needless together, such as two timeouts that keep its term level with another's.
  function dropPairs(): void {
    for (const first of best.moves)
      for (const second of best.moves) {
        if (first.id >= second.id || first.server !== second.server) continue
        const isFirstLeft = best.moves.some(({ id }) => id === first.id)
        if (isFirstLeft)
          tryMoves(best.moves.filter(({ id }) => id !== first.id && id !== second.id))
      }
  }

  // A Raft that is stuck in the calm is often stuck without any faults.
  if (best.calm !== null) {
    const failsInSimplestRun = tryMoves([], { servers: smallestCluster, calm: 'all' })
    if (!failsInSimplestRun) tryMoves([])
  }
  let lengthBefore: number
  do {
    lengthBefore = best.moves.length
    dropParts(() => best.moves, tryMoves)
    dropExchanges()
    const hasShrunk = best.moves.length < lengthBefore
    if (!hasShrunk && lengthBefore <= maxMovesForPairs) dropPairs()
  } while (best.moves.length < lengthBefore)
  for (const { id, crashAfter } of best.moves)
    if (crashAfter !== undefined) tryMoves(withoutCrash(best.moves, id))
  // A lost write is easier to see than a lost read.
  for (const move of best.moves)
    if (move.type === 'command' && move.operation === 'read')
      tryMoves(
        best.moves.map((each) => (each.id === move.id ? { ...move, operation: 'write' } : each)),
      )
  for (let servers = smallestCluster; servers < best.servers; servers++)
    tryMoves(best.moves, { servers })
  if (best.calm === 'majority') tryMoves(best.moves, { calm: 'all' })
  return best
}

/** Leaves out a move, the deliveries of the messages that it sent, and so on. */
function withoutConsequences(
  moves: readonly ScheduleMove[],
  first: ScheduleMove,
): readonly ScheduleMove[] {
  const dropped = new Set([first.id])
  for (const move of moves)
    if (move.type === 'deliver' && dropped.has(move.cause)) dropped.add(move.id)
  return moves.filter(({ id }) => !dropped.has(id))
}

function withoutCrash(moves: readonly ScheduleMove[], id: number): readonly ScheduleMove[] {
  return moves.map((move) => (move.id === id ? { ...move, crashAfter: undefined } : move))
}
