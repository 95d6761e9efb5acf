import { useMemo } from 'react'
import { createStore } from 'zustand/vanilla'

import type { Selection } from '../../../playground/store/selection-store'
import { serverOfRow, termOf, type Board } from '../../../runtime/board/board'
import type { RingModel } from '../../picture/layout/ring-model'
import { FixedStage } from '../../picture/stage/FixedStage'
import { StageFrame } from '../../picture/stage/StageFrame'

interface BoardRingProps {
  readonly board: Board
  readonly selection: Selection | null
  readonly onSelect: (selection: Selection) => void
}

/** The servers of a board. Nobody leads, and nothing is in flight. */
export function BoardRing({ board, selection, onSelect }: BoardRingProps) {
  const ring = useMemo(
    () => createStore(() => boardRing({ board, selection, onSelect })),
    [board, selection, onSelect],
  )
  return (
    <StageFrame ring={ring} isOnSlide={false} hasCaptions={false}>
      <FixedStage />
    </StageFrame>
  )
}

function boardRing({ board, selection, onSelect }: BoardRingProps): RingModel {
  const servers = board.rows.map((_, row) => serverOfRow(row))
  return {
    servers,
    now: () => 0,
    perMille: 0,
    discOf(name) {
      const row = board.rows[servers.indexOf(name)]
      if (row === undefined) return null
      const term = termOf(board, row)
      if (row.isDown)
        return { name, spoken: `${name}, crashed`, role: 'down', status: 'down', term }
      const spoken = `${name}, follower, term ${term}`
      return { name, spoken, role: 'follower', status: 'up', term }
    },
    selection,
    onPick: onSelect,
  }
}
