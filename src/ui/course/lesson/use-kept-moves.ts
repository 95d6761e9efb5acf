import { useEffect, useLayoutEffect, useMemo } from 'react'

import { isLinked, type Page } from '../../../route'
import { storageKeys } from '../../../runtime/storage/keys'
import { openStored } from '../../../runtime/storage/stored'
import { useStores } from '../../parts/stores'
import type { LessonPlayer } from './lesson-player'

/**
 * Keeps the moves of a puzzle of the course for the next visit. Moves that the tab already has come first,
 * so a reload doesn't bring those of another tab.
 */
export function useKeptMoves({ lesson, position }: LessonPlayer): void {
  const { viewStore } = useStores()
  // The name is read once for each lesson, because the address may name the next one before this one is gone.
  const name = useMemo(
    () => (lesson.goal === null ? null : keptName(viewStore.getState().route)),
    [lesson, viewStore],
  )
  // The moves must be there before the player repeats them.
  useLayoutEffect(() => {
    const { step, moves } = position.getState()
    if (name === null || step !== 1 || moves.length > 0) return
    const kept = openStored(storageKeys.puzzleMoves).read(name)
    if (kept !== null) position.setState({ moves: kept })
  }, [name, position])

  // Only a change is stored, so that a reload or the browser's Back doesn't undo later moves.
  useEffect(() => {
    if (name === null) return
    const stored = openStored(storageKeys.puzzleMoves)
    let known = JSON.stringify(position.getState().moves)
    return position.subscribe(() => {
      const { moves } = position.getState()
      if (JSON.stringify(moves) === known) return
      known = JSON.stringify(moves)
      if (moves.length === 0) stored.remove(name)
      else stored.write(name, moves)
    })
  }, [name, position])
}

/** Null in the editor, for a puzzle from a link, and in a frame, which stores nothing. */
function keptName(page: Page): string | null {
  // The build draws a puzzle too, without a browser.
  if (typeof location === 'undefined') return null
  const isFrame = new URLSearchParams(location.search).has('embed')
  return page.page !== 'lesson' || isLinked(page.name) || isFrame ? null : page.name
}
