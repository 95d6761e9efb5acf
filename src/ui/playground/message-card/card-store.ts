import { createStore } from 'zustand/vanilla'

import type { MessageId } from '../../../core/server/messages'

interface CardState {
  /** The message whose card is open. The inspector leaves out what the card shows. */
  readonly id: MessageId | null
  /** The world time at which catching a message paused time, until the user lets go of it. */
  readonly caughtAt: number | null
  /** Whether a puzzle's board describes the selected message, so that it needs no card. */
  readonly isOff: boolean
}

export const cardStore = createStore<CardState>(() => ({ id: null, caughtAt: null, isOff: false }))
