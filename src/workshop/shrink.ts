import { dropParts } from '../core/lib/delta-debug'
import type { Move, Schedule } from './protocol'
import type { Setting } from './run'
import { replay, type Result } from './schedule'

/** Shrinking stops after this many moves in all its runs. A limit in seconds would give other results on other machines. */
const maxMoves = 150_000

/** A schedule with fewer moves and servers that fails in the same way. `onRun` is called before each try. */
export function shrink(
  setting: Setting,
  { failure, schedule }: Result,
  onRun: () => void,
): Schedule {
  let best = schedule
  let spent = 0

  function accept(moves: readonly Move[], changes: Partial<Schedule> = {}): boolean {
    if (spent > maxMoves) return false
    onRun()
    const tried = replay(setting, { ...best, ...changes, moves })
    spent += tried.run.steps.length
    if (tried.failure === failure) best = tried.schedule
    return tried.failure === failure
  }

  if (best.calm !== null) void (accept([], { servers: 3, calm: 'all' }) || accept([]))
  for (let length = Infinity; best.moves.length < length;) {
    length = best.moves.length
    dropParts(() => best.moves, accept)
    // A whole exchange may be needless although no single move of it is.
    for (const move of best.moves.toReversed()) {
      const fewer = withoutConsequences(best.moves, move)
      if (fewer.length < best.moves.length - 1) accept(fewer)
    }
    if (best.moves.length < length || length > 40) continue
    // So may two moves of a server, such as two timeouts that keep its term level with another's.
    for (const first of best.moves)
      for (const second of best.moves)
        if (
          first.id < second.id &&
          first.server === second.server &&
          best.moves.some(({ id }) => id === first.id)
        )
          accept(best.moves.filter(({ id }) => id !== first.id && id !== second.id))
  }
  for (const { id, crashAfter } of best.moves)
    if (crashAfter !== undefined)
      accept(best.moves.map((move) => (move.id === id ? { ...move, crashAfter: undefined } : move)))
  for (let servers = 3; servers < best.servers; servers++) accept(best.moves, { servers })
  if (best.calm === 'majority') accept(best.moves, { calm: 'all' })
  return best
}

function withoutConsequences(moves: readonly Move[], first: Move): readonly Move[] {
  const gone = new Set([first.id])
  for (const move of moves) if (move.type === 'deliver' && gone.has(move.cause)) gone.add(move.id)
  return moves.filter(({ id }) => !gone.has(id))
}
