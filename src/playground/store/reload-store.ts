import { createStore } from 'zustand/vanilla'

import type { LeftRun } from '../sharing/before-reload'

interface ReloadState {
  /** The run that the page offers to continue after a reload. Null once the offer is taken or dismissed. */
  readonly offer: LeftRun | null
  /** If that run is a branch: the own cluster's, which is offered when the user returns from the branch. */
  readonly next: LeftRun | null
  /** Whether the page is still opening the branch that it showed. That would replace a run that is continued meanwhile. */
  readonly isRestoring: boolean
}

export const reloadStore = createStore<ReloadState>(() => ({
  offer: null,
  next: null,
  isRestoring: false,
}))
