import { useLayoutEffect, useMemo } from 'react'

import type { Request } from '../../../core/world/request'
import { saveInEntry, savedInEntry } from '../../../playground/store/address'
import { isLinked, type Page } from '../../../route'
import { storageKeys } from '../../../runtime/storage/keys'
import { openStored } from '../../../runtime/storage/stored'
import { useStores } from '../../parts/stores'
import type { LessonPlayer } from './lesson-player'

/** What is kept of a puzzle: the learner's attempt, which the player's position repeats, and their last solution. */
export interface KeptMoves {
  /** Only a move of the learner's, *Undo* and *Start again* may call this. */
  readonly setAttempt: (moves: readonly Request[]) => void
  readonly setSolution: (moves: readonly Request[]) => void
  readonly solution: () => readonly Request[] | null
}

/**
 * A puzzle of the course has one attempt, which is stored. Every tab and history entry shows that one, so a move
 * never continues an outdated copy. The moves of a history entry count only if the storage lacks or has refused them.
 */
export function useKeptMoves(player: LessonPlayer): KeptMoves {
  const { lesson, position } = player
  const { viewStore } = useStores()
  // The name is read once for each lesson, because the address may name the next one before this one is gone.
  const name = useMemo(
    () => (lesson.goal === null ? null : keptName(viewStore.getState().route)),
    [lesson, viewStore],
  )
  // The moves must be there before the player repeats them.
  useLayoutEffect(() => {
    if (name === null) return
    const attempts = openStored(storageKeys.puzzleMoves)
    const load = (): boolean => {
      const moves = attempts.read(name)
      const own = position.getState().moves
      const isOutdated = own.length > 0 && JSON.stringify(moves) === savedInEntry().outdatedMoves
      if (moves === null || isOutdated || areSameMoves(moves, own)) return false
      position.setState({ moves })
      return true
    }
    load()
    return attempts.subscribe(() => {
      if (load() && position.getState().step === 1) player.showMoves()
    })
  }, [name, player, position])

  return useMemo(() => {
    const solutions = openStored(storageKeys.puzzleSolution)
    return {
      setAttempt(moves) {
        position.setState({ moves })
        if (name === null) return
        const attempts = openStored(storageKeys.puzzleMoves)
        const isSaved = attempts.write(name, moves)
        const outdatedMoves = isSaved ? '' : JSON.stringify(attempts.readSaved(name))
        if (outdatedMoves !== savedInEntry().outdatedMoves) saveInEntry({ outdatedMoves })
      },
      setSolution(moves) {
        if (name !== null) solutions.write(name, moves)
      },
      solution: () => (name === null ? null : solutions.read(name)),
    }
  }, [name, position])
}

export function areSameMoves(a: readonly Request[], b: readonly Request[]): boolean {
  return JSON.stringify(a) === JSON.stringify(b)
}

/** Null in the editor, for a puzzle from a link, and in a frame, which stores nothing. */
function keptName(page: Page): string | null {
  // The build draws a puzzle too, without a browser.
  if (typeof location === 'undefined') return null
  const isFrame = new URLSearchParams(location.search).has('embed')
  return page.page !== 'lesson' || isLinked(page.name) || isFrame ? null : page.name
}
