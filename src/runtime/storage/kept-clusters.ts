import { databaseName, databaseNames, deleteNamed } from '../adapters/disk/database-indexeddb'
import { readExisting } from '../adapters/disk/records-indexeddb'
import { tabLock, tryTabLock } from '../adapters/lock-web'
import { storageKeys } from './keys'
import { openStored } from './stored'

/** A cluster whose servers have databases in this browser. */
export interface KeptCluster {
  readonly name: string
  /** The size of everything its servers have stored. */
  readonly bytes: number
  /** When a page last opened it, in milliseconds since 1970; null if unknown. */
  readonly usedAt: number | null
}

/** The clusters of a site, the most recently used first; null if the browser can't list its databases. */
export async function keptClusters(site: string): Promise<readonly KeptCluster[] | null> {
  const databases = await databaseNames()
  if (databases === null) return null
  const start = `raft/${site}`
  const used = openStored(storageKeys.clusterUsedAt, site)
  // The names of other sites contain a % here.
  const isServer = /^[\w-]+\/(\w+\/)?S[1-9]$/
  const own = databases.filter(
    (each) => each.startsWith(start) && isServer.test(each.slice(start.length)),
  )
  const nameOf = (database: string) => database.slice(start.length).split('/')[0] ?? ''
  const found = [...new Set(own.map(nameOf))].map(async (name) => {
    const sizes = await Promise.all(own.filter((each) => nameOf(each) === name).map(bytesIn))
    return {
      name,
      bytes: sizes.reduce((sum, each) => sum + each, 0),
      usedAt: used.read(name),
    }
  })
  const all = await Promise.all(found)
  return all.toSorted((a, b) => (b.usedAt ?? 0) - (a.usedAt ?? 0))
}

/**
 * Deletes everything that is kept of a cluster. Returns false, and deletes nothing, if a tab runs the
 * cluster. Drafts that were typed beside it stay, since every tab lists them.
 */
export async function deleteCluster(site: string, name: string): Promise<boolean> {
  const cluster = `${site}${name}`
  const lock = tabLock(cluster)
  const release = await tryTabLock(lock)
  if (release === null) return false
  const databases = (await databaseNames()) ?? []
  const own = databases.filter((each) => each.startsWith(databaseName(cluster, '')))
  await deleteNamed(own.filter((each) => each !== lock))
  openStored(storageKeys.clusterSettings, site).remove(name)
  openStored(storageKeys.clusterUsedAt, site).remove(name)
  openStored(storageKeys.serverPositions, site).remove(name)
  openStored(storageKeys.branchName, site).remove(name)
  release()
  // Without Web Locks, the lock is a database as well.
  await deleteNamed(own.filter((each) => each === lock))
  return true
}

/** The bytes that a server has stored; 0 if its database can't be read. */
async function bytesIn(name: string): Promise<number> {
  const found = await readExisting(name).catch(() => null)
  if (found === null) return 0
  const records = [...found.snapshots, ...found.segments]
  return records.reduce((sum, { bytes }) => sum + bytes.length, found.hardState?.length ?? 0)
}
