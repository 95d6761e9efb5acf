import { persistOf, type Disk } from '../../../core/server/disk'
import type { DiskFault } from '../../../core/server/disk-fault'
import { databaseName, hardStateKey, storeNames } from './database-indexeddb'
import { readExisting } from './records-indexeddb'
import { dump, type DiskDump } from './disk-dump'
import { faultRecords } from './disk-fault'
import type { StoredRecords } from './recover'
import { createIndexedDbStorage } from './storage-indexeddb'

/** The current rows of a server's database. Doesn't create the database if it is missing. */
export async function readDatabase(cluster: string, server: string): Promise<DiskDump> {
  const name = databaseName(cluster, server)
  return dump(name, await readExisting(name))
}

/**
 * Applies a fault to a server's database in one transaction. The server must not be running. Does nothing if
 * there is no database.
 */
export async function faultDatabase(
  cluster: string,
  server: string,
  fault: DiskFault,
): Promise<void> {
  await readExisting(databaseName(cluster, server), (transaction, found) =>
    replaceAll(transaction, faultRecords(found, fault)),
  )
}

/** Writes a disk into a database that is still empty. The server must not be running. */
export function writeDisk(cluster: string, server: string, disk: Disk): Promise<void> {
  const storage = createIndexedDbStorage(databaseName(cluster, server))
  return new Promise((resolve, reject) => {
    const answer = (failure: string | null) => {
      storage.close()
      if (failure === null) resolve()
      else reject(new Error(failure))
    }
    storage.load((found) => {
      if (found.type === 'refused') answer(found.reason)
      else storage.write(persistOf(disk), answer)
    })
  })
}

/** Replaces everything in the database with these records. */
function replaceAll(transaction: IDBTransaction, records: StoredRecords): void {
  const { hardState } = records
  for (const name of storeNames) transaction.objectStore(name).clear()
  if (hardState !== null) transaction.objectStore('hardState').put(hardState, hardStateKey)
  for (const name of ['snapshots', 'segments'] as const) {
    const store = transaction.objectStore(name)
    for (const { serial, bytes } of records[name]) store.put(bytes, serial)
  }
}
