import { useEffect, useState } from 'react'

import type { Deck } from '../../deck/deck'
import type { Debugger, DebugState } from '../../playground/debug/debugger'
import { shownBranch } from '../../playground/store/debug-store'
import { useStores } from '../parts/stores'
import { projectOnDebugger } from './debugger-projector'
import { createDeckPlayer, type DeckPlayer, type PositionStore } from './deck-player'
import type { Projector } from './show-slide'
import { useStarted } from './use-player'

/** A deck whose recordings a link has opened in the page's debugger. Scripts and the time bar can show any of its moments. */
export interface OpenedDeck {
  readonly deck: Deck
  /** The branch of each recording. */
  readonly branches: readonly string[]
}

/** Plays an opened deck, and follows whatever else moves through it. */
export function useOpenedPlayer(
  opened: OpenedDeck,
  store: PositionStore,
  motion?: Pick<Projector, 'keyframesOf'>,
): DeckPlayer {
  const { cluster } = useStores()
  const [player] = useState(() => {
    const { deck, branches } = opened
    const projector = { ...projectOnDebugger(cluster, deck, { opened: branches }), ...motion }
    const position = store.getState()
    const isShown = slideShown(opened, cluster.state())?.index === position.step - 1
    return createDeckPlayer({ deck, projector, position, isShown })
  })
  useStarted(player, store)
  useEffect(() => followDebugger(cluster, opened, player), [cluster, opened, player])
  return player
}

/**
 * A script may show any moment, and an act ends a motion. The player follows both.
 * Returns a function that unsubscribes.
 */
function followDebugger(cluster: Debugger, opened: OpenedDeck, player: DeckPlayer): () => void {
  return cluster.watch((state) => {
    const { index, phase } = player.state()
    const shown = slideShown(opened, state)
    if (shown === null && phase !== 'ready') player.follow(index)
    if (shown !== null && phase === 'ready' && shown.index !== index) player.follow(shown.index)
  })
}

interface ShownSlide {
  /** The slide at the shown moment, or else the last one before it, or else the first one of its branch. */
  readonly index: number
  /** False between two slides. */
  readonly isExact: boolean
}

/** Null if the shown branch is not the deck's. */
export function slideShown({ deck, branches }: OpenedDeck, state: DebugState): ShownSlide | null {
  const run = branches.indexOf(state.shown)
  if (run < 0) return null
  const event = state.moment?.event ?? shownBranch(state).length
  const last = deck.slides.findLastIndex(({ point }) => point?.run === run && point.event <= event)
  const index = last >= 0 ? last : deck.slides.findIndex(({ point }) => point?.run === run)
  return { index, isExact: deck.slides[index]?.point?.event === event }
}
