import * as v from 'valibot'

import type { Request } from '../world/request'
import { addNotice } from './cluster-store'
import type { ClusterStore } from './cluster-store'
import { ending, isLinked, lessonAddress, lessonStore } from './lesson-store'
import type { DebugTab, ViewState, ViewStore } from './selection-store'

/** What the fragment of an address opens. */
interface Place {
  readonly view: Partial<ViewState>
  readonly name: string | null
  readonly step: number
  readonly isEditing: boolean
}

/**
 * Opens the place that the address names, now and after the browser's Back and Forward, and writes the address of every
 * place that the stores move to. Another place gets a new history entry, another step of a lesson doesn't. Links to
 * runs and scenarios are opened by `OpenRun`.
 *
 * A frame shares its history with the page around it, so it adds no entries and saves nothing in them.
 */
export function followAddress(view: ViewStore, notices: ClusterStore, isFrame = false): void {
  /** The place that the current history entry stands for. */
  let entryPlace = ''
  let shownPlace = ''
  /** Whether the entry is a link, which stays in the address while its run is shown. */
  let isLinkEntry = false
  let written = ''

  function read(): void {
    clearNotices(notices)
    // The entry of the site's bare address remembers the place that it showed.
    const fragment = location.hash === '' ? savedInEntry().place : location.hash
    const place = placeIn(fragment)
    isLinkEntry = isLink(fragment)
    view.setState({ trace: place?.view.trace ?? null })
    if (place !== null) {
      // Between sandbox and debugger, the servers stay those that the learner has brought from a lesson.
      const modes = [view.getState().mode, place.view.mode]
      if (modes.includes('learn') || place.view.hasStarted === false)
        resumeLesson(place.name, place.step, place.isEditing)
      view.setState(place.view)
    } else if (fragment !== '' && !isLinkEntry)
      addNotice(notices, 'This address opens nothing: is it complete?')
    entryPlace = shownPlace = fragmentOf(view.getState(), 1)
    written = snapshot()
    if (!isFrame) saveInEntry({ place: entryPlace }, addressOf(location.hash, view.getState()))
  }

  function snapshot(): string {
    const { step, solved, moves } = lessonStore.getState()
    const state = view.getState()
    return JSON.stringify([fragmentOf(state, step), state.isPresenting, solved, moves])
  }

  function write(): void {
    if (written === snapshot()) return
    written = snapshot()
    const state = view.getState()
    const { step, solved, moves } = lessonStore.getState()
    const place = fragmentOf(state, 1)
    // A fork takes the link out of the address.
    isLinkEntry &&= isLink(location.hash)
    const isNew = place !== entryPlace && !isOpenedLink(place)
    isLinkEntry &&= state.mode === 'debug'
    entryPlace = place
    const address = addressOf(isLinkEntry ? location.hash : fragmentOf(state, step), state)
    if (isNew && !isFrame) history.pushState(history.state, '', address)
    saveInEntry(isFrame ? {} : { place, solved, moves }, address)
  }

  function isOpenedLink(place: string): boolean {
    return isLinkEntry && (isLink(place) || place.startsWith('#/debug'))
  }

  function onChange(): void {
    const place = fragmentOf(view.getState(), 1)
    if (place !== shownPlace && !isOpenedLink(place)) clearNotices(notices)
    shownPlace = place
    // One move may change both stores.
    queueMicrotask(write)
  }

  read()
  addEventListener('popstate', read)
  view.subscribe(onChange)
  lessonStore.subscribe(onChange)
}

/** Null if the fragment is a link or names no place. */
export function placeIn(fragment: string): Place | null {
  const [, area, name = null, label = '1'] =
    /^#\/(\w+)(?:\/([\w-]+)(?:\/(\d{1,3}|end))?)?\/?$/u.exec(fragment) ?? []
  const at = (view: Partial<ViewState>): Place => {
    const all = { hasStarted: true, isTouring: false, ...view }
    return { view: all, name: null, step: 1, isEditing: false }
  }
  if (area === 'learn' || area === 'edit') {
    const step = label === 'end' ? ending : Math.max(1, Number(label))
    return { ...at({ mode: 'learn' }), name, step, isEditing: area === 'edit' }
  }
  if (/^#\/trace\b/u.test(fragment)) return at({ mode: 'debug', trace: fragment })
  if (area === 'sandbox') return at({ mode: 'sandbox' })
  if (area === 'intro') return at({ mode: 'sandbox', hasStarted: false })
  const debugTab = debugTabs.find((tab) => tab === (name ?? 'next'))
  if (area === 'debug' && debugTab !== undefined) return at({ mode: 'debug', debugTab })
  return fragment.startsWith('#/learn/') ? at({ mode: 'learn' }) : null
}

const debugTabs: readonly DebugTab[] = ['next', 'branches', 'scenario']

/** Whether the fragment contains a run, a scenario or the settings of chaos. */
export function isLink(fragment: string): boolean {
  return /^#\/(run|scenario|chaos)\?/u.test(fragment)
}

function fragmentOf(
  { hasStarted, isTouring, mode, debugTab, trace }: ViewState,
  step: number,
): string {
  const { name, isEditing } = lessonStore.getState()
  if (trace !== null) return trace
  if (!hasStarted || (isTouring && mode === 'sandbox')) return '#/intro'
  if (mode === 'sandbox') return '#/sandbox'
  if (mode === 'debug') return debugTab === 'next' ? '#/debug' : `#/debug/${debugTab}`
  if (isEditing) return name === null || isLinked(name) ? '#/edit' : `#/edit/${name}`
  return lessonAddress({ name, step })
}

function addressOf(fragment: string, { isPresenting }: ViewState): string {
  const address = new URL(location.href)
  address.hash = fragment
  const { searchParams } = address
  if (isPresenting && !searchParams.has('present')) searchParams.set('present', '')
  if (!isPresenting && searchParams.has('present')) searchParams.delete('present')
  return address.href
}

/** Opens a lesson with the answers and moves that the history entry has saved for it. */
export function resumeLesson(name: string | null, step: number, isEditing = false): void {
  const saved = savedInEntry()
  const now = lessonStore.getState()
  const isSaved = saved.place === lessonAddress({ name, step: 1 })
  const { solved, moves } = now.name === name ? now : isSaved ? saved : { solved: [], moves: [] }
  lessonStore.setState({ name, step, isEditing, solved, moves })
}

/** What a history entry holds besides its address. It survives a reload, and belongs to one tab. */
const entrySchema = v.object({
  place: v.fallback(v.string(), ''),
  solved: v.fallback(v.array(v.number()), []),
  // The cluster validates each request.
  moves: v.fallback(v.array(v.custom<Request>(() => true)), []),
  /** How a trace is viewed. Its page validates this. */
  trace: v.fallback(
    v.custom<object>(() => true),
    {},
  ),
  /** The branch that is shown, unless it is the user's own cluster. A null event is its end. */
  branch: v.fallback(v.nullable(v.object({ id: v.string(), event: v.nullable(v.number()) })), null),
})
type Entry = Readonly<v.InferOutput<typeof entrySchema>>

export function savedInEntry(): Entry {
  return v.parse(entrySchema, { ...history.state })
}

export function saveInEntry(
  change: { readonly [K in keyof Entry]?: Readonly<Entry[K]> },
  address = location.href,
): void {
  try {
    history.replaceState({ ...history.state, ...change }, '', address)
  } catch {
    // Browsers limit how often a page may call this. The next change writes the entry again.
  }
}

/** The page's notices are about the place that is left. The cluster's own, with positive ids, stay. */
function clearNotices(store: ClusterStore): void {
  store.setState(({ notices }) => ({ notices: notices.filter(({ id }) => id > 0) }))
}
