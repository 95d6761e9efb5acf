import { open, transact } from './disk/database-indexeddb'

/** The key of the site's path. Earlier versions tested in the same database whether they could write. */
const siteKey = 'site'

/**
 * The prefix for all names that a site uses in the browser's storage; null if the browser provides no
 * database.
 *
 * Sites under one origin, say `/raft/` and `/preview/`, share its databases, locks and local storage. The
 * first site to ask gets the empty prefix, which earlier versions used everywhere, so their data is found
 * again. The names of other sites begin with their path.
 *
 * Private modes and blocked storage fail at different points, so the test is a complete write.
 */
export async function nameSite(path: string): Promise<string | null> {
  const opened = await open('raft-probe').catch(() => null)
  if (opened === null) return null
  const first = await transact(opened, 'readwrite', (transaction) => {
    const store = transaction.objectStore('hardState')
    const found = store.get(siteKey)
    found.onsuccess = () => store.put(found.result ?? path, siteKey)
    return found
  }).catch(() => null)
  opened.close()
  if (first === null) return null
  return (first.result ?? path) === path ? '' : `${encodeURIComponent(path)}/`
}
