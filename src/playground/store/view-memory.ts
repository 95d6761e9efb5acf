import * as v from 'valibot'

import { debugPage, modeOf, replacedLessons, type Page } from './route'
import type { ViewState, ViewStore } from './selection-store'

/** The parts of the view that outlive the page. Values that cannot be read are ignored. */
const schema = v.partial(
  v.object({
    theme: v.picklist(['auto', 'light', 'dark']),
    hasKeys: v.boolean(),
    unfolded: v.array(v.string()),
    speech: v.picklist(['off', 'milestones', 'all']),
    hasStarted: v.boolean(),
    mode: v.picklist(['learn', 'sandbox', 'debug']),
    lessonsDone: v.pipe(
      v.array(v.string()),
      v.transform((names) => [...new Set(names.map((each) => replacedLessons.get(each) ?? each))]),
    ),
  }),
)

const part = v.pipe(v.number(), v.minValue(0), v.maxValue(1))
const movedSchema = v.record(v.string(), v.object({ x: part, y: part }))

/** The store for it: the browser's local storage. */
export interface Memory {
  load(name: string): unknown
  save(name: string, value: unknown): void
}

const name = 'view'

/** Reads the stored view, for `createViewStore`. */
export function recallView(memory: Memory): Partial<ViewState> {
  const { hasStarted: _, mode: __, ...view } = stored(memory)
  return Object.fromEntries(Object.entries(view).filter(([, value]) => value !== undefined))
}

/** The page for an address that names none: the introduction for a new visitor if `isGreeted`, else the last mode. */
export function recallPage(memory: Memory, isGreeted: boolean): Page {
  const { hasStarted = false, mode = 'sandbox' } = stored(memory)
  if (isGreeted && !hasStarted) return { page: 'intro' }
  return mode === 'debug' ? debugPage() : { page: mode === 'learn' ? 'lessons' : mode }
}

function stored(memory: Memory): v.InferOutput<typeof schema> {
  const parsed = v.safeParse(schema, memory.load(name))
  return parsed.success ? parsed.output : {}
}

/** Stores the view from now on. Returns a function that stops it. */
export function keepView(store: ViewStore, memory: Memory): () => void {
  return store.subscribe(({ theme, hasKeys, speech, route, lessonsDone, unfolded }) => {
    const [hasStarted, mode] = [route.page !== 'intro', modeOf(route)]
    memory.save(name, { theme, hasKeys, speech, hasStarted, mode, lessonsDone, unfolded })
  })
}

/** Restores where the user has put this cluster's servers, and stores it from now on. */
export function keepMoved(store: ViewStore, memory: Memory, cluster: string): void {
  const found = v.safeParse(movedSchema, memory.load(cluster))
  if (found.success) store.setState({ moved: found.output })
  store.subscribe(({ moved }, before) => {
    if (moved !== before.moved) memory.save(cluster, moved)
  })
}
