import * as v from 'valibot'

import {
  getItem,
  listKeys,
  removeItem,
  setItem,
  subscribeToOtherTabs,
} from '../adapters/web-storage'
import type { StorageKey } from './keys'
import { noteInJournal } from './work-journal'

/** The values under one row of `storageKeys`. Each has a name, such as that of a cluster. */
export interface Stored<T> {
  /** Null if there is no value, or none that can be read. */
  read(name: string): T | null
  /**
   * Merges a change into what is stored now. Pass only what the user has just changed: a whole copy would undo what
   * other tabs did. Returns false if the storage is blocked or full.
   */
  write(name: string, change: T): boolean
  remove(name: string): void
  names(): readonly string[]
  /** Calls the listener when another tab has changed one of the values. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void
}

/**
 * `site` is the result of `nameSite`. Only the rows that are kept for each site use it. For what a person has made, use
 * `openStoredWork`, which reports a failed write.
 */
export function openStored<T>(key: StorageKey<T>, site = ''): Stored<T> {
  const { area, schema, merge } = key
  const prefix = prefixOf(key, site)

  function read(name: string): T | null {
    const parsed = v.safeParse(schema, getItem(area, prefix + name))
    return parsed.success ? parsed.output : null
  }

  function write(name: string, change: T): boolean {
    const stored = read(name)
    const value = stored === null ? change : merge(stored, change)
    const isSaved = setItem(area, prefix + name, value)
    if (isSaved && key.isWork === true) noteInJournal(prefix + name, value)
    return isSaved
  }

  function remove(name: string): void {
    removeItem(area, prefix + name)
    if (key.isWork === true) noteInJournal(prefix + name, null)
  }

  /** The keys of another site go on with its path and a slash. */
  function isOwn(fullKey: string): boolean {
    return fullKey.startsWith(prefix) && !fullKey.includes('/', prefix.length)
  }

  return {
    read,
    write,
    remove,
    names: () =>
      listKeys(area)
        .filter(isOwn)
        .map((fullKey) => fullKey.slice(prefix.length)),
    subscribe: (listener) =>
      subscribeToOtherTabs((fullKey) => {
        if (fullKey === null || isOwn(fullKey)) listener()
      }),
  }
}

/** The part of a storage key before the value's name. */
export function prefixOf<T>({ prefix, isPerSite }: StorageKey<T>, site = ''): string {
  return `${prefix}/${isPerSite ? site : ''}`
}
