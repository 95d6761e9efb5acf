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
  return new Promise((resolve) => {
    openExisting(name, (opened) => {
      if (typeof opened !== 'string') opened?.close()
      resolve(opened !== null)
    })
  })
}

/** The version of the object stores. Records carry a version of their own. */
const databaseVersion = 2

/** Calls back once, with the open database or with a sentence that says why it can't be opened. */
export function open(name: string, onOpened: (opened: IDBDatabase | string) => void): void {
  openIf(
    name,
    () => true,
    (opened) => onOpened(opened ?? 'The database was not created.'),
  )
}

/** Like `open`, but doesn't create the database: calls back with null if it doesn't exist. */
export function openExisting(
  name: string,
  onOpened: (opened: IDBDatabase | string | null) => void,
): void {
  openIf(name, (version) => version > 0, onOpened)
}

/** Calls back with null if `isWanted` rejects the existing version (0 if there is no database). */
function openIf(
  name: string,
  isWanted: (version: number) => boolean,
  onOpened: (opened: IDBDatabase | string | null) => void,
): void {
  let isAnswered = false
  const answer = (opened: IDBDatabase | string | null) => {
    if (!isAnswered) onOpened(opened)
    else if (opened !== null && typeof opened !== 'string') opened.close()
    isAnswered = true
  }
  try {
    const request = indexedDB.open(name, databaseVersion)
    request.onupgradeneeded = ({ oldVersion }) => {
      if (request.transaction !== null) abortIfCached(request.transaction)
      if (isWanted(oldVersion)) return upgrade(request.result)
      answer(null)
      request.transaction?.abort()
    }
    request.onblocked = () => answer('Another tab holds an older version of the database open.')
    request.onerror = () => answer(sentenceFor(request.error))
    request.onsuccess = () => answer(request.result)
  } catch (error) {
    // If storage is blocked, `open` throws at once or `indexedDB` doesn't exist.
    answer(sentenceFor(error))
  }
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
