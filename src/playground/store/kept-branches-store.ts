import { createStore } from 'zustand/vanilla'

import { openIndexedDbBranches, type KeptBranch } from '../../runtime/adapters/branches-indexeddb'
import { storageKeys } from '../../runtime/storage/keys'
import { openStored } from '../../runtime/storage/stored'
import type { LeftRun } from '../sharing/before-reload'
import { evictedBy, keepBranches, keepOwnName } from '../debug/branches/kept-branches'
import type { Debugger } from '../debug/debugger'
import type { KeptAcrossReload } from './keep-across-reload'

/**
 * The branches stored in the browser: those of earlier pages, and those of this page as last
 * written.
 */
export interface KeptBranches {
  /** Newest first; null if the browser cannot store any. */
  readonly branches: readonly KeptBranch[] | null
  /** Reads a branch as the text of a run file; null if it is no longer stored. */
  readonly read: (id: string) => Promise<string | null>
}

export const keptBranchesStore = createStore<KeptBranches>(() => ({
  branches: null,
  read: () => Promise.resolve(null),
}))

/**
 * Stores the branches of a cluster and their names from now on. Rejects if the browser provides no
 * database. Resolves with a function that stores all changes at once.
 */
export async function startKeepingBranches(
  cluster: Debugger,
  name: string,
  isLesson: () => boolean,
  reload: KeptAcrossReload | null,
): Promise<() => Promise<void>> {
  const ownName = openStored(storageKeys.branchName)
  keepOwnName(cluster, ownName.read(name), (own) => ownName.write(name, own))
  const store = await openIndexedDbBranches(name)
  async function put({ text, ...kept }: LeftRun, stored: readonly KeptBranch[]): Promise<void> {
    const isStored = stored.some(({ id, at }) => id === kept.id && at >= kept.at)
    // The disk may be full.
    if (!isStored) await store.put(kept, text, evictedBy(kept, stored)).catch(() => undefined)
  }
  for (const run of reload?.earlier ?? []) await put(run, await store.list())
  keptBranchesStore.setState({ branches: await store.list(), read: store.read })
  const onChange = (branches: readonly KeptBranch[]) => keptBranchesStore.setState({ branches })
  const flush = keepBranches(cluster, store, onChange, isLesson)
  // A hidden page may be closed without another event, so its writes must begin at once.
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden) return
    for (const run of reload?.leave() ?? [])
      void put(run, keptBranchesStore.getState().branches ?? [])
    void flush()
  })
  await reload?.offerStored(store)
  return flush
}
