import { RequestError } from '../../core/lib/request-error'
import type { World } from '../../core/world/world'
import type { Board } from '../../runtime/board/board'
import { worldOf } from '../../runtime/board/board-world'
import { checkBoard } from '../../runtime/board/check-board'
import type { BranchLabel, Debugger } from '../debug/debugger'

/**
 * Starts the servers from a board, paused and in a new branch, as the user's act. The earlier run stays among the
 * branches. `source` is the world that was edited. Rejects a board that `checkBoard` refuses.
 */
export async function runBoard(cluster: Debugger, board: Board, source?: World): Promise<void> {
  const problem = checkBoard(board)
  if (problem !== null) throw new RequestError(problem.sentence)
  await cluster.beginBranch(worldOf(board, source), boardLabel(cluster.freeName('edited logs')))
}

export function boardLabel(name: string): BranchLabel {
  return { name, beginning: { type: 'board', at: Date.now() } }
}
