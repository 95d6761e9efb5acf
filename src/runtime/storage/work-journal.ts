/*
 * Chromium writes local storage to the disk late, by a minute and more while someone types, so a browser that is killed
 * loses that work. Each write of work is therefore noted in IndexedDB too, with its time. Local storage holds the time
 * of the last write that it has, and the next page repeats the later ones.
 */
import { open, transact } from '../adapters/disk/database-indexeddb'
import { announceChange, getItem, removeItem, setItem } from '../adapters/web-storage'

/** The last write of a key. */
interface JournalEntry {
  readonly key: string
  /** Null if the key was removed. */
  readonly value: unknown
  /** In milliseconds since 1970. */
  readonly at: number
}

const timeKey = 'raft-journal/at'
let isOpen = false

/** Repeats the writes that local storage has lost, and notes all further ones. Without a database it does nothing. */
export async function openJournal(): Promise<void> {
  const found = await request('readonly', (store) => store.getAll()).catch(() => null)
  if (found === null) return
  isOpen = true
  const last = lastTime()
  const lost = (found as JournalEntry[]).filter(({ at }) => at > last)
  for (const { key, value, at } of lost.toSorted((a, b) => a.at - b.at)) {
    if (value === null) removeItem('local', key)
    else if (!setItem('local', key, value)) return
    setItem('local', timeKey, at)
    // A page's code may have loaded meanwhile, and read the old value.
    announceChange(key)
  }
}

/** Call this after a write to local storage. A failure here is not reported, because local storage has the value. */
export function noteInJournal(key: string, value: unknown): void {
  if (!isOpen) return
  const entry: JournalEntry = { key, value, at: Math.max(Date.now(), lastTime() + 1) }
  setItem('local', timeKey, entry.at)
  request('readwrite', (store) => store.put(entry, key)).catch(() => undefined)
}

function lastTime(): number {
  return Number(getItem('local', timeKey)) || 0
}

async function request<T>(
  mode: IDBTransactionMode,
  ask: (store: IDBObjectStore) => IDBRequest<T>,
): Promise<T> {
  const database = await open('raft-journal')
  const done = transact(database, mode, (transaction) => ask(transaction.objectStore('hardState')))
  return (await done.finally(() => database.close())).result
}
