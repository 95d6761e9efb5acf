import { maxServers } from '../../../core/world/bounds'
import type { Selection } from '../../../playground/store/selection-store'
import { maxBoardTerm, serverOfRow, type Board } from '../../../runtime/board/board'
import controls from '../../parts/Controls.module.css'
import styles from './Board.module.css'
import { cutAt, termIn, withNewServer, withoutLastServer, withRow, withTerms } from './board-edits'
import { spotOf } from './BoardTable'
import type { Draft } from './use-draft'

interface RowToolsProps {
  readonly draft: Draft
  readonly selection: Selection | null
}

/** A button, and the board after it. Null if it doesn't apply. */
type Tool = readonly [label: string, result: Board | null]

/** The changes that a mouse or a finger makes without typing. */
export function RowTools({ draft, selection }: RowToolsProps) {
  const { board } = draft
  const { length } = board.rows
  const tools: readonly Tool[] = [
    ...entryTools(board, selection),
    crashTool(board, selection),
    ['Add a server', length < maxServers ? withNewServer(board) : null],
    [`Remove ${serverOfRow(length - 1)}`, length > 1 ? withoutLastServer(board) : null],
  ]
  return (
    <div className={styles.tools} role="group" aria-label="Change the board">
      {tools.map(([label, result], place) => (
        <button
          key={place}
          type="button"
          className={controls.small}
          disabled={result === null || !draft.isReadable}
          onClick={() => result && draft.change(result)}
        >
          {label}
        </button>
      ))}
      <button
        type="button"
        className={controls.small}
        disabled={draft.undo === null}
        onClick={() => draft.undo?.()}
      >
        Undo
      </button>
    </div>
  )
}

function entryTools(board: Board, selection: Selection | null): readonly Tool[] {
  const spot = spotOf(board, selection)
  const term = (spot && termIn(board, spot)) ?? Number.NaN
  const inTerm = (next: number) =>
    spot !== null && next >= 1 && next <= maxBoardTerm ? withTerms(board, spot, [next]) : null
  return [
    ['Lower term', inTerm(term - 1)],
    ['Higher term', inTerm(term + 1)],
    ['Cut from here', spot !== null && term >= 1 ? cutAt(board, spot) : null],
  ]
}

function crashTool(board: Board, selection: Selection | null): Tool {
  const server = selection !== null && 'server' in selection ? selection.server : null
  const at = board.rows.findIndex((_, i) => serverOfRow(i) === server)
  const row = board.rows[at]
  if (row === undefined) return ['Crash', null]
  return [
    `${row.isDown ? 'Restart' : 'Crash'} ${server}`,
    withRow(board, at, { isDown: !row.isDown }),
  ]
}
