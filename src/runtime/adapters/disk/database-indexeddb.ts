import { reasonOf } from '../../../core/lib/reason-of'
import { abortIfCached } from '../abort-if-cached'

/** The stores of a server's database: one hard state, and snapshots and segments by serial number. */
export const storeNames = ['hardState', 'snapshots', 'segments'] as const

/** The key of the only record in the store `hardState`. */
export const hardStateKey = 'current'

/** The name of one server's database. */
export function databaseName(cluster: string, server: string): string {
  return `raft/${cluster}/${server}`
}

/** The name of the database with a cluster's older records. */
export function spillName(cluster: string): string {
  return databaseName(cluster, 'recording')
}

/** Deletes the databases of these servers, after all open connections to them have closed. */
export async function deleteDatabases(cluster: string, servers: readonly string[]): Promise<void> {
  await deleteNamed(servers.map((server) => databaseName(cluster, server)))
}

export async function deleteNamed(names: readonly string[]): Promise<void> {
  await Promise.all(names.map(deleteDatabase))
}

/**
 * The names of all databases of this origin; null if the browser can't list them, as browsers before 2024.
 */
export async function databaseNames(): Promise<readonly string[] | null> {
  if (typeof indexedDB.databases !== 'function') return null
  return (await indexedDB.databases()).flatMap(({ name }) => (name === undefined ? [] : [name]))
}

/** Whether a database exists. It is not created. */
export async function databaseExists(name: string): Promise<boolean> {
  const names = await databaseNames().catch(() => null)
  if (names !== null) return names.includes(name)
  // One that can't be opened counts as existing.
  const opened = await open(name, 'ifExists').catch(() => undefined)
  opened?.close()
  return opened !== null
}

/** The version of the object stores. Records carry a version of their own. */
const databaseVersion = 2

/** Rejects with one sentence. With `ifExists`, a missing database is not created, and the result is null. */
export function open(name: string): Promise<IDBDatabase>
export function open(name: string, when: 'ifExists'): Promise<IDBDatabase | null>
export function open(name: string, when?: 'ifExists'): Promise<IDBDatabase | null> {
  return new Promise((resolve, reject) => {
    try {
      const request = indexedDB.open(name, databaseVersion)
      request.onupgradeneeded = ({ oldVersion }) => {
        if (request.transaction !== null) abortIfCached(request.transaction)
        if (when !== 'ifExists' || oldVersion > 0) return upgrade(request.result)
        resolve(null)
        request.transaction?.abort()
      }
      request.onsuccess = () => resolve(request.result)
      request.onerror = () => reject(new Error(sentenceFor(request.error)))
      request.onblocked = () => {
        request.onsuccess = () => request.result.close()
        reject(new Error('Another tab holds an older version of the database open.'))
      }
    } catch (error) {
      // If storage is blocked, `open` throws at once or `indexedDB` doesn't exist.
      reject(new Error(sentenceFor(error)))
    }
  })
}

/** Version 1 had no snapshots. Its records are read unchanged. */
function upgrade(database: IDBDatabase): void {
  for (const store of storeNames) {
    if (!database.objectStoreNames.contains(store)) database.createObjectStore(store)
  }
}

export function begin(
  database: IDBDatabase,
  mode: IDBTransactionMode,
  stores: readonly (typeof storeNames)[number][] = storeNames,
): IDBTransaction | string {
  try {
    return abortIfCached(database.transaction(stores, mode, { durability: 'strict' }))
  } catch (error) {
    return sentenceFor(error)
  }
}

/**
 * Runs `work` in a transaction at once, and resolves with its result when the transaction is complete. Rejects with one
 * sentence.
 */
export function transact<T>(
  database: IDBDatabase,
  mode: IDBTransactionMode,
  work: (transaction: IDBTransaction) => T,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const transaction = begin(database, mode)
    if (typeof transaction === 'string') return reject(new Error(transaction))
    const result = work(transaction)
    transaction.oncomplete = () => resolve(result)
    transaction.onabort = () => reject(new Error(sentenceFor(transaction.error)))
  })
}

function deleteDatabase(name: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.deleteDatabase(name)
    request.onsuccess = () => resolve()
    request.onerror = () => reject(new Error(sentenceFor(request.error)))
  })
}

/** A sentence for the user that says what went wrong. */
export function sentenceFor(error: unknown): string {
  const name = error instanceof DOMException ? error.name : null
  switch (name) {
    case 'QuotaExceededError':
      return 'The disk is full: the browser gives this page no more room.'
    case 'VersionError':
      return 'The database was written by a newer version of this page.'
    case 'NotFoundError':
      return 'The database is not one of this page: it lacks a store.'
    case 'InvalidStateError':
    case 'SecurityError':
      return 'The browser does not let this page use its database.'
    default:
      return `The database failed: ${reasonOf(error)}`
  }
}
