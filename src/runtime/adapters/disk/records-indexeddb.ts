import { hardStateKey, open, transact } from './database-indexeddb'
import type { StoredRecord, StoredRecords } from './recover'

const noRecords: StoredRecords = { hardState: null, snapshots: [], segments: [] }

/** Changes a database in the transaction that has read it. */
type Rewrite = (transaction: IDBTransaction, found: StoredRecords) => void

/** The records of a database, which is not created if it is missing. Rejects with one sentence. */
export async function readExisting(name: string, rewrite?: Rewrite): Promise<StoredRecords> {
  const database = await open(name, 'ifExists')
  if (database === null) return noRecords
  database.onversionchange = () => database.close()
  return readRecords(database, rewrite).finally(() => database.close())
}

/** Reads all records in one transaction. Rejects with one sentence. */
export async function readRecords(opened: IDBDatabase, rewrite?: Rewrite): Promise<StoredRecords> {
  let found = noRecords
  await transact(opened, rewrite ? 'readwrite' : 'readonly', (transaction) => {
    const hardState = transaction.objectStore('hardState').get(hardStateKey)
    const snapshots = readAll(transaction.objectStore('snapshots'))
    const segments = readAll(transaction.objectStore('segments'))
    // The requests of a transaction are answered in order, so this is the last answer.
    segments.values.onsuccess = () => {
      found = {
        hardState: hardState.result === undefined ? null : bytesOf(hardState.result),
        snapshots: recordsIn(snapshots),
        segments: recordsIn(segments),
      }
      rewrite?.(transaction, found)
    }
  })
  return found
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
