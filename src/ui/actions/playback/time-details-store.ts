import { createStore } from 'zustand/vanilla'

/** Whether the time bar shows its details, and whether their field for an event's number is to take the focus. */
export const timeDetailsStore = createStore(() => ({ isOpen: false, wantsField: false }))
