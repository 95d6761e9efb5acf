import { begin, hardStateKey, openExisting, sentenceFor } from './database-indexeddb'
import type { StoredRecord, StoredRecords } from './recover'

const noRecords: StoredRecords = { hardState: null, snapshots: [], segments: [] }

/** The records of a database, which is not created if it is missing. Rejects with one sentence. */
export function readExisting(name: string): Promise<StoredRecords> {
  return new Promise((resolve, reject) => {
    openExisting(name, (database) => {
      if (database === null) return resolve(noRecords)
      if (typeof database === 'string') return reject(new Error(database))
      database.onversionchange = () => database.close()
      readRecords(database, (found) => {
        database.close()
        if (typeof found === 'string') reject(new Error(found))
        else resolve(found)
      })
    })
  })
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
export function collect(
  transaction: IDBTransaction,
  onFound: (found: StoredRecords) => void,
): void {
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
