import { databaseName, hardStateKey, open, transact } from './disk/database-indexeddb'

/** A single value that a cluster keeps about itself, beside the disks of its servers. */
export interface NoteStore {
  /** The saved note, or null. Rejects with one sentence. */
  load(): Promise<unknown>
  /** Resolves once the note is durable. Earlier notes are durable by then, too. */
  save(note: unknown): Promise<void>
  close(): void
}

/** The name of the database with a cluster's note. */
export function noteName(cluster: string): string {
  return databaseName(cluster, 'note')
}

/**
 * Keeps the note in a database like a server's, in place of the hard state. It is written strictly, so it is
 * as durable as what servers acknowledge; local storage is not. While the database is open, `save` hands the
 * note to the browser at once, so it is written even if the page dies.
 */
export function createIndexedDbNote(cluster: string): NoteStore {
  let database: IDBDatabase | null = null

  async function connect(): Promise<IDBDatabase> {
    const opened = await open(noteName(cluster))
    // Two calls may have opened the database at the same time.
    database?.close()
    database = opened
    opened.onversionchange = close
    opened.onclose = close
    return opened
  }

  function close(): void {
    database?.close()
    database = null
  }

  async function request<T>(
    mode: IDBTransactionMode,
    ask: (store: IDBObjectStore) => IDBRequest<T>,
  ): Promise<IDBRequest<T>> {
    function work(transaction: IDBTransaction): IDBRequest<T> {
      const asked = ask(transaction.objectStore('hardState'))
      transaction.commit()
      return asked
    }
    return transact(database ?? (await connect()), mode, work)
  }

  return {
    load: async () =>
      (await request('readonly', (store) => store.get(hardStateKey))).result ?? null,
    async save(note) {
      await request('readwrite', (store) => store.put(note, hardStateKey))
    },
    close,
  }
}
