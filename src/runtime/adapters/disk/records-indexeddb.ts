import { begin, hardStateKey, openExisting, sentenceFor, transact } from './database-indexeddb'
import type { StoredRecord, StoredRecords } from './recover'

const noRecords: StoredRecords = { hardState: null, snapshots: [], segments: [] }

/**
 * The records of a database, which is not created if it is missing. Rejects with one sentence. `rewrite` may change the
 * database in the same transaction.
 */
export async function readExisting(
  name: string,
  rewrite?: (transaction: IDBTransaction, found: StoredRecords) => void,
): Promise<StoredRecords> {
  const database = await openExisting(name)
  if (database === null) return noRecords
  if (typeof database === 'string') throw new Error(database)
  database.onversionchange = () => database.close()
  let found = noRecords
  await transact(database, rewrite ? 'readwrite' : 'readonly', (transaction) =>
    collect(transaction, (records) => {
      found = records
      rewrite?.(transaction, records)
    }),
  ).finally(() => database.close())
  return found
}

/** Reads all records in one transaction. Calls back with a sentence if they can't be read. */
export function readRecords(
  database: IDBDatabase,
  onRead: (found: StoredRecords | string) => void,
): void {
  const transaction = begin(database, 'readonly')
  if (typeof transaction === 'string') return onRead(transaction)
  let found = noRecords
  collect(transaction, (records) => (found = records))
  transaction.onabort = () => onRead(sentenceFor(transaction.error))
  transaction.oncomplete = () => onRead(found)
}

/** Calls back within the transaction, once everything is read. */
function collect(transaction: IDBTransaction, onFound: (found: StoredRecords) => void): void {
  const hardState = transaction.objectStore('hardState').get(hardStateKey)
  const snapshots = readAll(transaction.objectStore('snapshots'))
  const segments = readAll(transaction.objectStore('segments'))
  // The requests of a transaction are answered in order, so this is the last answer.
  segments.values.onsuccess = () =>
    onFound({
      hardState: hardState.result === undefined ? null : bytesOf(hardState.result),
      snapshots: recordsIn(snapshots),
      segments: recordsIn(segments),
    })
}

interface ReadAll {
  readonly keys: IDBRequest<IDBValidKey[]>
  readonly values: IDBRequest<unknown[]>
}

function readAll(store: IDBObjectStore): ReadAll {
  return { keys: store.getAllKeys(), values: store.getAll() }
}

function recordsIn({ keys, values }: ReadAll): readonly StoredRecord[] {
  return keys.result.map((key, i) => ({ serial: Number(key), bytes: bytesOf(values.result[i]) }))
}

/** A value that is not a byte array counts as a damaged record. Without any bytes, it would look like a torn write. */
function bytesOf(value: unknown): Uint8Array {
  return value instanceof Uint8Array ? value : new Uint8Array(20)
}
