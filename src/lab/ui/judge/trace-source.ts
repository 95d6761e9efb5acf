import * as v from 'valibot'

import type { BranchRecord, KeptBranch } from '../../../runtime/adapters/branch-record'
import {
  openIndexedDbBranches,
  type BranchStore,
} from '../../../runtime/adapters/branches-indexeddb'
import { readText, readTextStart, withoutFence } from '../../../runtime/adapters/decode-text'
import { storageKeys } from '../../../runtime/storage/keys'
import { openStoredWork } from '../../../runtime/storage/stored-work'
import { saveWork } from '../../../runtime/storage/work-writer'
import { kindOfInput, sniffLength, type InputKind } from '../../../input-kind'
import { pageLimits } from '../../judge/trace-run/read-trace'
import sample from '../../judge/trace-run/sample.jsonl?raw'
import { saveInEntry, savedInEntry } from '../../../playground/store/address'
import { navigate } from '../../../playground/store/navigate'
import { tracePage, type TracePage } from '../../../route'
import type { ViewStore } from '../../../playground/store/selection-store'
import { fetchFile } from '../../../ui/parts/files/fetch-file'
import sampleHistory from './sample-history.edn?raw'

/** How many opened files the browser stores, for reloads and Back. */
const maxStored = 3

/** The last one, for browsers that store nothing and for a history that is too large to store. */
let latest: { readonly id: string; readonly file: File } | null = null

const pastedName = 'Pasted text'

const pastedAsFile = (text: string): File => new File([text], 'pasted.txt')

/** Under `pasted`: the text in the box of Check. */
export const drafts = openStoredWork(storageKeys.checkDrafts, {
  what: () => 'the text that you pasted',
  file: pastedAsFile,
})

export const pastedFile = (text: string): File => new File([text], pastedName)

/** The text of a file that was made from the box of Check. Null for any other file. */
export async function pastedText(file: File): Promise<string | null> {
  return file.name === pastedName ? file.text() : null
}

/** Stores a trace or a history in this browser, and goes to its address. That page says what is wrong with the file. */
export async function openInCheck(file: File, view: ViewStore): Promise<void> {
  const { name } = file
  const at = Date.now()
  const id = ((await isHistory(file)) ? 'history_' : '') + at.toString(36)
  const text = await readText(file, pageLimits.megabytes).catch(() => null)
  // A copy stays readable when the next test run overwrites the file.
  latest = { id, file: text === null ? file : new File([text], name) }
  if (text !== null) {
    const record = { id, name, at, length: 0 }
    const pasted = await pastedText(file)
    // An opened file is still on the user's disk, so the page need not report a failed write.
    if (pasted === null) await storeFile(record, text).catch(() => {})
    else await savePasted(record, text, pasted)
  }
  navigate(view, tracePage(id))
}

/** `text` is what the check reads, and `pasted` what was in the box. The draft stays until the text is stored. */
function savePasted(record: BranchRecord, text: string, pasted: string): Promise<boolean> {
  return saveWork({
    id: `trace/${record.id}`,
    what: 'the text that you checked',
    async write() {
      await storeFile(record, text)
      // The write may succeed only at a later try, when the box has another text.
      if (drafts.read('pasted') === pasted) drafts.remove('pasted')
    },
    file: () => pastedAsFile(pasted),
  })
}

function storeFile(record: BranchRecord, text: string): Promise<void> {
  return withStore(async (store) => {
    const old = (await store.list()).slice(maxStored - 1).map((each) => each.id)
    await store.put(record, text, old)
  })
}

/** The file that an address names: `#/trace/sample`, `#/trace/history`, `#/trace/ID` or `#/trace?file=URL`. Null if it names none. */
export async function loadFile({ id, file }: Pick<TracePage, 'id' | 'file'>): Promise<File | null> {
  if (file !== null) return fetchFile(file)
  if (id === null) return null
  if (id === 'sample') return new File([sample], 'sample.jsonl')
  if (id === 'history') return new File([sampleHistory], 'sample.edn')
  if (id === latest?.id) return latest.file
  const stored = await withStore(async (store) => ({
    name: (await store.list()).find((each) => each.id === id)?.name ?? '',
    text: await store.read(id),
  })).catch(() => null)
  if (stored?.text == null)
    throw new Error(
      `This file is not stored here. A browser keeps only the last ${maxStored} that were opened in it. ` +
        `It keeps none over ${pageLimits.megabytes} MB, and none while its storage is full or blocked. Open the file or check the text again.`,
    )
  return new File([stored.text], stored.name)
}

/** The name counts only if the content doesn't tell. Any other file is read as a trace, whose reader says what is wrong with it. */
export async function isHistory(file: File): Promise<boolean> {
  const kind = await kindOf(file)
  return kind === 'history' || (kind === 'unknown' && /\.edn$/iu.test(file.name))
}

/** Whether the file belongs in the sandbox. */
export async function isRunOrScenario(file: File): Promise<boolean> {
  return ['run', 'scenario'].includes(await kindOf(file))
}

async function kindOf(file: File): Promise<InputKind> {
  return kindOfInput(withoutFence(await readTextStart(file, sniffLength)))
}

/** The newest first. */
export function storedTraces(): Promise<readonly KeptBranch[]> {
  return withStore((store) => store.list()).catch(() => [])
}

/** Rejects if the browser provides no storage. The dot keeps the name apart from those of clusters. */
async function withStore<T>(act: (store: BranchStore) => Promise<T>): Promise<T> {
  const store = await openIndexedDbBranches('.traces')
  return act(store).finally(store.close)
}

const viewSchema = v.object({
  event: v.fallback(v.nullable(v.number()), null),
  stage: v.fallback(v.nullable(v.picklist(['ring', 'space', 'history'])), null),
  mapping: v.fallback(v.nullable(v.string()), null),
})

export type TraceView = v.InferOutput<typeof viewSchema>

/** What the user chose for the trace of this history entry. */
export function savedTraceView(): TraceView {
  return v.parse(viewSchema, { ...savedInEntry().trace })
}

export function saveTraceView(change: Partial<TraceView>): void {
  saveInEntry({ trace: { ...savedTraceView(), ...change } })
}
