import { useRef, type ClipboardEvent, type KeyboardEvent } from 'react'
import { flushSync } from 'react-dom'

import { logIndex, serverId } from '../../../core/raft/index'
import type { Selection } from '../../../playground/store/selection-store'
import { serverOfRow, termOf, type Board } from '../../../runtime/board/board'
import { parseBoard } from '../../../runtime/board/board-text'
import { hasModifier, keyOf } from '../../parts/pressed-key'
import { OutlookTable } from '../../picture/logs/outlook/OutlookTable'
import styles from './Board.module.css'
import {
  cutAt,
  lastFieldOf,
  lengthened,
  nearestSpot,
  nextIndexOf,
  termIn,
  withRow,
  withTerms,
  type Spot,
} from './board-edits'
import { boardLogs, type Fields } from './board-logs'
import { TermField } from './TermField'
import type { Draft } from './use-draft'

interface BoardTableProps {
  readonly draft: Draft
  readonly selection: Selection | null
  readonly onSelect: (selection: Selection) => void
}

/** The sandbox's table, with a field in each cell, and the two answers. */
export function BoardTable({ draft, selection, onSelect }: BoardTableProps) {
  const { board } = draft
  const selected = spotOf(board, selection)
  /** A folded cell is drawn only after it is selected, so its field takes the focus itself. */
  const wantsFocus = useRef(false)
  const select = ({ row, index }: Spot) =>
    onSelect({ type: 'entry', server: serverOfRow(row), index: logIndex(index) })
  const isWrong = (row: number, at: number | 'term' | 'vote') =>
    draft.problem?.cells.some((cell) => cell.row === row && cell.at === at)

  function goTo(spot: Spot): void {
    wantsFocus.current = true
    select(nearestSpot(board, spot))
  }

  function focusIfWanted(input: HTMLInputElement | null): void {
    if (input === null || !wantsFocus.current) return
    wantsFocus.current = false
    input.focus()
  }

  function onKey(event: KeyboardEvent, spot: Spot): void {
    const to = hasModifier(event) ? undefined : spotAfter(keyOf(event), spot, board)
    const isAtEnd = spot.index >= nextIndexOf(board, spot.row) - 1
    const isCut = keyOf(event) === 'Delete' || (keyOf(event) === 'Backspace' && isAtEnd)
    if (to === undefined && !isCut) return
    event.preventDefault()
    if (to !== undefined) return goTo(to)
    const isNext = termIn(board, spot) === undefined
    const from = isNext && keyOf(event) === 'Backspace' ? { ...spot, index: spot.index - 1 } : spot
    draft.change(cutAt(board, nearestSpot(board, from)))
    goTo(from)
  }

  /** One row goes into the cells from here on. Anything else is the text of a whole board. */
  function onPaste(event: ClipboardEvent, spot: Spot): void {
    event.preventDefault()
    const text = event.clipboardData.getData('text/plain')
    // A single row goes here, whichever server it names.
    const isOneRow = !/[\n;]/u.test(text.trim())
    const parsed = parseBoard(isOneRow ? text.replace(/^\s*s\d\b/iu, 'S1') : text)
    const [row, ...others] = parsed.type === 'ok' ? parsed.board.rows : []
    if (row !== undefined && others.length === 0) draft.change(withTerms(board, spot, row.log))
    else if (text.trim() !== '') draft.replace(text)
  }

  const fields: Fields = {
    entry(spot) {
      const { row, index } = spot
      const term = termIn(board, spot)
      const isSelected = selected?.row === row && selected.index === index
      const isTabStop = selected?.row === row ? isSelected : index === lastFieldOf(board, row)
      return (
        <TermField
          ref={isSelected ? (input) => focusIfWanted(input) : null}
          term={term}
          least={1}
          tabIndex={isTabStop ? 0 : -1}
          placeholder={term === undefined ? '+' : undefined}
          aria-label={`${term === undefined ? 'Add to' : 'Term at'} ${serverOfRow(row)}, index ${index}`}
          aria-invalid={isWrong(row, index)}
          onTerm={(typed) => draft.change(withTerms(board, spot, [typed]))}
          onEmpty={() => draft.change(cutAt(board, spot))}
          onFocus={() => select(spot)}
          onClick={({ currentTarget }) => {
            if (term === undefined) flushSync(() => draft.change(lengthened(board, row)))
            currentTarget.select()
          }}
          onKeyDown={(event) => onKey(event, spot)}
          onPaste={(event) => onPaste(event, spot)}
        />
      )
    },
    term: (row) => (
      <TermField
        term={board.rows[row] && termOf(board, board.rows[row])}
        least={0}
        aria-label={`Term of ${serverOfRow(row)}`}
        aria-invalid={isWrong(row, 'term')}
        onTerm={(term) => draft.change(withRow(board, row, { term }))}
        onEmpty={() => draft.change(withRow(board, row, { term: null }))}
      />
    ),
    vote: (row) => (
      <select
        className={styles.vote}
        aria-label={`Vote of ${serverOfRow(row)}`}
        aria-invalid={isWrong(row, 'vote')}
        value={board.rows[row]?.vote ?? ''}
        onChange={({ target: { value } }) =>
          draft.change(withRow(board, row, { vote: value === '' ? null : serverId(value) }))
        }
      >
        <option value="">no vote</option>
        {board.rows.map((_, each) => (
          <option key={each} value={serverOfRow(each)}>
            {serverOfRow(each)}
          </option>
        ))}
      </select>
    ),
  }

  return (
    <OutlookTable
      // A change here would print the text anew, and so lose what was typed there.
      inert={!draft.isReadable}
      world={draft.world}
      showsWinners
      showsFates
      modelIn={() => boardLogs(board, selected, fields)}
      selection={selection}
      marked={[]}
      onPick={(picked) => picked.type === 'server' && onSelect(picked)}
    />
  )
}

/** The selected cell, if it has a field. */
export function spotOf(board: Board, selection: Selection | null): Spot | null {
  if (selection?.type !== 'entry') return null
  const row = board.rows.findIndex((_, i) => serverOfRow(i) === selection.server)
  const { index } = selection
  return row >= 0 && index >= board.first && index <= lastFieldOf(board, row)
    ? { row, index }
    : null
}

/** Where a key leads. A row is typed as it is written: with a space or a comma after each term, and Enter at its end. */
function spotAfter(key: string, { row, index }: Spot, { first, rows }: Board): Spot | undefined {
  const next = { row, index: index + 1 }
  const spots: Readonly<Record<string, Spot>> = {
    ArrowLeft: { row, index: index - 1 },
    ArrowRight: next,
    ' ': next,
    ',': next,
    ArrowUp: { row: row - 1, index },
    ArrowDown: { row: row + 1, index },
    Enter: row + 1 < rows.length ? { row: row + 1, index: first } : { row, index },
    Home: { row, index: first },
    End: { row, index: Infinity },
  }
  return spots[key]
}
