import type { StorageKey } from './keys'
import { openStored, prefixOf, type Stored } from './stored'
import { saveWork, unsavedWork, withdrawWork, type Work } from './work-writer'

/** How the page names and offers a value that is not saved. */
export interface WorkForm<T> {
  /** Completes "Not saved: …". */
  readonly what: (name: string) => string
  readonly file: (value: T, name: string) => File
}

/** For each work that is listed as unsaved, all changes that the storage has refused, merged into one. */
const refusedChanges = new WeakMap<Work, unknown>()

/**
 * Like `openStored`, but the writes go through `saveWork`. `read` includes the changes that the storage has refused,
 * also if they were written through another call of this function.
 */
export function openStoredWork<T>(key: StorageKey<T>, form: WorkForm<T>, site = ''): Stored<T> {
  const stored = openStored(key, site)
  const idOf = (name: string): string => prefixOf(key, site) + name
  const merged = (earlier: T | null, change: T): T =>
    earlier === null ? change : key.merge(earlier, change)

  function refusedChange(name: string): T | null {
    const work = unsavedWork.getState().find(({ id }) => id === idOf(name))
    return work === undefined ? null : (refusedChanges.get(work) as T)
  }

  function read(name: string): T | null {
    const change = refusedChange(name)
    return change === null ? stored.read(name) : merged(stored.read(name), change)
  }

  function write(name: string, newChange: T): boolean {
    const change = merged(refusedChange(name), newChange)
    const work: Work = {
      id: idOf(name),
      what: form.what(name),
      write() {
        if (!stored.write(name, change)) throw new Error('The storage has refused the change.')
      },
      file: () => form.file(merged(stored.read(name), change), name),
    }
    refusedChanges.set(work, change)
    void saveWork(work)
    return refusedChange(name) === null
  }

  function remove(name: string): void {
    withdrawWork(idOf(name))
    stored.remove(name)
  }

  return { ...stored, read, write, remove }
}

/** The file for a value that has no format of its own. */
export function jsonFile(value: unknown, name: string): File {
  return new File([JSON.stringify(value, null, 2)], `${name}.json`)
}
