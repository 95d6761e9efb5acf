import type * as v from 'valibot'
import { createStore, type StoreApi } from 'zustand/vanilla'

import { storageKeys } from '../../../runtime/storage/keys'
import type { workshopDraft } from '../../../runtime/storage/schemas'
import { openStored, prefixOf } from '../../../runtime/storage/stored'
import { saveWork, watchForClearing, type Work } from '../../../runtime/storage/work-writer'
import { digestText } from '../../../core/lib/digest'

type StoredDraft = Readonly<v.InferOutput<typeof workshopDraft>>

export type CodeDraft = StoredDraft & {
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

const storage = openStored(storageKeys.workshopDrafts)

export function openDrafts(): Drafts {
  const store = createStore<Readonly<Record<string, CodeDraft>>>(() => ({}))
  /** For each key, the text that this tab last saved or loaded. */
  const seenTexts = new Map<string, string>()
  /** For each key, the replaced texts that are not yet saved as earlier versions. */
  const replacedTexts = new Map<string, readonly string[]>()

  function save({ task, id, origin, text }: DraftContent): void {
    void saveWork(workOf({ task, id, origin, text, savedAt: Date.now() }, write))
  }

  function write(draft: StoredDraft): boolean {
    const { task, id, text } = draft
    const key = draftKey(task, id)
    const stored = load(key)
    if (stored !== undefined && stored.text !== seenTexts.get(key)) markReplaced(key, stored.text)
    const replaced = replacedTexts.get(key) ?? []
    const refused = replaced.filter((each) => each !== text && !saveEarlier(task, each))
    replacedTexts.set(key, refused)
    const isSaved = refused.length === 0 && storage.write(key, draft)
    if (isSaved) seenTexts.set(key, text)
    store.setState({ [key]: { ...draft, isSaved } })
    return isSaved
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
  watchForClearing(() => {
    for (const draft of missingDrafts(store.getState(), storage.names()))
      void saveWork(workOf(draft, write))
  })
  return { store, save, add, replaceOwn }
}

function load(key: string): CodeDraft | undefined {
  const found = storage.read(key)
  return found === null ? undefined : { ...found, isSaved: true }
}

function workOf(draft: StoredDraft, write: (draft: StoredDraft) => boolean): Work {
  const { task, id, origin, text } = draft
  return {
    id: prefixOf(storageKeys.workshopDrafts) + draftKey(task, id),
    what: `${origin === 'earlier' ? 'an earlier version of your' : 'your'} code for “${task}”`,
    write() {
      if (!write(draft)) throw new Error('The storage has refused the code.')
    },
    file: () => new File([text], `${task}.js`),
  }
}

/** The drafts that were saved, but whose keys the storage no longer has. */
function missingDrafts(
  drafts: Readonly<Record<string, CodeDraft>>,
  keys: readonly string[],
): readonly StoredDraft[] {
  return Object.entries(drafts).flatMap(([key, { isSaved, ...draft }]) =>
    isSaved && !keys.includes(key) ? [draft] : [],
  )
}
