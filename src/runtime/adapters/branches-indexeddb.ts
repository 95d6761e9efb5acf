import { openDB, type DBSchema } from 'idb'

import { abortIfCached } from './abort-if-cached'
import type { BranchName, BranchRecord, KeptBranch } from './branch-record'
import { databaseName } from './disk/database-indexeddb'
import { upgradeBranch } from './earlier-branches'

/** Keeps branches after the page has closed, each with its recording as the text of a file. */
export interface BranchStore {
  /** All kept branches, the newest first. */
  list(): Promise<readonly KeptBranch[]>
  /** Resolves once the branch is written and the `deleted` ones are gone. */
  put(record: BranchRecord, text: string, deleted: readonly string[]): Promise<void>
  /** The text of a branch, or null if it is no longer kept. */
  read(id: string): Promise<string | null>
  /** Deletes a branch with its name. */
  delete(id: string): Promise<void>
  /** A name needs no recording. Except in WebKit, the write ends even if the page closes right after this call. */
  putName(name: BranchName): Promise<void>
  readName(id: string): Promise<BranchName | null>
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

// Beside the recordings, because a new store would need an upgrade, which ends the writes of a tab of an earlier release.
const lastRunsKey = 'last runs'
const nameKey = (id: string): string => `name of ${id}`

interface Schema extends DBSchema {
  branches: { key: string; value: BranchRecord }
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
      const transaction = abortIfCached(database.transaction(['branches', 'recordings']))
      const records = await transaction.objectStore('branches').getAll()
      const names = transaction.objectStore('recordings')
      const all = await Promise.all(
        records.map(async (record) =>
          withName(record, nameIn(await names.get(nameKey(record.id)))),
        ),
      )
      return all.toSorted((a, b) => b.at - a.at)
    },
    async put(record, text, deleted) {
      const transaction = abortIfCached(
        database.transaction(['branches', 'recordings'], 'readwrite'),
      )
      const branches = transaction.objectStore('branches')
      const recordings = transaction.objectStore('recordings')
      await Promise.all([
        ...deleted.flatMap((id) => [branches.delete(id), recordings.delete(id)]),
        branches.put(record),
        recordings.put(text, record.id),
        transaction.done,
      ])
    },
    read,
    async delete(id) {
      const transaction = abortIfCached(
        database.transaction(['branches', 'recordings'], 'readwrite'),
      )
      await Promise.all([
        transaction.objectStore('branches').delete(id),
        ...[id, nameKey(id)].map((key) => transaction.objectStore('recordings').delete(key)),
        transaction.done,
      ])
    },
    putName: (name) => putAtOnce(nameKey(name.id), JSON.stringify(name)),
    readName: async (id) => nameIn(await read(nameKey(id))),
    putLastRuns: (json) => putAtOnce(lastRunsKey, json),
    readLastRuns: () => read(lastRunsKey),
    close: () => database.close(),
  }
}

function nameIn(json: string | null | undefined): BranchName | null {
  return JSON.parse(json ?? 'null')
}

/** A record has no name at all only if a full disk has refused it. */
export function withName(record: BranchRecord, name: BranchName | null): KeptBranch {
  return upgradeBranch({ ...record, name: record.name ?? 'unnamed', ...name })
}
