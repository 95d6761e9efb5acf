import type { ClipboardEvent, KeyboardEvent, Ref } from 'react'
import { flushSync } from 'react-dom'

import { serverOfRow, type Board } from '../../../runtime/board/board'
import { parseBoard } from '../../../runtime/board/board-text'
import { hasModifier, keyOf } from '../../parts/pressed-key'
import {
  cutAt,
  lengthened,
  nearestSpot,
  nextIndexOf,
  termIn,
  withTerms,
  type Spot,
} from './board-edits'
import { TermField } from './TermField'
import { isWrong, type Draft } from './use-draft'

interface EntryFieldProps {
  readonly ref: Ref<HTMLInputElement>
  readonly draft: Draft
  readonly spot: Spot
  readonly isTabStop: boolean
  readonly onFocus: () => void
  readonly onGoTo: (spot: Spot) => void
}

/** The term of one entry, or the place after a row's end, where the next one is added. */
export function EntryField({ ref, draft, spot, isTabStop, onFocus, onGoTo }: EntryFieldProps) {
  const { board } = draft
  const { row, index } = spot
  const term = termIn(board, spot)

  function onKey(event: KeyboardEvent): void {
    const to = hasModifier(event) ? undefined : spotAfter(keyOf(event), spot, board)
    const isAtEnd = index >= nextIndexOf(board, row) - 1
    const isCut = keyOf(event) === 'Delete' || (keyOf(event) === 'Backspace' && isAtEnd)
    if (to === undefined && !isCut) return
    event.preventDefault()
    if (to !== undefined) return onGoTo(to)
    const from =
      term === undefined && keyOf(event) === 'Backspace' ? { row, index: index - 1 } : spot
    draft.change(cutAt(board, nearestSpot(board, from)))
    onGoTo(from)
  }

  /** One row goes into the cells from here on. Anything else is the text of a whole board. */
  function onPaste(event: ClipboardEvent): void {
    event.preventDefault()
    const text = event.clipboardData.getData('text/plain')
    // A single row goes here, whichever server it names.
    const isOneRow = !/[\n;]/u.test(text.trim())
    const parsed = parseBoard(isOneRow ? text.replace(/^\s*s\d\b/iu, 'S1') : text)
    const [first, ...others] = parsed.type === 'ok' ? parsed.board.rows : []
    if (first !== undefined && others.length === 0) draft.change(withTerms(board, spot, first.log))
    else if (text.trim() !== '') draft.replace(text)
  }

  return (
    <TermField
      ref={ref}
      term={term}
      least={1}
      tabIndex={isTabStop ? 0 : -1}
      placeholder={term === undefined ? '+' : undefined}
      aria-label={`${term === undefined ? 'Add to' : 'Term at'} ${serverOfRow(row)}, index ${index}`}
      aria-invalid={isWrong(draft, row, index)}
      onTerm={(typed) => draft.change(withTerms(board, spot, [typed]))}
      onEmpty={() => draft.change(cutAt(board, spot))}
      onFocus={onFocus}
      onClick={({ currentTarget }) => {
        if (term === undefined) flushSync(() => draft.change(lengthened(board, row)))
        currentTarget.select()
      }}
      onKeyDown={onKey}
      onPaste={onPaste}
    />
  )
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
