import { useMemo, useState } from 'react'

import type { World } from '../../../core/world/world'
import { boardOfLogs, type Board } from '../../../runtime/board/board'
import { parseBoard, printBoard } from '../../../runtime/board/board-text'
import { worldOf } from '../../../runtime/board/board-world'
import { checkBoard, type BoardProblem } from '../../../runtime/board/check-board'
import { useStores } from '../../parts/stores'

/** The board that is being edited. Its text is the only state: a change in the table prints the text anew. */
export interface Draft {
  readonly text: string
  /** While the text can't be read, this is the last board that could. */
  readonly board: Board
  readonly isReadable: boolean
  readonly problem: BoardProblem | null
  /** Null if there is a problem. */
  readonly world: World | null
  /** For typing in the text, which the browser can undo. */
  readonly type: (text: string) => void
  /** For all other changes, which `undo` takes back. */
  readonly replace: (text: string) => void
  readonly change: (board: Board) => void
  readonly undo: (() => void) | null
}

const emptyBoard = boardOfLogs([[], [], []])

/** `source` is the world whose logs are edited. The last `undo` leads to `closedText`, so that no draft is lost. */
export function useDraft(text: string, source: World | undefined, closedText = text): Draft {
  const { viewStore } = useStores()
  const parsed = useMemo(() => parseBoard(text), [text])
  const [board, setBoard] = useState(emptyBoard)
  if (parsed.type === 'ok' && parsed.board !== board) setBoard(parsed.board)
  const { problem, world } = useMemo(() => {
    if (parsed.type === 'bad') return { problem: { ...parsed, cells: [] }, world: null }
    const refusal = checkBoard(parsed.board)
    return { problem: refusal, world: refusal === null ? worldOf(parsed.board, source) : null }
  }, [parsed, source])

  const [earlier, setEarlier] = useState<readonly string[]>(closedText === text ? [] : [closedText])
  const type = (boardText: string) => viewStore.setState({ boardText })
  function replace(next: string): void {
    if (next !== text) setEarlier([...earlier, text])
    type(next)
  }
  function undo(): void {
    type(earlier.at(-1) ?? text)
    setEarlier(earlier.slice(0, -1))
  }
  return {
    text,
    board,
    isReadable: parsed.type === 'ok',
    problem,
    world,
    type,
    replace,
    change: (next) => replace(printBoard(next)),
    undo: earlier.length > 0 ? undo : null,
  }
}

/** Whether the board is refused for this cell: an index of the row's log, or its server's term or vote. */
export function isWrong({ problem }: Draft, row: number, at: number | 'term' | 'vote'): boolean {
  return problem?.cells.some((cell) => cell.row === row && cell.at === at) ?? false
}
