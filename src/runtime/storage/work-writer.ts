import { createStore } from 'zustand/vanilla'

/** Something that a person has made, and that the browser should keep. */
export interface Work {
  /** A later write with the same id replaces this one. */
  readonly id: string
  /** Completes "Not saved: …", as in `the branch “x”`. */
  readonly what: string
  /** A sentence, if the work exceeds a limit of the app. Without it, the page blames the browser's storage. */
  readonly why?: string | undefined
  /** Throws or rejects if the work is not stored. It is called again after a failure. */
  readonly write: () => void | Promise<void>
  /** The work as a file, if possible in a format that the app opens. */
  readonly file: () => File | Promise<File>
}

/** The work whose last write has failed. The page shows it, and asks before it is left. */
export const unsavedWork = createStore<readonly Work[]>(() => [])

/** For each id, the asynchronous write whose result is awaited. An earlier one no longer counts. */
const pendingWrites = new Map<string, Promise<void>>()

/** How many calls of `write` are running. One may save other work, whose success must not start the first one again. */
let runningWrites = 0

/**
 * Starts the write at once, and resolves to whether it has succeeded. A caller may ignore that, because failed work is
 * listed in `unsavedWork`. It is tried again after the next successful write, and when the page is hidden or left.
 * Asynchronous writes of one id may overlap, so `write` must keep them in order, as IndexedDB's transactions do.
 */
export async function saveWork(work: Work): Promise<boolean> {
  requestPersistence()
  const result = attempt(work)
  const isSaved = typeof result === 'boolean' ? result : await result
  if (isSaved) retryUnsaved()
  return isSaved
}

/** Stops saving and listing the work with this id, for example because the user has deleted it. */
export function withdrawWork(id: string): void {
  pendingWrites.delete(id)
  if (isUnsaved(id)) setUnsaved(unsavedWork.getState().filter((each) => each.id !== id))
}

/**
 * Calls `saveMissing` whenever the site's data may have been cleared, and a last time when the page is left, because
 * not every way of clearing sends an event. It is for editors, which go on showing a text that the storage has lost.
 */
export function watchForClearing(saveMissing: () => void): void {
  for (const type of ['storage', 'visibilitychange', 'pagehide'])
    addEventListener(type, saveMissing)
}

function isUnsaved(id: string): boolean {
  return unsavedWork.getState().some((each) => each.id === id)
}

/** A synchronous write is settled before this returns, because a page that is being left can't wait. */
function attempt(work: Work): boolean | Promise<boolean> {
  let written: void | Promise<void>
  runningWrites++
  try {
    written = work.write()
  } catch {
    return settle(work, false)
  } finally {
    runningWrites--
  }
  if (!(written instanceof Promise)) return settle(work, true)
  pendingWrites.set(work.id, written)
  const finish = (isSaved: boolean): boolean =>
    pendingWrites.get(work.id) === written ? settle(work, isSaved) : isSaved
  return written.then(
    () => finish(true),
    () => finish(false),
  )
}

function settle(work: Work, isSaved: boolean): boolean {
  if (isSaved) {
    withdrawWork(work.id)
    return true
  }
  pendingWrites.delete(work.id)
  const listed = unsavedWork.getState()
  const replaced = listed.map((each) => (each.id === work.id ? work : each))
  setUnsaved(isUnsaved(work.id) ? replaced : [...listed, work])
  return false
}

function retryUnsaved(): void {
  if (runningWrites > 0) return
  for (const { id } of unsavedWork.getState()) {
    // One write may save or replace other work of the list.
    const work = unsavedWork.getState().find((each) => each.id === id)
    if (work !== undefined && !pendingWrites.has(id)) void attempt(work)
  }
}

/** The listeners exist only while work is unsaved, because `beforeunload` keeps a page out of Firefox's back/forward cache. */
function setUnsaved(works: readonly Work[]): void {
  unsavedWork.setState(works, true)
  const setListener = works.length > 0 ? addEventListener : removeEventListener
  setListener('visibilitychange', retryUnsaved)
  setListener('pagehide', retryUnsaved)
  setListener('beforeunload', askBeforeLeaving)
}

function askBeforeLeaving(event: Event): void {
  retryUnsaved()
  if (unsavedWork.getState().length > 0) event.preventDefault()
}

let hasAskedForPersistence = false

/**
 * Asks the browser, once, not to evict the site's data. Chromium and WebKit decide by themselves, and both have
 * `AppleWebKit` in their user agent. Firefox would show a prompt, so it is not asked.
 */
function requestPersistence(): void {
  if (hasAskedForPersistence || typeof navigator === 'undefined') return
  // Only a secure context has a storage manager.
  const { storage, userAgent }: Partial<Navigator> = navigator
  if (storage?.persist === undefined || userAgent?.includes('AppleWebKit') !== true) return
  hasAskedForPersistence = true
  // It rejects if the storage is blocked, which the failed write reports.
  storage.persist().catch(() => {})
}
