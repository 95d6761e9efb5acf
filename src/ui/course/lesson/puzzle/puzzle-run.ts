import { createStore, type StoreApi } from 'zustand/vanilla'

import { RequestError } from '../../../../core/lib/request-error'
import type { Request } from '../../../../core/world/request'
import type { World } from '../../../../core/world/world'
import type { Debugger, Point } from '../../../../playground/debug/debugger'
import type { DebuggerProjector } from '../../../player/debugger-projector'
import type { DeckPlayer } from '../../../player/deck-player'

interface PuzzleRunState {
  /** The picture that the puzzle begins with; null before it was shown. */
  readonly start: (Point & { readonly world: World }) | null
  /** Where the moves end. The learner may be looking at another moment. */
  readonly end?: Point
  /** Whether a saved move could not be repeated. */
  readonly hasRefusedMove: boolean
  /** Whether it shows other moves than the position's. */
  readonly hasOtherMoves: boolean
  /** The events between which the latest *Deliver everything* has acted, so that one *Undo* takes it back. */
  readonly deliveredAll: { readonly from: number; readonly to: number } | null
}

/** The learner's moves, which continue the first slide of a puzzle on the page's servers. */
export interface PuzzleRun {
  readonly store: StoreApi<PuzzleRunState>
  /** Repeats the moves. The player calls it whenever it has shown the first slide. */
  readonly repeatMoves: (signal: AbortSignal) => Promise<void>
  /** Shows the puzzle after these moves, by default the position's. The position stays as it is. */
  readonly showMoves: (moves?: readonly Request[]) => void
  /** Returns a function that tells whether the player has left the servers to the learner ever since. */
  readonly learnersTurn: () => () => boolean
}

const unmoved = { hasRefusedMove: false, hasOtherMoves: false, deliveredAll: null }

export function createPuzzleRun(
  player: DeckPlayer,
  projector: DebuggerProjector,
  cluster: Debugger,
): PuzzleRun {
  const store = createStore<PuzzleRunState>(() => ({ ...unmoved, start: null }))
  /** The moves that `showMoves` has asked for, until the next slide is ready. */
  let otherMoves: readonly Request[] | undefined
  /** Null while the player moves the picture. */
  let turn: symbol | null = null
  player.subscribe(() => {
    const isReady = player.state().phase === 'ready'
    turn = isReady ? (turn ?? Symbol()) : null
    if (isReady) otherMoves = undefined
  })

  return {
    store,
    async repeatMoves(signal) {
      const point = player.deck.slides[0]?.point
      if (point == null) return
      const start = { ...pointShown(cluster), world: await projector.worldAt(point) }
      const hasOtherMoves = otherMoves !== undefined
      const isRepeated = await repeat(otherMoves ?? player.state().moves, cluster, signal)
      const hasRefusedMove = !isRepeated && !hasOtherMoves
      signal.throwIfAborted()
      store.setState({ ...unmoved, start, end: pointShown(cluster), hasOtherMoves, hasRefusedMove })
    },
    showMoves(moves) {
      otherMoves = moves
      player.cut()
    },
    learnersTurn() {
      const asked = turn
      return () => asked !== null && turn === asked
    },
  }
}

/** Stops with false at a move that the cluster refuses, because the puzzle may have changed since the moves were saved. */
async function repeat(
  moves: readonly Request[],
  cluster: Debugger,
  signal: AbortSignal,
): Promise<boolean> {
  try {
    for (const move of moves) if (!signal.aborted) await cluster.request(move)
    return true
  } catch (error) {
    if (!(error instanceof RequestError)) throw error
    return false
  }
}

export function pointShown(cluster: Debugger): Point {
  const { moment, live, branches } = cluster.state()
  if (moment !== null) return { branch: moment.branch, event: moment.event }
  return { branch: live, event: branches.find(({ id }) => id === live)?.length ?? 0 }
}
