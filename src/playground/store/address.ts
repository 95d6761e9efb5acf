import * as v from 'valibot'

import type { Request } from '../../core/world/request'
import { addNotice, dismissNotices, type NoticeStore } from './cluster-store'
import { currentEntry, dropWaitingWrites, pushEntry, replaceEntry } from './history-entry'
import { withPage } from './navigate'
import {
  formatRoute,
  isRouteLike,
  modeOf,
  parseRoute,
  watchesDemo,
  whatIfIn,
  withDemoStep,
  type Page,
} from '../../route'
import { grains, type DialogName, type ViewState, type ViewStore } from './selection-store'

/**
 * Opens the page that the address names, now and after the browser's Back and Forward, and writes the address of every
 * page that the view moves to. Another page gets a new history entry, and so does a dialog. Another step of a lesson
 * or a demo doesn't.
 *
 * A frame shares its history with the page around it, so it adds no entries and saves nothing in them.
 */
export function followAddress(view: ViewStore, notices: NoticeStore, isFrame = false): void {
  /** The view that the current history entry stands for. */
  let written = view.getState()
  /** Whether the entry was made for a dialog. The next page or dialog takes it over, so closing needs no `back()`. */
  let isDialogEntry = false

  function read(isFirst: boolean): void {
    dropWaitingWrites()
    const saved = savedInEntry()
    const before = view.getState()
    // The entry of the site's bare address remembers the page that it showed.
    const fragment = location.hash === '' ? saved.place : location.hash
    const isSame = !isFirst && fragment === formatRoute(before.route)
    // The dialog was closed by hand, so the entry below it shows nothing new.
    const isRepeat =
      isDialogEntry && before.dialog === null && saved.place === addressWithoutStep(before.route)
    isDialogEntry = saved.isDialogEntry
    if (isRepeat && !isDialogEntry) history.back()
    const page = isSame ? before.route : parseRoute(fragment)
    if (!isSame) clearNotices(notices)
    if (page === null && isRouteLike(fragment))
      addNotice(notices, 'This address opens nothing: is it complete?')
    // The entry's address says whether its page was presented. A demo begins Present by itself.
    const isPresenting = new URLSearchParams(location.search).has('present')
    const left = isFirst ? before : { ...before, route: { ...before.route, isPresenting } }
    view.setState({
      ...(page !== null && !isSame && arrive(left, page)),
      dialog: isFirst ? null : saved.dialog,
    })
    written = view.getState()
    // A link to a lesson finds its answers by the entry's place.
    if (!isFrame && page?.page !== 'link') save(written, location.hash)
  }

  function write(): void {
    const [before, now] = [written, view.getState()]
    if (now.route === before.route && now.dialog === before.dialog) return
    written = now
    const isMove = isAnotherPlace(before.route, now.route)
    if (isFrame) return saveInEntry({}, addressOf(formatRoute(now.route), now))
    if (!isDialogEntry && (isMove || now.dialog !== null)) pushEntry()
    isDialogEntry = now.dialog !== null || (isDialogEntry && !isMove)
    // The entry began as a copy of the last one, whose line and mapping are those of another trace.
    if (isMove) saveInEntry({ trace: {} })
    const { hash } = new URL(currentEntry().address)
    save(now, now.route === before.route ? hash : formatRoute(now.route))
  }

  function save(state: ViewState, fragment: string): void {
    const { route, dialog } = state
    const { solved = [], moves = [] } = route.page === 'lesson' ? route : {}
    // The entry of a “what if” began as a copy of its lesson's, and keeps the answers for the way back.
    const answers = whatIfIn(formatRoute(route)) === null && { solved, moves }
    const entry = { place: addressWithoutStep(route), ...answers, dialog, isDialogEntry }
    saveInEntry(entry, addressOf(fragment, state))
  }

  read(true)
  addEventListener('popstate', () => read(false))
  view.subscribe(({ route }, before) => {
    if (isAnotherPlace(before.route, route)) clearNotices(notices)
    // One move may close a dialog and open a page.
    queueMicrotask(write)
  })
}

/** The view after Back, Forward or a new address. */
function arrive(state: ViewState, page: Page): Partial<ViewState> {
  const { learn } = state.lastPages
  if (page.page === 'lesson' && learn.page === 'lesson' && learn.name === page.name)
    return withPage(state, { ...learn, step: page.step })
  const isLessonLeft = modeOf(state.route) === 'learn' && modeOf(page) !== 'learn'
  return withPage(
    isLessonLeft ? withPage(state, { page: 'lessons' }) : state,
    withSavedAnswers(page),
  )
}

/** Gives a lesson the answers and moves that the history entry has saved for it. */
export function withSavedAnswers(page: Page): Page {
  const { place, solved, moves } = savedInEntry()
  return page.page === 'lesson' && place === addressWithoutStep(page)
    ? { ...page, solved, moves }
    : page
}

/** The address of a page without its step. */
function addressWithoutStep(page: Page): string {
  if (watchesDemo(page)) return withDemoStep(formatRoute(page), 1)
  return formatRoute('step' in page ? { ...page, step: null } : page)
}

/** A link's entry goes to the page that it opens, and the editor is one place, whichever text it has. */
function isAnotherPlace(from: Page, to: Page): boolean {
  if (from.page === 'edit' && to.page === 'edit') return false
  return from.page !== 'link' && addressWithoutStep(from) !== addressWithoutStep(to)
}

function addressOf(fragment: string, { route }: ViewState): string {
  const address = new URL(currentEntry().address)
  address.hash = fragment
  const { searchParams } = address
  if (route.isPresenting && !searchParams.has('present')) searchParams.set('present', '')
  if (!route.isPresenting && searchParams.has('present')) searchParams.delete('present')
  return address.href
}

const momentSchema = v.object({
  /** The address that it belongs to. */
  link: v.string(),
  /** The position among the link's branches. Their ids may differ from one opening to the next. */
  branch: v.number(),
  /** An event and its world time, or null for the present. */
  past: v.nullable(v.object({ event: v.number(), at: v.number() })),
  isPlaying: v.boolean(),
  speed: v.optional(v.number()),
  grain: v.picklist(grains),
})
export type SavedMoment = v.InferOutput<typeof momentSchema>

/** What a history entry holds besides its address. It survives a reload, and belongs to one tab. */
const entrySchema = v.object({
  // Earlier versions named a linked lesson by its first step, and solved steps by their published numbers.
  place: v.fallback(
    v.pipe(
      v.string(),
      v.transform((place) => place.replace(/&step=1$/u, '')),
    ),
    '',
  ),
  solved: v.fallback(v.array(v.union([v.string(), v.number()])), []),
  // The cluster validates each request.
  moves: v.fallback(v.array(v.custom<Request>(() => true)), []),
  /** The stored moves, as JSON, if the storage was too full to replace them with this entry's. */
  outdatedMoves: v.fallback(v.string(), ''),
  dialog: v.fallback(v.nullable(v.custom<DialogName>((name) => typeof name === 'string')), null),
  isDialogEntry: v.fallback(v.boolean(), false),
  /** The moment that a demo or a link last showed. The entry of its “what if” keeps it for the way back. */
  moment: v.fallback(v.nullable(momentSchema), null),
  whatIfMoment: v.fallback(v.nullable(momentSchema), null),
  /** The title of the lesson, which its “what if” goes on showing. */
  lessonTitle: v.fallback(v.string(), ''),
  /** The parts of the picture that a lesson has shown before its “what if”. */
  partsMet: v.fallback(v.nullable(v.array(v.string())), null),
  /** The text of the board that is being edited, and the link of its run, which is null in the sandbox. */
  board: v.fallback(v.nullable(v.object({ link: v.nullable(v.string()), text: v.string() })), null),
  /** The address of the test that has led to a run. */
  exam: v.fallback(v.string(), ''),
  /** How a trace is viewed. Its page validates this. */
  trace: v.fallback(
    v.custom<object>(() => true),
    {},
  ),
})
type Entry = Readonly<v.InferOutput<typeof entrySchema>>

export function savedInEntry(): Entry {
  return v.parse(entrySchema, currentEntry().state)
}

export function saveInEntry(
  change: { readonly [K in keyof Entry]?: Readonly<Entry[K]> },
  address = currentEntry().address,
): void {
  replaceEntry({ state: { ...currentEntry().state, ...change }, address })
}

/** The page's notices are about the place that is left. The cluster's own, with positive ids, stay. */
function clearNotices(store: NoticeStore): void {
  dismissNotices(store, ({ id }) => id <= 0)
}
