import { createStore } from 'zustand/vanilla'

import type { KeptBranch } from '../../runtime/adapters/branches-indexeddb'

/** The sandbox's branches that are stored in the browser: those of earlier pages, and those of this page as last written. */
interface KeptBranches {
  /** Newest first; null if the browser cannot store any. */
  readonly branches: readonly KeptBranch[] | null
  /** Reads a branch as the text of a run file; null if it is no longer stored. */
  readonly read: (id: string) => Promise<string | null>
}

export const keptBranchesStore = createStore<KeptBranches>(() => ({
  branches: null,
  read: () => Promise.resolve(null),
}))
