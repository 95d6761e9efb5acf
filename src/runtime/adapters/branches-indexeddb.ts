import { openDB, type DBSchema } from 'idb'

import { abortIfCached } from './abort-if-cached'
import type { BranchSummary } from './branch-summary'
import { databaseName } from './disk/database-indexeddb'

/** A stored branch as the list shows it, without its recording. */
export interface KeptBranch {
  readonly id: string
  readonly name: string
  /** The number of its last event. */
  readonly length: number
  /** When it was written, in milliseconds since 1970. */
  readonly at: number
  /** Whether the user has given the name. Releases up to 0.4.0 stored neither this nor the summary. */
  readonly isNamed?: boolean | undefined
  readonly summary?: BranchSummary | undefined
}

/** Keeps branches after the page has closed, each with its recording as the text of a file. */
export interface BranchStore {
  /** All kept branches, the newest first. */
  list(): Promise<readonly KeptBranch[]>
  /** Resolves once the branch is written and the `deleted` ones are gone. */
  put(kept: KeptBranch, text: string, deleted: readonly string[]): Promise<void>
  /** The text of a branch, or null if it is no longer kept. */
  read(id: string): Promise<string | null>
  close(): void
}

/** Keeps what the page last showed, apart from the branches and their limits. */
export interface LastRunsStore {
  /** Except in WebKit, the write ends even if the page closes right after this call. */
  putLastRuns(json: string): Promise<void>
  readLastRuns(): Promise<string | null>
}

/** Each kind of run has a database of its own, so that no kind displaces another. */
export type Shelf = 'branches' | 'what-ifs' | 'files'

const lastRunsKey = 'last runs'

interface Schema extends DBSchema {
  branches: { key: string; value: KeptBranch }
  recordings: { key: string; value: string }
}

/** Rejects if the browser provides no database. */
export async function openIndexedDbBranches(
  cluster: string,
  shelf: Shelf = 'branches',
): Promise<BranchStore & LastRunsStore> {
  const database = await openDB<Schema>(databaseName(cluster, shelf), 1, {
    upgrade(created, _from, _to, transaction) {
      abortIfCached(transaction)
      created.createObjectStore('branches', { keyPath: 'id' })
      created.createObjectStore('recordings')
    },
    // Another page wants to delete the database.
    blocking: () => database.close(),
  })
  const read = async (id: string) =>
    (await abortIfCached(database.transaction('recordings')).store.get(id)) ?? null
  async function putAtOnce(key: string, json: string): Promise<void> {
    const transaction = database.transaction('recordings', 'readwrite')
    const request = transaction.store.put(json, key)
    // Otherwise the browser commits only once the page has seen the result. `abortIfCached` can't abort it after this.
    transaction.commit()
    await Promise.all([request, transaction.done])
  }
  return {
    async list() {
      const all = await abortIfCached(database.transaction('branches')).store.getAll()
      return all.toSorted((a, b) => b.at - a.at)
    },
    async put(kept, text, deleted) {
      const transaction = abortIfCached(
        database.transaction(['branches', 'recordings'], 'readwrite'),
      )
      const branches = transaction.objectStore('branches')
      const recordings = transaction.objectStore('recordings')
      await Promise.all([
        ...deleted.flatMap((id) => [branches.delete(id), recordings.delete(id)]),
        branches.put(kept),
        recordings.put(text, kept.id),
        transaction.done,
      ])
    },
    read,
    putLastRuns: (json) => putAtOnce(lastRunsKey, json),
    readLastRuns: () => read(lastRunsKey),
    close: () => database.close(),
  }
}
