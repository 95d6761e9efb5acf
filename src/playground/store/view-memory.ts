import { storageKeys } from '../../runtime/storage/keys'
import { openStored } from '../../runtime/storage/stored'
import { jsonFile, openStoredWork } from '../../runtime/storage/stored-work'
import { debugPage, hasOwnRun, modeOf, replacedLessons, type Page } from '../../route'
import { foldIds, grains, type ViewState, type ViewStore } from './selection-store'

const preferenceNames = ['theme', 'hasKeys', 'speech'] as const

type Preferences = Partial<Pick<ViewState, (typeof preferenceNames)[number]>>

/** Reads the parts of the view that outlive the page, for `createViewStore`. */
export function recallView(site: string): Partial<ViewState> {
  const view = openStored(storageKeys.view, site).read('view') ?? {}
  const folds = openStored(storageKeys.folds, site).read('open') ?? {}
  const progress = openStored(storageKeys.progress, site).read('done') ?? []
  const chosen = openStored(storageKeys.grain, site).read('chosen')
  const grain = grains.find((each) => each === chosen)
  // Earlier releases stored the titles of the open folds.
  const wasOpen = { serverActions: view.unfolded?.includes('More') }
  return {
    ...changedPreferences({}, view),
    ...(grain && { grain }),
    unfolded: foldIds.filter((id) => folds[id] ?? wasOpen[id]),
    lessonsDone: currentNames([...progress, ...(view.lessonsDone ?? [])]),
  }
}

/** The page for an address that names none: the first page for a new visitor if `isGreeted`, else the last mode. */
export function recallPage(site: string, isGreeted: boolean): Page {
  const { hasStarted, mode = 'sandbox' } = openStored(storageKeys.view, site).read('view') ?? {}
  if (isGreeted && hasStarted !== true) return { page: 'intro' }
  return mode === 'debug' ? debugPage() : { page: mode === 'learn' ? 'lessons' : mode }
}

/**
 * Restores the view, and stores each change of it from now on. The tab also shows the progress and the preferences that
 * other tabs store. It keeps its own folds, so that nothing moves under the pointer.
 */
export function keepView(store: ViewStore, site: string): void {
  const view = openStored(storageKeys.view, site)
  const folds = openStored(storageKeys.folds, site)
  const steps = openStored(storageKeys.lessonSteps, site)
  const progress = openStoredWork(
    storageKeys.progress,
    { what: () => 'your progress in the course', file: (names) => jsonFile(names, 'progress') },
    site,
  )
  /** True while the store takes over stored values. Writing those back would wake the other tabs again. */
  let isLoading = false

  function saveProgress(names: readonly string[]): void {
    if (names.length === 0) return
    const known = currentNames(progress.read('done') ?? [])
    const added = currentNames(names).filter((name) => !known.includes(name))
    if (added.length > 0) progress.write('done', added)
  }

  function load(): void {
    const stored = view.read('view') ?? {}
    // A tab of an earlier release adds its marks to the view, and may erase them there at its next click.
    saveProgress(stored.lessonsDone ?? [])
    const state = store.getState()
    const lessonsDone = currentNames(progress.read('done') ?? [])
    const lessonSteps = steps.read('stopped') ?? {}
    isLoading = true
    store.setState({ ...changedPreferences(state, stored), lessonsDone, lessonSteps })
    isLoading = false
  }

  // The user may have finished a lesson before the site's name was known.
  saveProgress(store.getState().lessonsDone)
  store.setState({ unfolded: recallView(site).unfolded ?? [] })
  load()
  view.subscribe(load)
  progress.subscribe(load)
  steps.subscribe(load)
  store.subscribe((state, before) => {
    if (isLoading) return
    const { route, lessonsDone, unfolded } = state
    const mode = modeOf(route) === 'debug' && hasOwnRun(route) ? 'sandbox' : modeOf(route)
    const place = { hasStarted: route.page !== 'intro', mode } as const
    view.write('view', { ...changedPreferences(before, state), ...place })
    if (state.grain !== before.grain && !hasOwnRun(route))
      openStored(storageKeys.grain, site).write('chosen', state.grain)
    saveProgress(lessonsDone.filter((name) => !before.lessonsDone.includes(name)))
    for (const [name, step] of Object.entries(state.lessonSteps))
      if (step !== before.lessonSteps[name]) steps.write('stopped', { [name]: step })
    for (const id of foldIds) {
      const isOpen = unfolded.includes(id)
      if (isOpen !== before.unfolded.includes(id)) folds.write('open', { [id]: isOpen })
    }
  })
}

/** Restores where the user has put this cluster's servers, and stores it from now on. */
export function keepMoved(store: ViewStore, site: string, cluster: string): void {
  const positions = openStored(storageKeys.serverPositions, site)
  const stored = positions.read(cluster)
  if (stored !== null) store.setState({ moved: stored })
  store.subscribe(({ moved, route }, before) => {
    if (moved !== before.moved && !hasOwnRun(route)) positions.write(cluster, moved)
  })
}

/** The preferences that `after` has, and that differ from those of `before`. */
function changedPreferences(
  before: Preferences,
  after: { readonly [Name in keyof Preferences]?: Preferences[Name] | undefined },
): Preferences {
  const changed = preferenceNames.filter(
    (name) => after[name] !== undefined && after[name] !== before[name],
  )
  return Object.fromEntries(changed.map((name) => [name, after[name]]))
}

/** The mark of a lesson that has left the course counts for its replacement. */
function currentNames(names: readonly string[]): readonly string[] {
  return [...new Set(names.map((name) => replacedLessons.get(name) ?? name))]
}
