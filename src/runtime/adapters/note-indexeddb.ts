import { begin, databaseName, hardStateKey, open, sentenceFor } from './disk/database-indexeddb'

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

  function withDatabase(then: (opened: IDBDatabase | string) => void): void {
    if (database !== null) return then(database)
    open(noteName(cluster), (opened) => {
      if (typeof opened === 'string') return then(opened)
      // Two calls may have opened the database at the same time.
      database?.close()
      database = opened
      opened.onversionchange = close
      opened.onclose = close
      then(opened)
    })
  }

  function close(): void {
    database?.close()
    database = null
  }

  function transact<T>(
    mode: IDBTransactionMode,
    ask: (store: IDBObjectStore) => IDBRequest<T>,
  ): Promise<T> {
    return new Promise((resolve, reject) => {
      withDatabase((opened) => {
        const transaction = typeof opened === 'string' ? opened : begin(opened, mode)
        if (typeof transaction === 'string') return reject(new Error(transaction))
        const asked = ask(transaction.objectStore('hardState'))
        transaction.oncomplete = () => resolve(asked.result)
        transaction.onabort = () => reject(new Error(sentenceFor(transaction.error)))
        transaction.commit()
      })
    })
  }

  return {
    load: async () =>
      (await transact<unknown>('readonly', (store) => store.get(hardStateKey))) ?? null,
    async save(note) {
      await transact('readwrite', (store) => store.put(note, hardStateKey))
    },
    close,
  }
}
