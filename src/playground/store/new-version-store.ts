import { createStore } from 'zustand/vanilla'

/**
 * Whether the site has a newer version than this page, and the user has not dismissed the offer. It has its own file,
 * because the first bundle sets it, and `NewVersionOffer` is loaded later.
 */
export const newVersionStore = createStore(() => ({ isOffered: false }))
