import { createStore } from 'zustand/vanilla'

/** Whether the site has a newer version than this page, and the user has not dismissed the offer. */
export const newVersionStore = createStore(() => ({ isOffered: false }))
