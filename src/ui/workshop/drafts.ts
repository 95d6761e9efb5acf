import type * as v from 'valibot'
import { createStore, type StoreApi } from 'zustand/vanilla'

import { storageKeys } from '../../runtime/storage/keys'
import type { workshopDraft } from '../../runtime/storage/schemas'
import { openStored } from '../../runtime/storage/stored'
import { digestText } from '../../core/lib/digest'

export type CodeDraft = Readonly<v.InferOutput<typeof workshopDraft>> & {
  /** False if the browser's storage is blocked or full. */
  readonly isSaved: boolean
}

type DraftContent = Pick<CodeDraft, 'task' | 'id' | 'origin' | 'text'>

/** The workshop's code. Each draft has its own key in the storage, and none is ever dropped. The store follows other tabs. */
export interface Drafts {
  readonly store: StoreApi<Readonly<Record<string, CodeDraft>>>
  /**
   * Saves at once. What another tab has saved under this key unnoticed becomes an earlier version. The stored text is
   * overwritten only once the earlier versions are saved.
   */
  save(draft: DraftContent): void
  /** Keeps a text as a separate draft, and returns its id. The same text is kept only once. */
  add(task: string, origin: CodeDraft['origin'], text: string): string
  /** Replaces the learner's own code, which becomes an earlier version. */
  replaceOwn(task: string, text: string): void
}

export function draftKey(task: string, id: string | null): string {
  return id === null ? task : `${task}.${id}`
}

export function openDrafts(): Drafts {
  const storage = openStored(storageKeys.workshopDrafts)
  const store = createStore<Readonly<Record<string, CodeDraft>>>(() => ({}))
  /** For each key, the text that this tab last saved or loaded. */
  const seenTexts = new Map<string, string>()
  /** For each key, the replaced texts that are not yet saved as earlier versions. */
  const replacedTexts = new Map<string, readonly string[]>()

  function load(key: string): CodeDraft | undefined {
    const found = storage.readSaved(key)
    return found === null ? undefined : { ...found, isSaved: true }
  }

  function save({ task, id, origin, text }: DraftContent): void {
    const key = draftKey(task, id)
    const stored = load(key)
    if (stored !== undefined && stored.text !== seenTexts.get(key)) markReplaced(key, stored.text)
    const replaced = replacedTexts.get(key) ?? []
    const refused = replaced.filter((each) => each !== text && !saveEarlier(task, each))
    replacedTexts.set(key, refused)
    const draft = { task, id, origin, text, savedAt: Date.now() }
    const isSaved = refused.length === 0 && storage.write(key, draft)
    if (isSaved) seenTexts.set(key, text)
    store.setState({ [key]: { ...draft, isSaved } })
  }

  function markReplaced(key: string, text: string): void {
    const replaced = replacedTexts.get(key) ?? []
    if (!replaced.includes(text)) replacedTexts.set(key, [...replaced, text])
  }

  /** Returns false if the storage refuses the copy. */
  function saveEarlier(task: string, text: string): boolean {
    const id = add(task, 'earlier', text)
    return store.getState()[draftKey(task, id)]?.isSaved === true
  }

  function add(task: string, origin: CodeDraft['origin'], text: string): string {
    // The draft with this text's id may have been edited since.
    for (let number = digestText(text) >>> 0; ; number++) {
      const id = number.toString(36)
      const found = store.getState()[draftKey(task, id)] ?? load(draftKey(task, id))
      if (found !== undefined && found.text !== text) continue
      save(found ?? { task, id, origin, text })
      return id
    }
  }

  function replaceOwn(task: string, text: string): void {
    const own = store.getState()[task]
    if (own !== undefined) markReplaced(task, own.text)
    save({ task, id: null, origin: 'own', text })
  }

  function refresh(): void {
    for (const key of storage.names()) {
      const [stored, known] = [load(key), store.getState()[key]]
      if (stored === undefined || known?.isSaved === false) continue
      seenTexts.set(key, stored.text)
      store.setState({ [key]: stored })
    }
  }

  refresh()
  storage.subscribe(refresh)
  return { store, save, add, replaceOwn }
}
