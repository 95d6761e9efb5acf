import { openDB, type DBSchema, type IDBPDatabase } from 'idb'

/** Keeps the older records of recordings, chunk by chunk, when memory is full. */
export interface SpillStore {
  /** `first` is the position of the first record in its run. */
  write(run: string, first: number, records: readonly unknown[]): void
  /** Up to `count` records of a run, starting at position `first`; fewer if some are gone. */
  read(run: string, first: number, count: number): Promise<readonly unknown[]>
  /** The first position of a run that is still kept; null if there is none. */
  earliest(run: string): number | null
  close(): void
}

/** Chunks kept on disk for all runs together. Beyond that, the oldest are deleted. */
const maxChunks = 1024
/** Chunks that stay in memory because the disk is full. */
const maxRefused = 16

interface Chunk {
  readonly run: string
  readonly first: number
  readonly count: number
  /** The records as JSON; null once the database has them. */
  text: string | null
}

/**
 * Keeps the older records in IndexedDB, as JSON: text is written and read several times as fast as many small
 * objects. Nothing depends on these records, so `durability` is `relaxed`, which keeps them from slowing down
 * the servers' disks. The latest chunks that can't be written stay in memory. Records of earlier pages are deleted.
 */
export function createIndexedDbSpill(name: string): SpillStore {
  /** null if it can't be opened. */
  const opening = open(name).catch(() => null)
  /** All chunks that can be read, the oldest first. */
  let chunks: Chunk[] = []
  /** The last chunk read, since a user who steps through the past reads the same one again and again. */
  let lastRead: { readonly chunk: Chunk; readonly records: readonly unknown[] } | null = null

  async function put(chunk: Chunk): Promise<void> {
    const database = await opening
    if (database === null) throw new Error('The database is not open.')
    if (!chunks.includes(chunk)) return
    const { store, done } = database.transaction('chunks', 'readwrite', { durability: 'relaxed' })
    const evicted = chunks.splice(0, chunks.length - maxChunks)
    await Promise.all([
      store.put(chunk.text, [chunk.run, chunk.first]),
      ...evicted.map(({ run, first }) => store.delete([run, first])),
      done,
    ])
    chunk.text = null
  }

  const refused: Chunk[] = []
  function keepInMemory(chunk: Chunk): void {
    refused.push(chunk)
    const dropped = refused.splice(0, refused.length - maxRefused)
    chunks = chunks.filter((kept) => !dropped.includes(kept))
  }

  async function recordsOf(chunk: Chunk): Promise<readonly unknown[] | null> {
    if (lastRead?.chunk === chunk) return lastRead.records
    const text = chunk.text ?? (await (await opening)?.get('chunks', [chunk.run, chunk.first]))
    if (typeof text !== 'string') return null
    lastRead = { chunk, records: JSON.parse(text) }
    return lastRead.records
  }

  return {
    write(run, first, records) {
      const chunk: Chunk = { run, first, count: records.length, text: JSON.stringify(records) }
      chunks.push(chunk)
      put(chunk).catch(() => keepInMemory(chunk))
    },
    async read(run, first, count) {
      const wanted = chunks.filter(
        (chunk) =>
          chunk.run === run && chunk.first < first + count && first < chunk.first + chunk.count,
      )
      const found: unknown[] = []
      for (const chunk of wanted) {
        const records = await recordsOf(chunk).catch(() => null)
        if (records === null || chunk.first > first + found.length) break
        const from = first + found.length - chunk.first
        found.push(...records.slice(from, from + count - found.length))
      }
      return found
    },
    earliest: (run) => chunks.find((chunk) => chunk.run === run)?.first ?? null,
    close: () => void opening.then((opened) => opened?.close()),
  }
}

interface Schema extends DBSchema {
  chunks: { key: [run: string, first: number]; value: string | null }
}

async function open(name: string): Promise<IDBPDatabase<Schema>> {
  const database = await openDB<Schema>(name, 2, {
    upgrade(old) {
      for (const store of old.objectStoreNames) old.deleteObjectStore(store)
      old.createObjectStore('chunks')
    },
    blocking: (): void => database.close(),
  })
  await database.clear('chunks')
  return database
}
