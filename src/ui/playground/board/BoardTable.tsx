import { useRef } from 'react'

import { logIndex, serverId } from '../../../core/raft/index'
import type { Selection } from '../../../playground/store/selection-store'
import { serverOfRow, termOf, type Board } from '../../../runtime/board/board'
import { OutlookTable } from '../../picture/logs/outlook/OutlookTable'
import styles from './Board.module.css'
import { lastFieldOf, nearestSpot, withRow, type Spot } from './board-edits'
import { boardLogs, type Fields } from './board-logs'
import { EntryField } from './EntryField'
import { TermField } from './TermField'
import { isWrong, type Draft } from './use-draft'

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

  function goTo(spot: Spot): void {
    wantsFocus.current = true
    select(nearestSpot(board, spot))
  }

  function focusIfWanted(input: HTMLInputElement | null): void {
    if (input === null || !wantsFocus.current) return
    wantsFocus.current = false
    input.focus()
  }

  const fields: Fields = {
    entry(spot) {
      const { row, index } = spot
      const isSelected = selected?.row === row && selected.index === index
      return (
        <EntryField
          ref={isSelected ? (input) => focusIfWanted(input) : null}
          draft={draft}
          spot={spot}
          isTabStop={selected?.row === row ? isSelected : index === lastFieldOf(board, row)}
          onFocus={() => select(spot)}
          onGoTo={goTo}
        />
      )
    },
    term: (row) => (
      <TermField
        term={board.rows[row] && termOf(board, board.rows[row])}
        least={0}
        aria-label={`Term of ${serverOfRow(row)}`}
        aria-invalid={isWrong(draft, row, 'term')}
        onTerm={(term) => draft.change(withRow(board, row, { term }))}
        onEmpty={() => draft.change(withRow(board, row, { term: null }))}
      />
    ),
    vote: (row) => <VoteField draft={draft} row={row} />,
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

function VoteField({ draft, row }: { readonly draft: Draft; readonly row: number }) {
  const { board } = draft
  return (
    <select
      className={styles.vote}
      aria-label={`Vote of ${serverOfRow(row)}`}
      aria-invalid={isWrong(draft, row, 'vote')}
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
