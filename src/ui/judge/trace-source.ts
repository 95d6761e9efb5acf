import * as v from 'valibot'

import {
  openIndexedDbBranches,
  type BranchStore,
  type KeptBranch,
} from '../../runtime/adapters/branches-indexeddb'
import { readText } from '../../runtime/adapters/decode-text'
import { storageKeys } from '../../runtime/storage/keys'
import { openStored } from '../../runtime/storage/stored'
import { checkTraceSize, pageLimits } from '../../judge/trace-run/read-trace'
import sample from '../../judge/trace-run/sample.jsonl?raw'
import { saveInEntry, savedInEntry } from '../../playground/store/address'
import { navigate } from '../../playground/store/navigate'
import type { TracePage } from '../../route'
import type { ViewStore } from '../../playground/store/selection-store'

export interface TraceSource {
  readonly name: string
  readonly text: string
}

/** How many opened traces the browser stores, for reloads and Back. */
const maxStored = 3

/** The last one, for browsers that store nothing. */
let latest: (TraceSource & { readonly id: string }) | null = null

/** Stores a file in this browser, and goes to its address. */
export async function openTraceFile(file: File, view: ViewStore): Promise<void> {
  checkTraceSize(file.size)
  const [at, name, text] = [Date.now(), file.name, await readText(file, pageLimits.megabytes)]
  const id = at.toString(36)
  latest = { id, name, text }
  await withStore(async (store) => {
    const old = (await store.list()).slice(maxStored - 1).map((each) => each.id)
    await store.put({ id, name, at, length: 0 }, text, old)
  })
  navigate(view, { page: 'trace', id, file: null, mapping: null })
}

/** The trace that an address names: `#/trace/sample`, `#/trace/ID` or `#/trace?file=URL`. Null if it names none. */
export async function loadTrace({
  id,
  file,
}: Pick<TracePage, 'id' | 'file'>): Promise<TraceSource | null> {
  if (file !== null) return fetchTrace(new URL(file, location.href))
  if (id === null) return null
  if (id === 'sample') return { name: 'sample.jsonl', text: sample }
  if (id === latest?.id) return latest
  const stored = await withStore(async (store) => ({
    name: (await store.list()).find((each) => each.id === id)?.name ?? '',
    text: await store.read(id),
  }))
  if (stored?.text == null)
    throw new Error(
      `This trace is not stored here. A browser keeps only the last ${maxStored} that were opened in it. Open the file again.`,
    )
  return { name: stored.name, text: stored.text }
}

/** The newest first. */
export async function storedTraces(): Promise<readonly KeptBranch[]> {
  return (await withStore((store) => store.list())) ?? []
}

async function fetchTrace(url: URL): Promise<TraceSource> {
  if (url.origin !== location.origin)
    throw new Error(
      'An address can only open a trace on this site. Download the file and drop it here.',
    )
  const name = url.pathname.replace(/^.*\//u, '')
  const response = await fetch(url, { cache: 'no-store' }).catch(() => null)
  // Some hosts answer every unknown address with their page.
  if (response?.ok !== true || response.headers.get('content-type')?.includes('html') === true)
    throw new Error(
      `${name} could not be loaded from this site. If you have the file, drop it here.`,
    )
  checkTraceSize(Number(response.headers.get('content-length')))
  return { name, text: await readText(response, pageLimits.megabytes) }
}

/** Null if the browser provides no storage. The dot keeps the name apart from those of clusters. */
async function withStore<T>(act: (store: BranchStore) => Promise<T>): Promise<T | null> {
  const store = await openIndexedDbBranches('.traces').catch(() => null)
  return (
    store &&
    act(store)
      .catch(() => null)
      .finally(store.close)
  )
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

const storedMapping = openStored(storageKeys.traceMapping)

/** The next trace of the same program needs the same mapping. It is only offered, since the program may be another one. */
export function lastMapping(): string {
  return storedMapping.read('mapping') ?? ''
}

export function rememberMapping(text: string): void {
  if (text.trim() !== '') storedMapping.write('mapping', text)
}
