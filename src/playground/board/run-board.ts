import { RequestError } from '../../core/lib/request-error'
import type { World } from '../../core/world/world'
import type { Board } from '../../runtime/board/board'
import { boardTextIn } from '../../runtime/board/board-link'
import { worldOf } from '../../runtime/board/board-world'
import { acceptedBoard, checkBoard } from '../../runtime/board/check-board'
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

/** The board in an address. Throws if it is refused. */
export function boardOfLink(link: string): Board {
  const read = acceptedBoard(boardTextIn(link) ?? '')
  if (read.type === 'bad') throw new RequestError(read.sentence)
  return read.board
}

export function boardLabel(name: string): BranchLabel {
  return { name, beginning: { type: 'board', at: Date.now() } }
}
