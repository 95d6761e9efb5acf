import { dropParts } from '../../../core/lib/delta-debug'
import { defaultRaftOptions } from '../../../core/raft/index'
import { newWorld } from '../../../core/world/new-world'
import type { RunHeader } from '../../../core/world/world'
import type { FuzzMove } from './moves'
import { runClockless, type ClocklessRun } from './run'

/**
 * If only the fields of a server show a failure, tries other futures from that moment until one breaks an
 * invariant of Raft or gives a client a wrong answer. Returns the run itself if none does.
 */
export function escalate(run: ClocklessRun, maxRuns = 500): ClocklessRun {
  if (run.latentAfter === null) return run
  for (let seed = 1; seed <= maxRuns; seed++) {
    // A read at a wrong index shows only after a write, so some futures begin a little earlier.
    const moves = run.moves.slice(0, Math.max(0, run.latentAfter - (seed % 2) * (seed % 40)))
    const future = runClockless(run.first, { moves, seed, length: 150 })
    if (future.finding !== null && future.latentAfter === null) return future
  }
  return run
}

/** A run with fewer and simpler moves that fails in the same way (delta debugging, Zeller 2002). */
export function shrinkClockless(failing: ClocklessRun, maxRuns = 5000): ClocklessRun {
  let best = failing
  let runs = 0

  function accept(moves: readonly FuzzMove[], first = best.first): boolean {
    if (runs++ >= maxRuns) return false
    const tried = runClockless(first, { moves })
    if (tried.finding?.what !== failing.finding?.what) return false
    best = tried
    return true
  }

  for (let length = Infinity; best.moves.length < length;) {
    length = best.moves.length
    dropParts(() => best.moves, accept)
    for (let i = 0; i < best.moves.length; i++)
      simplerMoves(best.moves[i]).some((simpler) => accept(best.moves.toSpliced(i, 1, ...simpler)))
    const isNewCluster = Object.values(best.first.servers).every((slot) => slot.incarnation === 0)
    for (const simplify of isNewCluster ? simplerHeaders : [])
      accept(best.moves, newWorld(simplify(best.first.header)))
  }
  return best
}

/** Replacements for a move that are easier to follow, and that a scenario can express. */
function simplerMoves(move: FuzzMove | undefined): readonly (readonly FuzzMove[])[] {
  if (move?.type === 'restart' && move.keepsWrite) return [[{ ...move, keepsWrite: false }]]
  if (move?.type !== 'step' || (!move.defersWrite && move.inputs.length < 2)) return []
  const single = move.inputs.map((input) => ({ ...move, inputs: [input], defersWrite: false }))
  return [single, [{ ...move, defersWrite: false }]]
}

const limits = [
  'maxInflightBytes',
  'maxAppendBytes',
  'maxUncommittedBytes',
  'snapshotThreshold',
  'maxSnapshotPiece',
] as const

const simplerHeaders: readonly ((header: RunHeader) => RunHeader)[] = [
  (header) => ({ ...header, spares: [] }),
  ...limits.map((name) => (header: RunHeader) => ({
    ...header,
    options: { ...header.options, [name]: defaultRaftOptions[name] },
  })),
]
