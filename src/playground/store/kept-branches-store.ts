import { createStore } from 'zustand/vanilla'

import type { KeptBranch } from '../../runtime/adapters/branch-record'
import type { SavedContent } from './saved/open-saved'

/** The sandbox's branches that are stored in the browser: those of earlier pages, and those of this page as last written. */
interface KeptBranches {
  /** Newest first; null if the browser cannot store any. */
  readonly branches: readonly KeptBranch[] | null
  /** Null if the branch is no longer stored. */
  readonly read: (id: string) => Promise<SavedContent | null>
}

export const keptBranchesStore = createStore<KeptBranches>(() => ({
  branches: null,
  read: () => Promise.resolve(null),
}))
