import * as v from 'valibot'

import {
  getItem,
  listKeys,
  removeItem,
  setItem,
  subscribeToOtherTabs,
} from '../adapters/web-storage'
import type { StorageKey } from './keys'

/** The values under one row of `storageKeys`. Each has a name, such as that of a cluster. */
export interface Stored<T> {
  /** Null if there is no value, or none that can be read. */
  read(name: string): T | null
  /** Like `read`, but without the changes that the storage has refused. */
  readSaved(name: string): T | null
  /**
   * Merges a change into what is stored now. Pass only what the user has just changed: a whole copy would undo what
   * other tabs did. Returns false if the storage is blocked or full. `read` then includes the change all the same, and
   * the next write of this name tries again.
   */
  write(name: string, change: T): boolean
  remove(name: string): void
  names(): readonly string[]
  /** Calls the listener when another tab has changed one of the values. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void
}

/** `site` is the result of `nameSite`. Only the rows that are kept for each site use it. */
export function openStored<T>(key: StorageKey<T>, site = ''): Stored<T> {
  const { area, schema, merge } = key
  const prefix = `${key.prefix}/${key.isPerSite ? site : ''}`
  /** The changes that the storage has refused. */
  const unsaved = new Map<string, T>()

  function merged(earlier: T | null | undefined, change: T): T {
    return earlier == null ? change : merge(earlier, change)
  }

  function readSaved(name: string): T | null {
    const parsed = v.safeParse(schema, getItem(area, prefix + name))
    return parsed.success ? parsed.output : null
  }

  function read(name: string): T | null {
    const stored = readSaved(name)
    const change = unsaved.get(name)
    return change === undefined ? stored : merged(stored, change)
  }

  function write(name: string, change: T): boolean {
    const isSaved = setItem(area, prefix + name, merged(read(name), change))
    if (isSaved) unsaved.delete(name)
    else unsaved.set(name, merged(unsaved.get(name), change))
    return isSaved
  }

  function remove(name: string): void {
    unsaved.delete(name)
    removeItem(area, prefix + name)
  }

  /** The keys of another site go on with its path and a slash. */
  function isOwn(fullKey: string): boolean {
    return fullKey.startsWith(prefix) && !fullKey.includes('/', prefix.length)
  }

  return {
    read,
    readSaved,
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
