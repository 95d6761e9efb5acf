import { useEffect, useSyncExternalStore } from 'react'

import type { Deck } from '../../deck/deck'
import type { Move } from '../../playground/debug/debugger'
import type { Player } from '../controls/time/player'
import type { DeckPlayer, PlayerState, PositionStore } from './deck-player'

/** Lets a player play while its page is shown. */
export function useStarted(player: DeckPlayer, position: PositionStore): void {
  useEffect(() => player.start(position), [player, position])
}

export function usePlayerState({ subscribe, state }: DeckPlayer): PlayerState {
  return useSyncExternalStore(subscribe, state, state)
}

/** What the keys and the timeline do with a deck. Its steps have no titles, because a sentence may give an answer away. */
export function keysOf(player: DeckPlayer, next: () => void): Player {
  const { slides } = player.deck
  function move(to: Move): void {
    if (to === 'nextStep' || to === 'next') next()
    else if (to === 'previousStep' || to === 'previous') player.previous()
    else if (to === 'start' || to === 'end') player.goTo(stepAfter(to, 1, player.deck))
  }
  return {
    steps: slides.map(() => ({})),
    current: player.state().index,
    goTo: (index) => player.goTo(Math.max(1, Math.min(index + 1, slides.length))),
    move,
    toggleMotion: player.toggleMotion,
  }
}

/** The step that a move leads to. Steps are counted from 1. */
export function stepAfter(move: Move, step: number, { slides }: Deck): number {
  if (move === 'start') return 1
  if (move === 'end') return slides.length
  if (move === 'nextStep') return Math.min(step + 1, slides.length)
  return move === 'previousStep' ? Math.max(step - 1, 1) : step
}
