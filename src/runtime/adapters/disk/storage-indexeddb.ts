import { reasonOf } from '../../../core/lib/reason-of'
import type { Persist } from '../../../core/server/disk'
import type { Loaded, Storage } from '../../../core/server/ports'
import { begin, hardStateKey, open, sentenceFor, storeNames } from './database-indexeddb'
import { readRecords } from './records-indexeddb'
import { encodeWrite, recover, replacingSerial, type StoredRecords } from './recover'

/**
 * A server's disk in IndexedDB: one database for each server, one transaction for each write. An ordinary
 * write puts one record into one store, because each further record or store makes it slower.
 *
 * Transactions are `strict`. They are answered on `complete`, never on `success`, since they may still abort
 * after that. After `commit()`, a transaction completes even if the worker dies, so a crash before a write
 * has to hold the write back. All databases of an origin share one disk and one queue. A write has no
 * `await`: a promise would let other tasks run in between.
 */
export function createIndexedDbStorage(name: string): Storage {
  let database: IDBDatabase | null = null
  let whyClosed = `The database ${name} is not open.`
  /** Records before this write are replaced, and are deleted with the next write; 0 if there are none. */
  let replacing = 0
  /** The last completed write; null before the first, which may find a torn write in its place. */
  let previous: Persist | null = null

  async function read(): Promise<StoredRecords> {
    database = await open(name)
    database.onversionchange = () => close('Another tab deletes or upgrades the database.')
    database.onclose = () => close('The browser closed the database.')
    return readRecords(database)
  }

  function take(found: StoredRecords): Loaded {
    const recovered = recover(found)
    if (recovered.type === 'loaded') {
      const serials = found.snapshots.map(({ serial }) => serial)
      replacing = replacingSerial(serials.filter((serial) => serial <= recovered.disk.serial))
    }
    return recovered
  }

  function close(reason: string): void {
    whyClosed = reason
    database?.close()
    database = null
  }

  return {
    load(onLoaded) {
      const refuse = (error: unknown): Loaded => ({ type: 'refused', reason: reasonOf(error) })
      const loaded = read().then(take, refuse)
      // Without `reportError`, the page would not hear of an exception in a worker's promise.
      loaded.then(onLoaded).catch(reportError)
    },
    write: (write, onDone) => {
      const { serial, hardState, snapshot, segment } = encodeWrite(write, previous)
      const stores = hardState === null && replacing === 0 ? (['segments'] as const) : storeNames
      const transaction = database === null ? whyClosed : begin(database, 'readwrite', stores)
      if (typeof transaction === 'string') return queueMicrotask(() => onDone(transaction))
      if (replacing > 0) deleteRecords(transaction, IDBKeyRange.upperBound(replacing, true))
      if (previous === null) deleteRecords(transaction, serial)
      if (snapshot !== null) transaction.objectStore('snapshots').put(snapshot, serial)
      if (segment !== null) transaction.objectStore('segments').put(segment, serial)
      if (hardState !== null) transaction.objectStore('hardState').put(hardState, hardStateKey)
      transaction.oncomplete = () => {
        previous = write
        replacing = snapshot === null ? 0 : serial
        onDone(null)
      }
      transaction.onabort = () => onDone(sentenceFor(transaction.error))
      if (!isWebKit()) transaction.commit()
    },
    close: () => close(`The database ${name} was closed.`),
  }
}

/**
 * `commit()` saves a round trip. In WebKit, a worker that is terminated right after it can leave the database locked for
 * good, so there the transaction commits by itself.
 */
function isWebKit(): boolean {
  return /AppleWebKit(?!.*Chrome\/)/.test(navigator.userAgent)
}

/** Deletes the snapshots and segments with these serial numbers. */
function deleteRecords(transaction: IDBTransaction, serials: number | IDBKeyRange): void {
  for (const store of ['snapshots', 'segments']) transaction.objectStore(store).delete(serials)
}
