import { expect, type Page } from '@playwright/test'

/** A server's segments. Each is a text with one character for each byte. */
interface Rows {
  readonly server: string
  readonly segments: readonly string[]
}

/**
 * Reads and writes the servers' databases without the page's own code, so it sees exactly what a restart would
 * find.
 */
export class Disks {
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
  }

  /** The servers whose disks hold this text. */
  async holding(text: string): Promise<readonly string[]> {
    const { servers } = await this.page.evaluate(() => window.raft.state())
    const rows = await Promise.all(servers.map(({ id }) => this.read(id)))
    return rows.flatMap(({ server, segments }) =>
      segments.some((segment) => segment.includes(text)) ? [server] : [],
    )
  }

  /**
   * The runs of the page's cluster that have server databases, as the common prefix of the databases' names.
   */
  async runs(): Promise<readonly string[]> {
    const names = await this.page.evaluate(async () =>
      (await indexedDB.databases()).map(({ name }) => name ?? ''),
    )
    const ofServers = names.flatMap((name) => /^(raft\/main\/.*)S\d$/.exec(name)?.[1] ?? [])
    return [...new Set(ofServers)]
  }

  /** Waits until a branch with this name is stored for later visits. */
  async untilKept(branch: string, cluster = 'main'): Promise<void> {
    await expect
      .poll(() =>
        this.page.evaluate(
          (database) =>
            new Promise<readonly string[]>((resolve, reject) => {
              const request = indexedDB.open(database)
              request.onerror = () => reject(request.error ?? new Error('It does not open.'))
              request.onsuccess = () => {
                const transaction = request.result.transaction(['branches', 'recordings'])
                const ids = transaction.objectStore('branches').getAllKeys()
                const names: IDBRequest<string[]> = transaction
                  .objectStore('recordings')
                  .getAll(IDBKeyRange.bound('name of ', 'name of ~'))
                transaction.oncomplete = () => {
                  request.result.close()
                  const all: { id: string; name: string }[] = JSON.parse(`[${names.result.join()}]`)
                  resolve(all.filter(({ id }) => ids.result.includes(id)).map(({ name }) => name))
                }
              }
            }),
          `raft/${cluster}/branches`,
        ),
      )
      .toContain(branch)
  }

  private read(server: string): Promise<Rows> {
    return this.page.evaluate(
      ({ id, name }) =>
        new Promise<Rows>((resolve, reject) => {
          const request = indexedDB.open(name)
          request.onerror = () => reject(request.error ?? new Error('It does not open.'))
          request.onsuccess = () => {
            const transaction = request.result.transaction('segments', 'readonly')
            const found: IDBRequest<Uint8Array[]> = transaction.objectStore('segments').getAll()
            transaction.onabort = () => reject(transaction.error ?? new Error('It aborted.'))
            transaction.oncomplete = () => {
              request.result.close()
              const decoder = new TextDecoder('latin1')
              resolve({ server: id, segments: found.result.map((bytes) => decoder.decode(bytes)) })
            }
          }
        }),
      { id: server, name: databaseName(server) },
    )
  }

  /** Flips one bit in the middle of a server's first segment. */
  damage(server: string): Promise<void> {
    return this.page.evaluate(
      (name) =>
        new Promise<void>((resolve, reject) => {
          const request = indexedDB.open(name)
          request.onerror = () => reject(request.error ?? new Error('It does not open.'))
          request.onsuccess = () => {
            const transaction = request.result.transaction('segments', 'readwrite')
            const first = transaction.objectStore('segments').openCursor()
            first.onsuccess = () => {
              const bytes: Uint8Array = first.result?.value
              const middle = bytes.length >> 1
              bytes[middle] = (bytes[middle] ?? 0) ^ 4
              first.result?.update(bytes)
            }
            transaction.onabort = () => reject(transaction.error ?? new Error('It aborted.'))
            transaction.oncomplete = () => {
              request.result.close()
              resolve()
            }
          }
        }),
      databaseName(server),
    )
  }

  /** Raises the version of a server's database, as a newer version of the page would. */
  upgrade(server: string): Promise<void> {
    return this.page.evaluate(
      (name) =>
        new Promise<void>((resolve, reject) => {
          const request = indexedDB.open(name, 3)
          request.onerror = () => reject(request.error ?? new Error('It does not open.'))
          request.onblocked = () => reject(new Error('The server still has it open.'))
          request.onsuccess = () => {
            request.result.close()
            resolve()
          }
        }),
      databaseName(server),
    )
  }

  /**
   * Limits the site's storage so that writes fail, and returns a function that lifts the limit. Call it before
   * the page is opened: the browser caches the quota for a while.
   */
  async limit(bytes: number, address: string): Promise<() => Promise<void>> {
    const devtools = await this.page.context().newCDPSession(this.page)
    const { origin } = new URL(address)
    await devtools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: bytes })
    return async () => {
      await devtools.send('Storage.overrideQuotaForOrigin', { origin })
      await devtools.detach()
    }
  }
}

function databaseName(server: string): string {
  return `raft/main/${server}`
}
